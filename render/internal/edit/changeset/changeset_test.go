package changeset_test

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

const image = "name: x\nmatrix: {k: [a], l: [b]}\n"

var (
	before = map[string]string{"image.yaml": image, "by-k": "", "by-k/a.yaml": "config: {}\n"}
	after  = map[string]string{"image.yaml": image + "# new\n", "by-l": "", "by-l/b.yaml": "config: {}\n"}
)

// prepare makes the workspace before, and the set that turns it into after.
func prepare(t *testing.T) (string, *changeset.Set) {
	t.Helper()
	dir := t.TempDir()
	files := fstest.MapFS{"image.yaml": {Data: []byte(image)}, "by-k/a.yaml": {Data: []byte(before["by-k/a.yaml"])}}
	set := changeset.New(render.Place{Dir: dir, Marker: "image.yaml", Standalone: true})
	err := errors.Join(os.CopyFS(dir, files), os.Chmod(filepath.Join(dir, "by-k", "a.yaml"), 0o640),
		set.Move("by-k/a.yaml", "by-l/b.yaml"), set.Write("image.yaml", []byte(after["image.yaml"])))
	if err != nil {
		t.Fatal(err)
	}
	return dir, set
}

func contents(dir string) map[string]string {
	out := map[string]string{}
	fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, err error) error {
		raw, _ := os.ReadFile(filepath.Join(dir, name))
		out[name] = string(raw)
		return err
	})
	delete(out, ".")
	return out
}

// watched is a context that calls step before each step of a commit.
type watched struct {
	context.Context

	step func() error
}

func (w watched) Err() error { return w.step() }

func TestOpenAndDiff(t *testing.T) {
	t.Parallel()
	dir, set := prepare(t)
	w, err := set.Open(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	if all := w.Images[0].Fragments; len(all) != 1 || all[0].Path != "by-l/b.yaml" || !maps.Equal(before, contents(dir)) {
		t.Error(all, contents(dir))
	}
	if diff := set.Diff(); !strings.HasPrefix(diff, "--- by-k/a.yaml\n+++ /dev/null\n") {
		t.Error(diff)
	}
}

// TestKilled copies the directory before each step, as a kill would leave it. The next run must find the old sources.
func TestKilled(t *testing.T) {
	t.Parallel()
	dir, set := prepare(t)
	err := set.Commit(watched{t.Context(), func() error {
		left := t.TempDir()
		os.CopyFS(left, os.DirFS(dir))
		release, err := changeset.New(render.Place{Dir: left}).Begin(t.Context(), func(string) {})
		if diff := cmp.Diff(before, contents(left)); diff != "" || err != nil {
			t.Fatal(diff, err)
		}
		release()
		return nil
	}})
	if diff := cmp.Diff(after, contents(dir)); diff != "" || err != nil {
		t.Fatal(diff, err)
	}
	if info, _ := os.Stat(filepath.Join(dir, "by-l", "b.yaml")); info.Mode() != 0o640 {
		t.Error(info.Mode())
	}
}

// TestSavedMeanwhile saves the last file before each step in turn. It stays, and no other source changes.
func TestSavedMeanwhile(t *testing.T) {
	t.Parallel()
	const steps = 2 // up to its own
	want := maps.Clone(before)
	want["image.yaml"] = "mine"
	for left := range steps {
		dir, set := prepare(t)
		err := set.Commit(watched{t.Context(), func() error {
			left--
			if left == -1 {
				return os.WriteFile(filepath.Join(dir, "image.yaml"), []byte("mine"), 0o600)
			}
			return nil
		}})
		const message = "changed while tailor was running"
		if diff := cmp.Diff(want, contents(dir)); diff != "" || err == nil || !strings.Contains(err.Error(), message) {
			t.Error(diff, err)
		}
	}
}
