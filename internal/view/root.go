package view

import (
	"io"
	"io/fs"
	"os"
	"path"
)

// Root is a directory of a view. Like an os.Root, it follows links that stay inside the directory, and rejects paths
// that escape it; see [Escapes].
type Root interface {
	fs.StatFS
	fs.ReadDirFS
	fs.ReadLinkFS
	io.Closer
}

// OpenRoot opens a directory of a view.
func OpenRoot(v View, dir string) (Root, error) {
	if _, isDisk := v.(Disk); isDisk {
		root, err := os.OpenRoot(dir)
		return diskRoot{root}, err
	}
	_, err := Stat(v, dir)
	return viewRoot{v, WithoutLinks(v, dir)}, err
}

// diskRoot is a [Root] on disk. The operating system resolves links, so nobody can swap one in between a check and its
// use.
type diskRoot struct{ *os.Root }

// Open opens name for reading, without blocking on a named pipe.
func (r diskRoot) Open(name string) (fs.File, error) { return r.OpenFile(name, readFlags, 0) }

func (r diskRoot) ReadLink(name string) (string, error) { return r.Readlink(name) }

// ReadDir lists the directory by its path once the root has accepted it. An os.Root would stat each entry, and a
// directory may have thousands of exported configs.
func (r diskRoot) ReadDir(name string) ([]fs.DirEntry, error) {
	if _, err := r.Stat(name); err != nil {
		return nil, err
	}
	return os.ReadDir(r.Name() + "/" + name)
}

// viewRoot is a [Root] in any view other than [Disk]. It resolves links itself.
type viewRoot struct {
	view View
	dir  string
}

func (r viewRoot) Open(name string) (fs.File, error) { return withResolvedPath(r, name, r.view.Open) }
func (r viewRoot) Stat(name string) (fs.FileInfo, error) {
	return withResolvedPath(r, name, r.view.Lstat)
}
func (r viewRoot) ReadDir(name string) ([]fs.DirEntry, error) {
	return withResolvedPath(r, name, r.view.ReadDir)
}
func (r viewRoot) Lstat(name string) (fs.FileInfo, error) {
	return withResolvedDir(r, name, r.view.Lstat)
}
func (r viewRoot) ReadLink(name string) (string, error) {
	return withResolvedDir(r, name, r.view.ReadLink)
}
func (r viewRoot) Close() error { return nil }

// withResolvedPath resolves all links in name, which is relative to r, and calls do with the absolute path.
func withResolvedPath[T any](r viewRoot, name string, do func(string) (T, error)) (none T, _ error) {
	target, err := resolveLinks(r.view, r.dir, name)
	if err != nil {
		return none, err
	}
	return do(target)
}

// withResolvedDir is like withResolvedPath, but does not follow a link in the last element of name.
func withResolvedDir[T any](r viewRoot, name string, do func(string) (T, error)) (T, error) {
	dir, base := path.Split(name)
	if base == ".." {
		return withResolvedPath(r, name, do)
	}
	return withResolvedPath(r, dir, func(dir string) (T, error) { return do(path.Join(dir, base)) })
}
