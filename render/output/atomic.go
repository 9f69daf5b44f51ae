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

// errConcurrentChange is the error about a file that changed after Compare looked at it.
var errConcurrentChange = errors.New("another process changed it while tailor was running")

// writeAtomically calls fill to write a temporary file in dir, and renames it to name. If sync is set, the file is
// flushed to the disk first.
func writeAtomically(dir *os.File, name string, sync bool, fill func(*rawFile) error) error {
	return createAndRename(dir, name, false, func(temp string) error { return createFile(dir, temp, 0o666, sync, fill) })
}

// createAndRename calls create with a temporary name in dir, and renames the result to name. If exclusive is set, it
// fails if name exists. A failure leaves no temporary file. dir is an open directory, so that nobody can swap it for a
// symbolic link.
func createAndRename(dir *os.File, name string, exclusive bool, create func(temp string) error) error {
	dirFD := int(dir.Fd())
	temp := tempPrefix + rand.Text()
	err := create(temp)
	if err != nil {
		return err
	}
	if exclusive {
		err = renameNew(dirFD, temp, name)
	} else {
		err = unix.Renameat(dirFD, temp, dirFD, name)
	}
	if err != nil {
		_ = unix.Unlinkat(dirFD, temp, 0)
	}
	return err
}

// createFile creates the file name in dir, which must not exist yet, and calls fill to write it. If sync is set, it
// flushes the file to the disk. After a failure the file is deleted.
func createFile(dir *os.File, name string, perm fs.FileMode, sync bool, fill func(*rawFile) error) error {
	fd := -1
	err := error(unix.EINTR)
	for errors.Is(err, unix.EINTR) { // network file systems may return EINTR
		fd, err = unix.Openat(int(dir.Fd()), name, unix.O_WRONLY|unix.O_CREAT|unix.O_EXCL|unix.O_CLOEXEC, uint32(perm))
	}
	if err != nil {
		return err
	}
	file := &rawFile{fd: fd}
	err = fill(file)
	if err == nil && sync {
		err = file.osFile().Sync()
	}
	if err = errors.Join(err, file.close()); err != nil {
		_ = unix.Unlinkat(int(dir.Fd()), name, 0)
	}
	return err
}

// renameNew renames a file in the directory with the descriptor dir. It returns errConcurrentChange if the new name
// exists.
func renameNew(dir int, from, to string) error {
	err := renameExclusive(dir, from, to)
	if errors.Is(err, unix.EINVAL) || errors.Is(err, errors.ErrUnsupported) { // not on every file system
		if err = unix.Linkat(dir, from, dir, to, 0); err == nil {
			err = unix.Unlinkat(dir, from, 0)
		}
	}
	if errors.Is(err, fs.ErrExist) {
		return errConcurrentChange
	}
	return err
}

// fillText returns a fill function for createFile that writes text.
func fillText(text []byte) func(*rawFile) error {
	return func(file *rawFile) error {
		_, err := file.Write(text)
		return err
	}
}

// removeEmptyParents removes the empty parent directories of name, from the innermost one up. It stops at a directory
// in needed and at a symbolic link.
func removeEmptyParents(root *os.Root, name string, needed map[string]bool) {
	for dir := path.Dir(name); dir != "." && !needed[dir]; dir = path.Dir(dir) {
		if info, err := root.Lstat(dir); err == nil && (!info.IsDir() || root.Remove(dir) != nil) {
			return
		}
	}
}

// tempFilesIn returns the temporary files and directories in a directory, which killed runs left.
func tempFilesIn(root *os.Root, dir string) []string {
	var out []string
	for _, name := range namesIn(root, dir) {
		random, ok := strings.CutPrefix(name, tempPrefix)
		if ok && len(random) == 26 && strings.Trim(random, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") == "" {
			out = append(out, path.Join(dir, name))
		}
	}
	return out
}

// namesIn returns the names in dir, without calling stat for each file. It returns nil if dir cannot be opened.
func namesIn(root *os.Root, dir string) []string {
	file, err := root.OpenFile(dir, os.O_RDONLY|unix.O_DIRECTORY, 0)
	if err != nil {
		return nil
	}
	defer file.Close()
	names, _ := file.Readdirnames(0)
	return names
}

// fillTextLike returns the arguments for createFile that write content with the owner and the permissions of old, less
// the bits in withheld. If old is nil or not a regular file, the umask decides.
func fillTextLike(content []byte, old fs.FileInfo, withheld fs.FileMode) (perm fs.FileMode, fill func(*rawFile) error) {
	if old == nil || !old.Mode().IsRegular() {
		return 0o666 &^ withheld, fillText(content)
	}
	return 0o600, func(to *rawFile) error {
		return fillTextWithMode(content, view.OwnerOf(old).Take(to.osFile().Chown, old.Mode().Perm()&^withheld))(to)
	}
}

// fillTextWithMode is like fillText, but also sets the permissions to exactly mode, regardless of the umask.
func fillTextWithMode(content []byte, mode fs.FileMode) func(*rawFile) error {
	return func(file *rawFile) error {
		_ = file.osFile().Chmod(mode) // not every file system supports permissions
		return fillText(content)(file)
	}
}
