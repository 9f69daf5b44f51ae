package house_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// TestPortableSed checks that the scripts, and the commands in the manual, give `sed -i` a suffix, as macOS requires.
func TestPortableSed(t *testing.T) {
	t.Parallel()

	for glob, pattern := range map[string]string{
		"testdata/script/*.txtar": `sed -i .*`,
		"docs/*.md":               `\$ .*sed -i .*`,
		"docs/*/*.md":             `\$ .*sed -i .*`,
	} {
		gnuOnly := regexp.MustCompile(pattern)
		names, _ := filepath.Glob(filepath.Join(root, glob))
		if len(names) == 0 {
			t.Errorf("no file matches %s", glob)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, command := range gnuOnly.FindAll(text, -1) {
				t.Errorf("%s: write `sed -i.old` in: %s", name, command)
			}
		}
	}
}
