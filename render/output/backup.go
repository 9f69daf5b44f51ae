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

// backupDir is the directory in which `tailor export` backs up the edited configs that it replaces or deletes.
const backupDir = bundle.Reserved + "edited"

// markEdited gives the exported config ch the status Edited and requests a backup. It warns that the edit is
// overwritten, unless k has an objection of its own.
func (c *comparison) markEdited(ch *Change, k *Case) {
	ch.Status = Edited
	ch.backUp = true
	if k.Objection != nil {
		return
	}
	what := "was edited"
	switch {
	case !source.New("", k.Text).Conflict().IsZero():
		what = "has a merge conflict"
	case k.State == Unrecorded:
		what = "may have been edited"
	}
	help := "to keep the edit, restore the backup and run `tailor absorb`"
	if k.State != FileEdited {
		help = "to keep the edit, make it again and run `tailor absorb`"
	}
	c.warn(render.CodeEdited, ch.Path,
		what+"; exporting overwrites it, and keeps a backup as `"+CopyPath(c.want.Dir, ch.Path, k.Text)+"`", help)
}

// CopyPath returns the path below dir for a backup of the file name with content. It ends in a hash of content, so that
// no backup overwrites a different one, and none is mistaken for a config.
func CopyPath(dir, name string, content []byte) string {
	name = filepath.Base(name)
	hash := "." + bundle.Sum(content)[:12]
	return filepath.Join(dir, backupDir, strings.ToValidUTF8(name[:min(len(name), maxName-len(hash))], "")+hash)
}

// KeepCopy backs up file to its [CopyPath] below dir, which git ignores. The error is a *diag.Diagnostic.
func KeepCopy(dir, file string) error {
	info, statErr := os.Stat(file)
	content, err := os.ReadFile(file)
	if err = cmp.Or(statErr, err); err == nil {
		err = WriteUntracked(CopyPath(dir, file, content), content, info.Mode().Perm())
	}
	if err != nil {
		return writeFault(dir, backupDir, err)
	}
	return nil
}

// backUpEdits calls [KeepCopy] for each file that needs a backup.
func (c *Changes) backUpEdits() error {
	for _, ch := range filterChanges(c.Files, func(ch *Change) bool { return ch.backUp }) {
		if err := KeepCopy(c.want.Dir, filepath.Join(c.want.Dir, ch.Path)); err != nil {
			return err
		}
	}
	return nil
}

// WriteUntracked atomically writes content to file, which must be in a directory that belongs to tailor. It creates
// that directory if necessary, with a `.gitignore` that ignores everything. It fails if the directory is a symbolic
// link.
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
		if err := writeAtomically(dir, ".gitignore", false, fillText([]byte("*\n"))); err != nil {
			return err
		}
	}
	return createAndRename(dir, filepath.Base(file), false, func(temp string) error {
		return createFile(dir, temp, mode, false, fillTextWithMode(content, mode))
	})
}
