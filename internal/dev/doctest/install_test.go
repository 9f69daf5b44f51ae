package doctest_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"tailor/internal/dev/long"
)

// TestInstall installs as the README says, from a clone of the last commit. The clone is then removed, and the
// installed program renders a new workspace.
func TestInstall(t *testing.T) {
	long.Test(t)
	t.Parallel()
	if _, err := os.Stat(root + ".git"); err != nil {
		t.Skip("the sources are not a git repository")
	}
	install := regexp.MustCompile("go install [^`#&\n]+").FindString(readPage(t, "README.md"))
	if install == "" {
		t.Fatal("the README does not say how to install")
	}
	printed := runHelp(t, t.TempDir(), `export GOBIN=$PWD/bin
		git clone -q 'file://`+repository(t)+`' tailor
		(cd tailor && `+install+`)
		rm -rf tailor
		mkdir new && cd new
		"$GOBIN/tailor" init gizmo advanced >/dev/null
		"$GOBIN/tailor" render --strict
		cat out/gizmo/gizmo_pro_arm64_cosi.yaml`)
	if !strings.Contains(printed, "hostname: gizmo") {
		t.Errorf("there is no config:\n%s", printed)
	}
}
