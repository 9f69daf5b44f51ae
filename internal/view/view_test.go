package view_test

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"

	"tailor/internal/view"
)

type changes = map[string]*view.File

// TestOverlay asks an overlay about many paths, makes its changes on the disk, and asks the disk.
func TestOverlay(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o022))
	text := &view.File{Data: []byte("new text")}
	for name, files := range map[string]changes{
		"replace":             {"file": text, "run": text, "dir/a": {}},
		"modes":               {"run": {Mode: 0o600}, "new": {Mode: 0o755}},
		"new directories":     {"new/sub/a": text, "empty/a": text},
		"delete":              {"file": nil, "dir/a": nil},
		"empty a directory":   {"dir/sub/a": nil},
		"empty two":           {"dir/sub/a": nil, "dir/a": nil},
		"move in a directory": {"dir/sub/a": nil, "dir/sub/new": text},
		"through a link":      {"to-sub/a": text, "to-sub/new/a": text},
		"replace links":       {"to-file": text, "to-sub": text},
		"delete links":        {"to-file": nil, "to-sub": nil},
		"outside":             {"../file": text},
	} {
		t.Run(name, func(t *testing.T) {
			dir := workspace(t)
			absolute := changes{}
			for name, file := range files {
				absolute[path.Join(dir, name)] = file
			}
			got := answers(t, view.Overlay(view.Disk{}, absolute), dir)
			apply(t, absolute)
			for question, want := range answers(t, view.Disk{}, dir) {
				if got[question] != want {
					t.Errorf("%s: the overlay gives %q, the disk %q", question, got[question], want)
				}
			}
		})
	}
}

func workspace(t *testing.T) string {
	t.Helper()
	top := t.TempDir()
	files := fstest.MapFS{"ws/run": {Mode: 0o755}, "ws/empty": {Mode: fs.ModeDir}}
	for name := range strings.FieldsSeq("file ws/file ws/dir/a ws/dir/sub/a") {
		files[name] = &fstest.MapFile{Data: []byte(name)}
	}
	for name, target := range map[string]string{
		"to-file": "file", "to-sub": "dir/sub", "to-new": "new", "to-link": "to-sub/", "loop": "loop",
		"up": "../file", "back": "../ws/file", "absolute": top + "/ws/file",
	} {
		files["ws/"+name] = &fstest.MapFile{Data: []byte(target), Mode: fs.ModeSymlink}
	}
	if err := os.CopyFS(top, files); err != nil {
		t.Fatal(err)
	}
	return top + "/ws"
}

// apply makes changes on the disk, and removes the directories that they empty.
func apply(t *testing.T, files changes) {
	t.Helper()
	for name, file := range files {
		mode := fs.FileMode(0o644)
		if old, err := os.Lstat(name); err == nil && old.Mode().IsRegular() {
			mode = old.Mode()
		}
		if file == nil {
			for os.Remove(name) == nil {
				name = path.Dir(name)
			}
			continue
		}
		os.Remove(name)
		os.MkdirAll(path.Dir(name), 0o755)
		if err := os.WriteFile(name, file.Data, cmp.Or(file.Mode, mode)); err != nil {
			t.Fatal(err)
		}
	}
}

// answers returns what each method of a root says about each path.
func answers(t *testing.T, v view.View, dir string) map[string]string {
	t.Helper()
	root, err := view.OpenRoot(v, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	all := map[string]string{}
	const starts = ". .. file run dir empty new to-file to-sub to-new to-link loop up back absolute"
	for start := range strings.FieldsSeq(starts) {
		for _, rest := range []string{"", "/a", "/new", "/new/a", "/sub", "/sub/a", "/..", "/../a"} {
			name := start + rest
			all["Stat "+name] = answer(root.Stat(name))
			all["Lstat "+name] = answer(root.Lstat(name))
			all["ReadDir "+name] = answer(root.ReadDir(name))
			all["ReadLink "+name] = answer(root.ReadLink(name))
			all["ReadFile "+name] = answer(fs.ReadFile(root, name))
			all["view.Stat "+name] = answer(view.Stat(v, dir+"/"+name))
		}
	}
	return all
}

// answer describes a result. It tells only those errors apart that callers do.
func answer(result any, err error) string {
	switch info, isInfo := result.(fs.FileInfo); {
	case view.Escapes(err):
		return "escapes"
	case errors.Is(err, fs.ErrNotExist):
		return "does not exist"
	case err != nil:
		return "fails"
	case isInfo && info.IsDir():
		return info.Mode().String()
	case isInfo:
		return fmt.Sprint(info.Mode(), info.Size())
	}
	return fmt.Sprintf("%s", result)
}

func TestWithheld(t *testing.T) {
	for mode, want := range map[fs.FileMode]fs.FileMode{0o644: 0, 0o640: 0o007, 0o604: 0o070, 0o711: 0o077} {
		if got := view.Withheld(mode); got != want {
			t.Errorf("Withheld(%v) = %v, want %v", mode, got, want)
		}
	}
}
