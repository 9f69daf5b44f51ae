package output_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"

	"tailor/render/bundle"
	"tailor/render/output"
)

func TestApply(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "deep", "out")
	must(t, full(dir, file("a/b/one.yaml", "one: 1\n"), file("a/two.yaml", "two: 2\n"), file("three.yaml", "{}\n")),
		"missing a/b/one.yaml", "missing a/two.yaml", "missing three.yaml")
	want := map[string]string{"a/b/one.yaml": "one: 1\n", "a/two.yaml": "two: 2\n", "three.yaml": "{}\n"}
	holds(t, dir, want)

	// Only what changed is written, of equal length or not; everything else keeps its time.
	old := time.Date(2001, 2, 3, 4, 5, 6, 0, time.UTC)
	for name := range want {
		if err := os.Chtimes(filepath.Join(dir, name), old, old); err != nil {
			t.Fatal(err)
		}
	}
	put(t, filepath.Join(dir, "mine.txt"), "mine")
	must(t, full(dir, file("a/b/one.yaml", "one: 1\n"), file("a/two.yaml", "two: X\n"), file("three.yaml", "longer: 3\n")),
		"changed a/two.yaml", "changed three.yaml")
	holds(t, dir, map[string]string{
		"a/b/one.yaml": "one: 1\n", "a/two.yaml": "two: X\n", "three.yaml": "longer: 3\n", "mine.txt": "mine",
	})
	info, err := os.Stat(filepath.Join(dir, "a", "b", "one.yaml"))
	if err != nil || !info.ModTime().Equal(old) {
		t.Error(info.ModTime(), err)
	}
}

// TestApplyTwice changes nothing at all the second time, no time of a file or a directory.
func TestApplyTwice(t *testing.T) {
	t.Parallel()
	dir, from := t.TempDir(), t.TempDir()
	a := asset(t, from, "files/x", "x", 0o640)
	w := withAssets(full(dir, file("a/one.yaml", "one: 1\n", a)), from, a)
	must(t, w, "missing a/one.yaml", "missing files/x")
	before := times(t, dir)
	must(t, w)
	if diff := cmp.Diff(before, times(t, dir)); diff != "" {
		t.Error(diff)
	}
}

// times reads the modification times of everything below a directory.
func times(t *testing.T, dir string) map[string]time.Time {
	t.Helper()
	out := map[string]time.Time{}
	err := filepath.WalkDir(dir, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		out[name] = info.ModTime()
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// TestApplyNothing makes no directory for no files.
func TestApplyNothing(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "out")
	must(t, full(dir))
	if _, err := os.Lstat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Error(err)
	}
}

