package doctest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"
)

// helpExample is a line with an example in a help, without what is said about it.
var helpExample = regexp.MustCompile(`(?m)^ {6}((?:tailor|source|echo|mkdir) .*?)(?:  +[^ ].*)?$`)

// helpSetup makes a workspace with a history for the examples, and stands in for programs that may not be there.
const helpSetup = `
tailor init gizmo advanced
git init -q && git add . && git commit -q -m one && git tag v1.2
echo 'outputs: [{ format: cosi, cosiCompressionLevel: 15 }]' >>gizmo/image.yaml
git commit -q -a -m two && git tag v1.3
mkdir bin old
echo 'os: { hostname: hub }' >old/hub.yaml
printf '#!/bin/sh\n' >bin/yamllint
cp bin/yamllint bin/imagecustomizer
cp bin/yamllint bin/xdg-open
cp bin/yamllint bin/open
chmod +x bin/*
`

// TestHelp checks that each help fits 80 columns and has two examples, and that the examples of a help run one after the
// other: those of `tailor init` each in an empty directory, all others in one workspace.
func TestHelp(t *testing.T) {
	t.Parallel()
	program := runHelp(t, t.TempDir(), "tailor --help")
	_, commands, _ := strings.Cut(program, "\nCOMMANDS:\n")
	commands, _, _ = strings.Cut(commands, "\n\n")
	names := []string{""}
	for line := range strings.Lines(commands) {
		if strings.HasPrefix(line, "   ") {
			names = append(names, strings.Fields(line)[0])
		}
	}
	workspace := t.TempDir()
	runHelp(t, workspace, helpSetup)
	for _, name := range names {
		t.Run("tailor "+name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			help := runHelp(t, dir, "tailor "+name+" --help")
			for line := range strings.Lines(help) {
				if utf8.RuneCountInString(strings.TrimSuffix(line, "\n")) > 80 {
					t.Errorf("longer than 80 columns: %s", line)
				}
			}
			_, text, _ := strings.Cut(help, "\nDESCRIPTION:\n")
			examples := helpExample.FindAllStringSubmatch(text, -1)
			if len(examples) < 2 {
				t.Errorf("there are %d examples", len(examples))
			}
			if err := os.CopyFS(dir, os.DirFS(workspace)); err != nil {
				t.Fatal(err)
			}
			for _, m := range examples {
				switch {
				case strings.HasPrefix(m[1], "tailor init "):
					runHelp(t, t.TempDir(), m[1])
				case !strings.Contains(m[1], "NAME") && !strings.Contains(m[1], "VALUE"): // else it is a form
					runHelp(t, dir, m[1])
				}
			}
		})
	}
}

// runHelp runs a script and returns what it prints. The script must succeed.
func runHelp(t *testing.T, dir, script string) string {
	t.Helper()
	const source = `source() { cat "$@" >/dev/null; }` // the script may be for another shell
	cmd := exec.Command("bash", "-c", source+"\nset -e -o pipefail\n"+script)
	cmd.Dir = dir
	path := filepath.Join(dir, "bin") + ":" + os.Getenv("PATH")
	cmd.Env = append(gitAlone(dir), "PATH="+path, "GITHUB_OUTPUT="+filepath.Join(dir, "outputs"))
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("%s\n%s%v", script, out, err)
	}
	return string(out)
}
