// Package view gives access to one state of the files: the disk, a revision, or either with pending changes.
//
// All that a render reads comes through a [View]. Every view has the paths of the disk, so one workspace can be opened
// in two views and compared:
//
//	after := view.Overlay(view.Disk{}, map[string]*view.File{"/ws/image.yaml": {Data: text}})
//	root, err := view.OpenRoot(after, "/ws")
//	text, err := fs.ReadFile(root, "image.yaml")
//
// Package revision has the view of a git revision.
package view

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"
)

// View is one state of the files. It need not follow symbolic links: each name is absolute and clean, and its
// directory has no link in it. Several goroutines may use a View at once.
type View interface {
	// Lstat describes a file, a directory or a link.
	Lstat(name string) (fs.FileInfo, error)
	// ReadLink returns the target of a link.
	ReadLink(name string) (string, error)
	// ReadDir lists a directory, sorted by name.
	ReadDir(name string) ([]fs.DirEntry, error)
	// Open opens a file for reading.
	Open(name string) (fs.File, error)
}

// Disk is the view of the real file system.
type Disk struct{}

// readFlags opens a file for reading, without blocking on a named pipe.
const readFlags = os.O_RDONLY | syscall.O_NONBLOCK

// Lstat implements [View].
func (Disk) Lstat(name string) (fs.FileInfo, error) { return os.Lstat(name) }

// ReadLink implements [View].
func (Disk) ReadLink(name string) (string, error) { return os.Readlink(name) }

// ReadDir implements [View].
func (Disk) ReadDir(name string) ([]fs.DirEntry, error) { return os.ReadDir(name) }

// Open implements [View].
func (Disk) Open(name string) (fs.File, error) {
	return os.OpenFile(name, readFlags, 0) //nolint:forbidigo // it only reads
}

// Stat is like [os.Stat] in the view v: it follows all links. A relative name starts at the current directory.
func Stat(v View, name string) (fs.FileInfo, error) {
	if !filepath.IsAbs(name) {
		name, _ = filepath.Abs(name) // without a current directory nothing is found
	}
	target, err := resolveLinks(v, "", name)
	if err != nil {
		return nil, err
	}
	return v.Lstat(target)
}

// WithoutLinks returns the absolute path of name in v, with symbolic links resolved. The last elements of the path need
// not exist.
func WithoutLinks(v View, name string) string {
	abs, err := filepath.Abs(name)
	if err != nil {
		return name
	}
	target, err := resolveLinks(v, "", abs)
	if err != nil {
		return filepath.Join(WithoutLinks(v, filepath.Dir(abs)), filepath.Base(abs))
	}
	return target
}

// errEscapes has the same text as the error of an os.Root, which package os does not export.
var errEscapes = errors.New("path escapes from parent")

// Escapes reports whether a [Root] or an os.Root refused a path that leaves it.
func Escapes(err error) bool { return err != nil && strings.Contains(err.Error(), errEscapes.Error()) }

// resolveLinks returns the absolute path that name refers to in v, with all links resolved. If root is not "", name is
// relative to root and must not escape it, by the rules of an os.Root.
func resolveLinks(v View, root, name string) (string, error) {
	resolved := root
	linksLeft := 8 // as many as an os.Root follows
	if root == "" {
		resolved = "/"
		linksLeft = 40 // as many as Linux follows
	}
	for rest := name; rest != ""; {
		step, after, isDir := strings.Cut(rest, "/")
		if root != "" && (step == "" || step == ".." && resolved == root) {
			return "", errEscapes
		}
		rest = strings.TrimLeft(after, "/")
		if step == "" {
			resolved = "/"
			continue
		}
		next := path.Join(resolved, step)
		info, err := v.Lstat(next)
		switch {
		case err != nil:
			return "", err
		case info.Mode()&fs.ModeSymlink == 0:
			resolved = next
			if isDir && !info.IsDir() {
				return "", syscall.ENOTDIR
			}
			continue
		case linksLeft == 0:
			return "", syscall.ELOOP
		}
		target, err := v.ReadLink(next)
		if err != nil {
			return "", err
		}
		if isDir {
			target += "/" + rest
		}
		rest = target
		linksLeft--
	}
	return resolved, nil
}
