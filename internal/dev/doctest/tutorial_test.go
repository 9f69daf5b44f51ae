package doctest_test

import (
	"strings"
	"testing"
)

// TestTutorialCheck runs the pull-request check of docs/tutorial.md in the workspace that the tutorial leaves behind,
// and once more after a mistake.
func TestTutorialCheck(t *testing.T) {
	t.Parallel()
	b := newBuild(t, "bash", "git")
	d := docRun{t: t}
	d.page(readPage(t, "docs/tutorial.md"))
	b.dir = d.dir
	if got := len(b.slugs()); got != 8 {
		t.Errorf("the tutorial ends with %d cells", got)
	}
	var check struct {
		Jobs map[string]struct {
			Steps []ciStep `yaml:"steps"`
		} `yaml:"jobs"`
	}
	parseYAML(t, b.read(".github/workflows/check.yaml"), &check)
	steps := check.Jobs["check"].Steps
	b.run("git add . && git commit -q -m edit")
	b.setenv("GITHUB_STEP_SUMMARY", b.path("summary"))
	b.github(steps, nil)
	if !strings.Contains(b.read("summary"), "+strace") {
		t.Errorf("the summary does not show the edit:\n%s", b.read("summary"))
	}

	b.edit("lamp/by-channel/beta.yaml", "packages:", "packages: ]")
	if printed, ok := b.action(steps[1].With, nil); ok {
		t.Errorf("the check does not see a mistake:\n%s", printed)
	}
}
