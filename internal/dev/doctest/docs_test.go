package doctest_test

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/dev/docpage"
	"tailor/internal/ic"
)

// TestDocs follows the examples of README.md and of every page below docs, which package docpage finds. It writes their
// files and runs their commands in a POSIX shell, and the commands must print what the page shows. Commands that come
// before any file or marker run in a copy of the example workspace.
// `go test ./internal/dev/doctest -update` rewrites what the console blocks show.
func TestDocs(t *testing.T) {
	t.Parallel()
	for _, page := range manual(t) {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			testPage(t, page)
		})
	}
}

// manual returns the names of README.md and of every page below docs.
func manual(t *testing.T) []string {
	t.Helper()
	pages := []string{"README.md"}
	err := fs.WalkDir(os.DirFS(root), "docs", func(name string, _ fs.DirEntry, err error) error {
		if filepath.Ext(name) == ".md" {
			pages = append(pages, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func testPage(t *testing.T, page string) {
	t.Helper()
	text, err := os.ReadFile(root + page)
	if err != nil {
		t.Fatal(err)
	}
	d := docRun{t: t}
	got := d.page(string(text))
	if *update {
		if err := os.WriteFile(root+page, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if diff := cmp.Diff(string(text), got); diff != "" {
		t.Errorf("%s shows something else than what is printed (-page +printed):\n%s", page, diff)
	}
}

// docRun is the state of a page: the directory that its commands run in.
type docRun struct {
	t   *testing.T
	dir string
	bin string // has the programs that the page has provided, or is ""
	// inspect, if not nil, is called after each console block with what it printed. At the end of an example, it is
	// called with "" if a file came after the last console block.
	inspect func(printed string)
}

// page returns the page with what its commands print.
func (d *docRun) page(text string) string {
	var out strings.Builder
	done := 0
	for _, example := range docpage.Examples(text) {
		hasNewFile := false
		for _, step := range example {
			switch step.Kind {
			case docpage.StartEmpty:
				d.dir = d.t.TempDir()
			case docpage.StartExample:
				d.copyExample()
			case docpage.File:
				d.file(step.Name, step.Text)
				hasNewFile = true
			case docpage.Provided:
				d.provide(strings.Fields(step.Text))
			case docpage.Console:
				printed := d.console(step.Text)
				out.WriteString(text[done:step.Offset] + printed)
				done = step.Offset + len(step.Text)
				hasNewFile = false
				if d.inspect != nil {
					d.inspect(printed)
				}
			case docpage.Tree, docpage.Snippet: // nothing to do
			}
		}
		if hasNewFile && d.inspect != nil {
			d.inspect("")
		}
	}
	return out.String() + text[done:]
}

// copyExample changes into a new copy of the example workspace.
func (d *docRun) copyExample() {
	d.t.Helper()
	d.dir = d.t.TempDir()
	if err := os.CopyFS(d.dir, os.DirFS(root+"testdata/examples/appliance")); err != nil {
		d.t.Fatal(err)
	}
}

// file writes a file, in the directory of the block before it.
func (d *docRun) file(name, text string) {
	d.t.Helper()
	if d.dir == "" {
		d.dir = d.t.TempDir()
	}
	name = filepath.Join(d.dir, name)
	err := os.MkdirAll(filepath.Dir(name), 0o755)
	if err == nil {
		err = os.WriteFile(name, []byte(text), 0o644)
	}
	if err != nil {
		d.t.Fatal(err)
	}
}

// provide makes a stand-in for each of names: Image Customizer itself, a directory if the name ends in a slash, and
// otherwise an empty file.
func (d *docRun) provide(names []string) {
	d.t.Helper()
	for _, name := range names {
		switch {
		case name == ic.Program, name == "docker":
			d.bin = d.t.TempDir()
			if err := os.WriteFile(filepath.Join(d.bin, name), []byte(standIn), 0o755); err != nil {
				d.t.Fatal(err)
			}
		case strings.HasSuffix(name, "/"):
			d.file(name+"file", "")
		default:
			d.file(name, "")
		}
	}
}

// standIn is an Image Customizer, or an engine that runs it, whose image is its base followed by its config.
const standIn = `#!/bin/sh
for word; do
	case $flag in --config-file) config=$word ;; --image-file) base=$word ;; --output-image-file) image=$word ;; esac
	flag=$word
done
[ -z "$image" ] || cat $base $config >"$image"
`

// console runs the commands of a block and returns them with their output.
func (d *docRun) console(block string) string {
	d.t.Helper()
	if d.dir == "" {
		d.copyExample()
	}
	if runtime.GOOS != "linux" && (strings.Contains(block, " /proc/") || strings.Contains(block, " /dev/full")) {
		return block // only Linux has these files
	}
	var out bytes.Buffer
	for line := range strings.Lines(block) {
		command, ok := strings.CutPrefix(line, "$ ")
		if !ok {
			continue
		}
		out.WriteString(line)
		cmd := exec.Command("sh", "-c", command)
		cmd.Dir = d.dir
		cmd.Env = append(gitAlone(d.dir), "NO_COLOR=1", "TAILOR_IC_ARCH=amd64", "TAILOR_IC_CMD=") // on any machine
		if d.bin != "" {
			cmd.Env = append(cmd.Env, "PATH="+d.bin+string(filepath.ListSeparator)+os.Getenv("PATH"))
		}
		printed, err := cmd.CombinedOutput()
		if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
			d.t.Fatal(err)
		}
		out.Write(printed)
	}
	return out.String()
}

// gitAlone is the environment in which git keeps to a directory, whatever the machine's git is set up to do and
// whatever repository is around, and in which tailor does not see that it runs in a workflow of GitHub.
func gitAlone(dir string) []string {
	env := slices.DeleteFunc(os.Environ(), func(entry string) bool {
		return strings.HasPrefix(entry, "GIT_") || strings.HasPrefix(entry, "GITHUB_")
	})
	return append(env,
		"GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1", "GIT_CEILING_DIRECTORIES="+filepath.Dir(dir),
		"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=init.defaultBranch", "GIT_CONFIG_VALUE_0=main",
		"GIT_AUTHOR_NAME=me", "GIT_AUTHOR_EMAIL=me@example.org", "GIT_COMMITTER_NAME=me", "GIT_COMMITTER_EMAIL=me@example.org",
		"GIT_AUTHOR_DATE=2026-01-01T00:00:00Z", "GIT_COMMITTER_DATE=2026-01-01T00:00:00Z", // for the same hashes
	)
}
