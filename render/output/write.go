package output

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/view"
	"tailor/render/bundle"
)

// tempPrefix starts the names of temporary files. 26 random letters and digits follow.
const tempPrefix = bundle.Reserved + "tmp-"

// errMeanwhile is the error about a file that changed after Compare looked at it.
var errMeanwhile = errors.New("another process changed it meanwhile")

// writeFile fills a temporary file and renames it. sync flushes the file to the disk before that.
func writeFile(dir *os.File, name string, sync bool, fill func(*newFile) error) error {
	return replace(dir, name, false, func(temp string) error { return createFile(dir, temp, 0o666, sync, fill) })
}

// replace creates something under a temporary name and renames it. With isNew it fails if the name exists already.
// After a failure nothing is left. dir is an open directory, so that nobody can put a link in its place.
func replace(dir *os.File, name string, isNew bool, create func(temp string) error) error {
	at, temp := int(dir.Fd()), tempPrefix+rand.Text()
	err := create(temp)
	if err != nil {
		return err
	}
	if isNew {
		err = renameNew(at, temp, name)
	} else {
		err = unix.Renameat(at, temp, at, name)
	}
	if err != nil {
		_ = unix.Unlinkat(at, temp, 0)
	}
	return err
}

// createFile creates and fills a file. After a failure nothing is left.
func createFile(dir *os.File, name string, perm fs.FileMode, sync bool, fill func(*newFile) error) error {
	fd, err := -1, error(unix.EINTR)
	for errors.Is(err, unix.EINTR) { // as network file systems may answer
		fd, err = unix.Openat(int(dir.Fd()), name, unix.O_WRONLY|unix.O_CREAT|unix.O_EXCL|unix.O_CLOEXEC, uint32(perm))
	}
	if err != nil {
		return err
	}
	file := &newFile{fd: fd}
	err = fill(file)
	if err == nil && sync {
		err = file.os().Sync()
	}
	if err = errors.Join(err, file.close()); err != nil {
		_ = unix.Unlinkat(int(dir.Fd()), name, 0)
	}
	return err
}

// renameNew renames a file in a directory. It fails if the new name exists.
func renameNew(dir int, from, to string) error {
	err := renameExclusive(dir, from, to)
	if errors.Is(err, unix.EINVAL) || errors.Is(err, errors.ErrUnsupported) { // not on every file system
		if err = unix.Linkat(dir, from, dir, to, 0); err == nil {
			err = unix.Unlinkat(dir, from, 0)
		}
	}
	if errors.Is(err, fs.ErrExist) {
		return errMeanwhile
	}
	return err
}

func text(text []byte) func(*newFile) error {
	return func(file *newFile) error {
		_, err := file.Write(text)
		return err
	}
}

// removeDirs removes the empty directories around a path, except needed ones and links.
func removeDirs(root *os.Root, name string, needed map[string]bool) {
	for dir := path.Dir(name); dir != "." && !needed[dir]; dir = path.Dir(dir) {
		if info, err := root.Lstat(dir); err == nil && (!info.IsDir() || root.Remove(dir) != nil) {
			return
		}
	}
}

// temps returns the temporary files and directories in a directory, which killed runs left.
func temps(root *os.Root, dir string) []string {
	var out []string
	for _, name := range namesIn(root, dir) {
		random, ok := strings.CutPrefix(name, tempPrefix)
		if ok && len(random) == 26 && strings.Trim(random, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") == "" {
			out = append(out, path.Join(dir, name))
		}
	}
	return out
}

// namesIn returns the names in a directory, without a look at each file. An unreadable directory has none.
func namesIn(root *os.Root, dir string) []string {
	file, err := root.OpenFile(dir, os.O_RDONLY|unix.O_DIRECTORY, 0)
	if err != nil {
		return nil
	}
	defer file.Close()
	names, _ := file.Readdirnames(0)
	return names
}

// textLike returns how to create a file with the owner and the permissions of another one, less some. Without one, the
// umask decides.
func textLike(content []byte, old fs.FileInfo, withheld fs.FileMode) (perm fs.FileMode, fill func(*newFile) error) {
	if old == nil || !old.Mode().IsRegular() {
		return 0o666 &^ withheld, text(content)
	}
	return 0o600, func(to *newFile) error {
		return textWithMode(content, view.OwnerOf(old).Take(to.os().Chown, old.Mode().Perm()&^withheld))(to)
	}
}

// textWithMode fills a file, and gives it exactly some permissions.
func textWithMode(content []byte, mode fs.FileMode) func(*newFile) error {
	return func(file *newFile) error {
		_ = file.os().Chmod(mode) // not every file system has them
		return text(content)(file)
	}
}
