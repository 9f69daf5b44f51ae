package output

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"tailor/render"
)

// Replace atomically writes content to the file name, which keeps its mode. It creates the file and its directory if
// necessary.
func Replace(name string, content []byte) error { return replaceFile(name, content, 0) }

// replaceFile is like [Replace], but clears the permission bits in withheld.
func replaceFile(name string, content []byte, withheld fs.FileMode) error {
	if render.InGit(render.WithoutLinks(name)) {
		d := pathFault(CodeInTheWay, filepath.Dir(name), filepath.Base(name), "cannot write `"+name+"`: "+errIsGit.Error(),
			"choose another directory")
		return &d
	}
	err := os.MkdirAll(filepath.Dir(name), 0o777)
	if err == nil {
		var dir *os.File
		if dir, err = os.Open(filepath.Dir(name)); err == nil {
			defer dir.Close()
			old, _ := os.Lstat(name)
			perm, fill := fillTextLike(content, old, withheld)
			err = createAndRename(dir, filepath.Base(name), false,
				func(temp string) error { return createFile(dir, temp, perm, false, fill) })
		}
	}
	if err != nil {
		return writeFault(filepath.Dir(name), filepath.Base(name), err)
	}
	return nil
}

// Touch sets the time of a stamp file, and creates it if necessary. The zero time means now.
func Touch(name string, at time.Time) error {
	err := os.MkdirAll(filepath.Dir(name), 0o777)
	if err == nil {
		var file *os.File
		//nolint:gosec // as open as the user's umask lets it be, like every file of a build
		if file, err = os.OpenFile(name, os.O_WRONLY|os.O_CREATE, 0o666); err == nil {
			err = file.Close()
		}
	}
	if err == nil {
		if at.IsZero() {
			at = time.Now() // after the directory changed, which can be a prerequisite
		}
		err = os.Chtimes(name, at, at)
	}
	if err != nil {
		return writeFault(filepath.Dir(name), filepath.Base(name), err)
	}
	return nil
}

// generatorTag marks every HTML page that tailor writes.
const generatorTag = `<meta name="generator" content="tailor">`

// Page writes the HTML page content to the file name. It overwrites a page that tailor wrote, but no other file or
// link.
func Page(name string, content []byte) error { return PrivatePage(name, content, 0) }

// PrivatePage is like [Page], but clears the permission bits in withheld.
func PrivatePage(name string, content []byte, withheld fs.FileMode) error {
	info, err := os.Lstat(name)
	if err == nil && !render.InGit(render.WithoutLinks(name)) && (!info.Mode().IsRegular() || !isGeneratedPage(name)) {
		d := pathFault(CodeInTheWay, filepath.Dir(name), filepath.Base(name),
			"`"+name+"` already exists, and is not a report that tailor wrote",
			"choose another name with `--output`")
		return &d
	}
	return replaceFile(name, content, withheld)
}

// isGeneratedPage reports whether the file name is readable and contains generatorTag.
func isGeneratedPage(name string) bool {
	old, err := os.ReadFile(name)
	return err == nil && bytes.Contains(old, []byte(generatorTag))
}
