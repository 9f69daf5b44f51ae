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

// Disk is the view of the files as they are.
type Disk struct{}

// readOnly keeps an open from waiting at a named pipe.
const readOnly = os.O_RDONLY | syscall.O_NONBLOCK

// Lstat implements [View].
func (Disk) Lstat(name string) (fs.FileInfo, error) { return os.Lstat(name) }

// ReadLink implements [View].
func (Disk) ReadLink(name string) (string, error) { return os.Readlink(name) }

// ReadDir implements [View].
func (Disk) ReadDir(name string) ([]fs.DirEntry, error) { return os.ReadDir(name) }

// Open implements [View].
func (Disk) Open(name string) (fs.File, error) {
	return os.OpenFile(name, readOnly, 0) //nolint:forbidigo // it only reads
}

// Stat describes what a path of the operating system leads to, through any link.
func Stat(v View, name string) (fs.FileInfo, error) {
	if !filepath.IsAbs(name) {
		name, _ = filepath.Abs(name) // without a current directory nothing is found
	}
	target, err := follow(v, "", name)
	if err != nil {
		return nil, err
	}
	return v.Lstat(target)
}

// WithoutLinks returns the absolute path of a file without symbolic links. The end of the path need not exist.
func WithoutLinks(v View, name string) string {
	abs, err := filepath.Abs(name)
	if err != nil {
		return name
	}
	target, err := follow(v, "", abs)
	if err != nil {
		return filepath.Join(WithoutLinks(v, filepath.Dir(abs)), filepath.Base(abs))
	}
	return target
}

// errEscapes has the words of the error of an os.Root, which package os does not export.
var errEscapes = errors.New("path escapes from parent")

// Escapes reports whether a [Root] or an os.Root refused a path that leaves it.
func Escapes(err error) bool { return err != nil && strings.Contains(err.Error(), errEscapes.Error()) }

// follow returns the absolute path without links that a name leads to. If top is not "", the name starts at that
// directory and must stay in it, by the rules of an os.Root.
func follow(v View, top, name string) (string, error) {
	at, links := top, 8 // as many as an os.Root follows
	if top == "" {
		at, links = "/", 40 // as many as Linux follows
	}
	for rest := name; rest != ""; {
		step, after, isDir := strings.Cut(rest, "/")
		if top != "" && (step == "" || step == ".." && at == top) {
			return "", errEscapes
		}
		if rest = strings.TrimLeft(after, "/"); step == "" {
			at = "/"
			continue
		}
		next := path.Join(at, step)
		info, err := v.Lstat(next)
		switch {
		case err != nil:
			return "", err
		case info.Mode()&fs.ModeSymlink == 0:
			if at = next; isDir && !info.IsDir() {
				return "", syscall.ENOTDIR
			}
			continue
		case links == 0:
			return "", syscall.ELOOP
		}
		target, err := v.ReadLink(next)
		if err != nil {
			return "", err
		}
		if isDir {
			target += "/" + rest
		}
		rest, links = target, links-1
	}
	return at, nil
}
