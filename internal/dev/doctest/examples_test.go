package doctest_test

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tailor/internal/dev/docpage"
	"tailor/internal/dev/long"
)

// showsProblem finds a message of tailor in what a console block prints.
var showsProblem = regexp.MustCompile(`(error|warning)\[T0\d{3}\]`)

// TestExamplesAccepted has the real Image Customizer validate the configs of every example, after each console block
// that shows no error or warning. tailor must have no warning for them either. TAILOR_IC must hold the path of the
// program.
func TestExamplesAccepted(t *testing.T) {
	long.Test(t)
	t.Parallel()
	if os.Getenv("TAILOR_IC") == "" {
		t.Skip("TAILOR_IC is not set: it must hold the path of an Image Customizer binary")
	}
	for _, page := range manual(t) {
		if page == "docs/errors.md" { // TestErrorsPage checks that each of its examples shows an error
			continue
		}
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			d := docRun{t: t}
			validated := 0
			d.inspect = func(printed string) {
				if showsProblem.MatchString(printed) || !isWorkspace(d.dir) {
					return
				}
				validated++
				verdict := d.console(`$ tailor validate --strict --with "$TAILOR_IC" && echo accepted` + "\n")
				if !strings.HasSuffix(verdict, "\naccepted\n") {
					t.Errorf("the example is refused:\n%s%s", printed, verdict)
				}
			}
			d.page(readPage(t, page))
			t.Logf("validated %d times", validated)
			if validated == 0 && path.Dir(page) == "docs/recipes" {
				t.Error("the recipe was never validated")
			}
		})
	}
}

func isWorkspace(dir string) bool {
	return slices.ContainsFunc([]string{"tailor.yaml", "image.yaml"}, func(name string) bool {
		_, err := os.Stat(filepath.Join(dir, name))
		return err == nil
	})
}

// configKey finds the top of a config, or of an image definition or a fragment with one.
var configKey = regexp.MustCompile(`(?m)^(config|os|storage):`)

// TestExamplesHaveNames checks that no config is shown without the name of its file, because no test would see it.
func TestExamplesHaveNames(t *testing.T) {
	t.Parallel()
	for _, page := range manual(t) {
		for _, step := range docpage.Parse(readPage(t, page)) {
			isConfig := strings.HasPrefix(step.Language, "yaml") && configKey.MatchString(step.Text)
			if step.Kind == docpage.Snippet && (isConfig || step.Language == "txtar") {
				t.Errorf("%s shows this without a caption:\n%s", page, step.Text)
			}
		}
	}
}

// TestTrees checks that the directory tree of an example has all files that the example shows, and no other YAML file.
func TestTrees(t *testing.T) {
	t.Parallel()
	for _, page := range manual(t) {
		hasTree := false
		for _, example := range docpage.Examples(readPage(t, page)) {
			i := slices.IndexFunc(example, func(s docpage.Step) bool { return s.Kind == docpage.Tree })
			if i < 0 {
				continue
			}
			hasTree = true
			drawn := docpage.TreeFiles(example[i].Text)
			shown := docpage.Files(example)
			for name := range shown {
				if !slices.Contains(drawn, name) {
					t.Errorf("%s: the tree lacks %s", page, name)
				}
			}
			for _, name := range drawn {
				if _, ok := shown[name]; !ok && path.Ext(name) == ".yaml" {
					t.Errorf("%s: the tree has %s, which the page does not show", page, name)
				}
			}
		}
		if !hasTree && path.Dir(page) == "docs/recipes" {
			t.Errorf("%s has no directory tree", page)
		}
	}
}

// TestMergeOrderPicture checks that the picture has the files in the order that `tailor explain` prints below it.
func TestMergeOrderPicture(t *testing.T) {
	t.Parallel()
	names := func(pattern, page string) (found []string) {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(readPage(t, page), -1) {
			found = append(found, m[1])
		}
		return found
	}
	drawn := names(`<text class="layer"[^>]*>([^<]+)<`, "docs/merge-order.svg")
	printed := names(`(?m)^   \d  (\S+\.yaml) `, "docs/how-tailor-works.md")
	if len(printed) == 0 || !slices.Equal(drawn, printed) {
		t.Errorf("the picture has %q, and the page %q", drawn, printed)
	}
}

// TestSecretRecipe writes the secret as the CI step of the recipe does, and runs the script of the dev image on the
// rendered files, with a stand-in for usermod.
func TestSecretRecipe(t *testing.T) {
	t.Parallel()
	b := newBuild(t, "bash")
	b.dir = b.path("../recipe")
	var steps []ciStep
	for _, step := range docpage.Parse(readPage(t, "docs/recipes/users-and-secrets.md")) {
		if step.Kind == docpage.File {
			b.put(step.Name, step.Text)
		}
		if step.Kind == docpage.Snippet && step.Language == "yaml" { // the variation comes after the CI step
			parseYAML(t, step.Text, &steps)
			break
		}
	}
	var config struct {
		Scripts struct {
			PostCustomization []struct {
				Content string `yaml:"content"`
			} `yaml:"postCustomization"`
		} `yaml:"scripts"`
	}
	parseYAML(t, b.run("tailor render --stdout -s stage=dev"), &config)
	script := strings.ReplaceAll(config.Scripts.PostCustomization[0].Content, "/_imageconfigs", "out")
	b.put("../bin/usermod", "#!/bin/sh\necho \"$@\"\n")
	const hash = "$6$salt$hash"
	b.with(map[string]string{"OPS_HASH": hash}).bash(steps[0].Run + " && tailor render -q")
	if got := b.run(script); got != "--password "+hash+" ops\n" {
		t.Errorf("usermod gets %q", got)
	}
	b.with(map[string]string{"OPS_HASH": ""}).bash(steps[0].Run + " && tailor render -q")
	if printed, ok := b.try("sh", "-c", script); ok {
		t.Errorf("the script accepts an empty secret: %s", printed)
	}
}
