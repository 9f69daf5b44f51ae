package output

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
)

// rescueDir is where `tailor export` keeps the edited configs that it replaces.
const rescueDir = bundle.Reserved + "edited"

// edited sets the status of an exported config with an edit.
func (c *comparison) edited(ch *Change, k *Case) {
	if ch.Status, ch.rescue = Edited, true; k.Objection != nil {
		return
	}
	what := "was edited"
	switch {
	case !source.New("", k.Text).Conflict().IsZero():
		what = "has a merge conflict"
	case k.State == Unrecorded:
		what = "may have been edited"
	}
	help := "to keep the edit, put the copy back and run `tailor absorb`"
	if k.State != FileEdited {
		help = "to keep the edit, make it again and run `tailor absorb`"
	}
	c.warn(render.CodeEdited, ch.Path,
		what+": exporting overwrites it, and keeps a copy as `"+CopyPath(c.want.Dir, ch.Path, k.Text)+"`", help)
}

// CopyPath returns where a directory keeps the copy of a file that is replaced. The name ends in a hash of the content:
// no copy replaces a different one, and none is taken for a config.
func CopyPath(dir, name string, content []byte) string {
	name, hash := filepath.Base(name), "."+bundle.Sum(content)[:12]
	return filepath.Join(dir, rescueDir, strings.ToValidUTF8(name[:min(len(name), maxName-len(hash))], "")+hash)
}

// KeepCopy copies a file to its [CopyPath], which git ignores. The error is a *diag.Diagnostic.
func KeepCopy(dir, file string) error {
	info, statErr := os.Stat(file)
	content, err := os.ReadFile(file)
	if err = cmp.Or(statErr, err); err == nil {
		err = WriteUntracked(CopyPath(dir, file, content), content, info.Mode().Perm())
	}
	if err != nil {
		return writeFault(dir, rescueDir, err)
	}
	return nil
}

// rescueEdits keeps the copies of configs.
func (c *Changes) rescueEdits() error {
	for _, ch := range only(c.Files, func(ch *Change) bool { return ch.rescue }) {
		if err := KeepCopy(c.want.Dir, filepath.Join(c.want.Dir, ch.Path)); err != nil {
			return err
		}
	}
	return nil
}

// WriteUntracked replaces a file in a directory of tailor, which it creates and hides from git. At any moment the file
// is the old or the new one.
func WriteUntracked(file string, content []byte, mode fs.FileMode) error {
	if _, err := os.Readlink(filepath.Dir(file)); err == nil {
		return errIsLink
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	dir, err := os.OpenFile(filepath.Dir(file), os.O_RDONLY|unix.O_DIRECTORY|unix.O_NOFOLLOW, 0)
	if err != nil {
		return err
	}
	defer dir.Close()
	if _, err := os.Lstat(filepath.Join(dir.Name(), ".gitignore")); err != nil {
		if err := writeFile(dir, ".gitignore", false, text([]byte("*\n"))); err != nil {
			return err
		}
	}
	return replace(dir, filepath.Base(file), false, func(temp string) error {
		return createFile(dir, temp, mode, false, textWithMode(content, mode))
	})
}