func TestCompareObstacles(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name  string
		files []string    // what is there, below the parent of the output directory
		links [][2]string // name and target
		want  []string
	}{
		{
			"the directory is a file",
			[]string{"parent/out"}, nil,
			[]string{"T0703 cannot write `OUT`: not a directory"},
		},
		{
			"a parent of the directory is a file",
			[]string{"parent"}, nil,
			[]string{"T0703 cannot write `OUT`: `PARENT` is not a directory"},
		},
		{
			"directories in place of files",
			[]string{"parent/out/a/one.yaml/x", "parent/out/b/two.yaml/x"}, nil,
			[]string{
				"T0703 cannot write `OUT/a/one.yaml`: a directory with this name exists",
				"T0703 cannot write `OUT/b/two.yaml`: a directory with this name exists",
			},
		},
		{
			"a file in place of a directory",
			[]string{"parent/out/b"}, nil,
			[]string{"T0703 cannot write `OUT/b/two.yaml`: `OUT/b` is not a directory"},
		},
		{
			"a link in place of a file, to a file with the same text",
			[]string{"parent/out/other", "parent/out/a/x"},
			[][2]string{{"parent/out/a/one.yaml", "../other"}},
			[]string{"T0703 cannot write `OUT/a/one.yaml`: a symbolic link with this name exists"},
		},
		{
			"a link that leads outside",
			[]string{"parent/elsewhere/x", "parent/out/x"},
			[][2]string{{"parent/out/a", "../elsewhere"}},
			[]string{"T0703 cannot write `OUT/a/one.yaml`: a symbolic link points outside the directory"},
		},
		{
			"a directory in place of the manifest",
			[]string{"parent/out/.tailor-manifest.json/x"}, nil,
			[]string{
				"T0703 cannot write `OUT/.tailor-manifest.json`: " +
					"it exists and is not a regular file",
			},
		},
		{
			"a link in place of the manifest",
			[]string{"parent/out/x"},
			[][2]string{{"parent/out/.tailor-manifest.json", "x"}},
			[]string{
				"T0703 cannot write `OUT/.tailor-manifest.json`: " +
					"it exists and is not a regular file",
			},
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			top := t.TempDir()
			parent := filepath.Join(top, "parent")
			dir := filepath.Join(parent, "out")
			for _, name := range tt.files {
				put(t, filepath.Join(top, name), "one: 1\n")
			}
			for _, link := range tt.links {
				symlink(t, link[1], filepath.Join(top, link[0]))
			}
			before := tree(t, parent)
			done, got := apply(t, full(dir, file("a/one.yaml", "one: 1\n"), file("b/two.yaml", "two: 2\n")))
			for i := range got {
				got[i] = strings.ReplaceAll(got[i], filepath.ToSlash(parent), "PARENT")
			}
			if diff := cmp.Diff(tt.want, got); diff != "" {
				t.Error(diff)
			}
			if len(done) > 0 {
				t.Error(done)
			}
			if diff := cmp.Diff(before, tree(t, parent)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// TestApplyThroughLinks writes into a directory that is a link, and through links that stay inside.
func TestApplyThroughLinks(t *testing.T) {
	t.Parallel()
	parent := t.TempDir()
	put(t, filepath.Join(parent, "real", "inside", "x"), "")
	symlink(t, "real", filepath.Join(parent, "out"))
	symlink(t, "inside", filepath.Join(parent, "real", "a"))
	must(t, full(filepath.Join(parent, "out"), file("a/one.yaml", "one: 1\n")), "missing a/one.yaml")
	if got := tree(t, parent)["real/inside/one.yaml"]; got != "one: 1\n" {
		t.Errorf("%q", got)
	}
}

// TestApplyInterrupted cancels after some files: every file is whole, old or new, and the next run goes on.
func TestApplyInterrupted(t *testing.T) {
	t.Parallel()
	for after := range 12 {
		dir := t.TempDir()
		files := map[string]string{}
		var configs, olds []bundle.Config
		for i := range 40 {
			name := fmt.Sprintf("d%d/%02d", i%5, i)
			files[name] = fmt.Sprintf("v: %d\n", i)
			configs = append(configs, file(name, files[name]))
			olds = append(olds, file(name, "old: 1\n"))
		}
		if _, messages := apply(t, full(dir, olds...)); len(messages) > 0 {
			t.Fatal(messages)
		}
		ctx, cancel := context.WithCancel(t.Context())
		if after == 0 {
			cancel()
		}
		calls := 0
		changes, _ := output.Compare(full(dir, configs...))
		err := changes.Apply(ctx, func(done, total int) {
			calls++
			if done != calls || total != 40 {
				t.Error(done, calls, total)
			}
			if calls == after {
				cancel()
			}
		})
		if !errors.Is(err, context.Canceled) {
			t.Error(after, err)
		}
		made := 0
		for name, text := range tree(t, dir) {
			if text == files[name] {
				made++
			} else if text != "old: 1\n" {
				t.Error(name, text)
			}
		}
		if made != calls || made > after+runtime.GOMAXPROCS(0) {
			t.Error(after, made, calls)
		}
		done, messages := apply(t, full(dir, configs...)) // with the manifest that the interrupt left
		if len(done) != 40-made || len(messages) > 0 {
			t.Error(done, messages)
		}
		holds(t, dir, files)
	}
}

// TestExchangedDirectory checks that a directory that somebody exchanges for a link leads nowhere.
func TestExchangedDirectory(t *testing.T) {
	t.Parallel()
	dir, outside := t.TempDir(), t.TempDir()
	must(t, full(dir, file("sub/x", "v: 1\n")), "missing sub/x")
	changes, _ := output.Compare(full(dir, file("sub/x", "v: 2\n"), file("sub/y", "v: 1\n")))
	if err := os.RemoveAll(filepath.Join(dir, "sub")); err != nil {
		t.Fatal(err)
	}
	symlink(t, outside, filepath.Join(dir, "sub"))
	if err := changes.Apply(t.Context(), nil); err == nil {
		t.Error("no error")
	}
	holds(t, outside, map[string]string{})
}

// TestMeanwhile: what was found does not count any more when another run has written since. What somebody else writes
// after Compare stays: a new file, a change, and a link, which is never followed.
func TestMeanwhile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, full(dir, file("x", "v: 1\n")), "missing x")
	changes, _ := output.Compare(full(dir, file("x", "v: 2\n")))
	if !changes.Unchanged() || !changes.Current() {
		t.Error("nothing has changed")
	}
	must(t, full(dir, file("x", "v: 3\n")), "changed x")
	if changes.Unchanged() || changes.Current() {
		t.Error("another run has written")
	}

	outside := filepath.Join(t.TempDir(), "outside")
	put(t, outside, "outside")
	link := func(name string) {
		_ = os.Remove(name)
		symlink(t, outside, name)
	}
	write := func(name string) { put(t, name, "mine") }
	for _, tt := range []struct {
		name string
		want []bundle.Config
		do   func(string)
	}{
		{"x", []bundle.Config{file("x", "v: 4\n")}, link},
		{"x", []bundle.Config{file("x", "v: 5\n")}, write},
		{"new", []bundle.Config{file("x", "v: 5\n"), file("new", "v: 1\n")}, write},
		{"stale", []bundle.Config{file("x", "v: 5\n")}, write},
	} {
		apply(t, full(dir, file("stale", "v: 1\n"), file("x", "v: 3\n")))
		changes, _ := output.Compare(full(dir, tt.want...))
		name := filepath.Join(dir, tt.name)
		tt.do(name)
		err := changes.Apply(t.Context(), nil)
		message := "T0702: cannot write `" + name + "`: another process changed it while tailor was running"
		if err == nil || err.Error() != message {
			t.Errorf("%s: %v, want %s", tt.name, err, message)
		}
		if text, err := os.ReadFile(name); string(text) != "mine" && string(text) != "outside" {
			t.Errorf("%s: %s, %v", tt.name, text, err)
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Fatal(err)
		}
	}
}

// savingFS calls save whenever a file is opened.
type savingFS struct {
	fs.FS

	save func()
}

func (s savingFS) Open(name string) (fs.File, error) {
	s.save()
	return s.FS.Open(name)
}

// TestSavedWhileWritten: a file stays if somebody saves it while its replacement is being written.
func TestSavedWhileWritten(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name := filepath.Join(dir, "x")
	apply(t, full(dir, file("x", "v: 1\n")))
	want := full(dir)
	want.Assets = []*bundle.Asset{{Path: "x", Mode: 0o644, Sum: bundle.Sum(nil)}}
	want.FS = savingFS{fstest.MapFS{"x": {}}, func() { put(t, name, "mine") }}
	changes, _ := output.Compare(want)
	err := changes.Apply(t.Context(), nil)
	if text, _ := os.ReadFile(name); err == nil || string(text) != "mine" {
		t.Errorf("%q, %v", text, err)
	}
}

// TestNewDirectory: a new directory appears with all its files, or not at all. One that somebody makes meanwhile stays.
func TestNewDirectory(t *testing.T) {
	t.Parallel()
	dir, from := t.TempDir(), t.TempDir()
	files := []bundle.Config{file("new/x", "v: 1\n"), file("new/sub/y", "v: 1\n")}

	changing := asset(t, from, "new/z", "z", 0o644)
	changing.Sum = sum("other")
	if _, messages := apply(t, withAssets(full(dir, files...), from, changing)); len(messages) != 1 {
		t.Error(messages)
	}
	holds(t, dir, map[string]string{})

	want := full(dir, files...)
	changes, _ := output.Compare(want)
	mine := filepath.Join(dir, "new", "mine")
	err := changes.Apply(t.Context(), func(int, int) { put(t, mine, "mine") })
	message := "T0702: cannot write `" + filepath.Dir(mine) + "`: another process changed it while tailor was running"
	if err == nil || err.Error() != message {
		t.Errorf("%v, want %s", err, message)
	}
	holds(t, dir, map[string]string{"new/mine": "mine"})

	// Another error is shown as it is: some file systems cannot rename directories.
	gone := t.TempDir()
	changes, _ = output.Compare(full(gone, files...))
	err = changes.Apply(t.Context(), func(done, total int) {
		temps, _ := filepath.Glob(filepath.Join(gone, ".tailor-tmp-*"))
		if done == total {
			_ = os.RemoveAll(temps[0])
		}
	})
	if err == nil || !strings.Contains(err.Error(), "no such file") {
		t.Error(err)
	}

	put(t, filepath.Join(dir, ".tailor-tmp-"+strings.Repeat("A", 26), "new", "x"), "v:") // of a killed run
	must(t, want, "missing new/x", "missing new/sub/y")
	holds(t, dir, map[string]string{"new/mine": "mine", "new/x": "v: 1\n", "new/sub/y": "v: 1\n"})
}
