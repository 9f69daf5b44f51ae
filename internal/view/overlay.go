package view

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"syscall"
)

// File is a file of an [Overlay].
type File struct {
	Data []byte
	// Mode is the file mode. If it is 0, the file inherits the mode of the regular file that it replaces, or gets
	// 0o644.
	Mode fs.FileMode
}

// Overlay returns a view of base in which the given files are added or replaced, or deleted if their value is nil.
// Missing parent directories are created, and a directory is removed with its last file. The keys of files are absolute
// paths, and may lead through links to directories.
func Overlay(base View, files map[string]*File) View {
	if len(files) == 0 {
		return base
	}
	o := &overlay{base, map[string]*File{}, map[string]map[string]bool{}}
	linked := map[string]bool{} // directories that are kept even if empty, because a path reaches them through a link
	for name, file := range files {
		for dir := path.Dir(name); dir != path.Dir(dir); dir = path.Dir(dir) {
			if _, err := base.ReadLink(path.Join(WithoutLinks(base, path.Dir(dir)), path.Base(dir))); err == nil {
				linked[WithoutLinks(base, dir)] = true
			}
		}
		name = path.Join(WithoutLinks(base, path.Dir(name)), path.Base(name))
		o.files[name] = file
		for ; name != path.Dir(name); name = path.Dir(name) {
			dir := path.Dir(name)
			if o.dirs[dir] == nil {
				o.dirs[dir] = map[string]bool{}
			}
			o.dirs[dir][path.Base(name)] = true
		}
	}
	// Deeper directories come first, so that each one is listed once.
	for _, dir := range slices.Backward(slices.Sorted(maps.Keys(o.dirs))) {
		if linked[dir] || len(o.overlayEntries(dir)) > 0 {
			continue
		}
		if entries, err := o.ReadDir(dir); err == nil && len(entries) == 0 {
			o.files[dir] = nil
		}
	}
	return o
}

// overlay is the [View] that [Overlay] returns.
type overlay struct {
	base  View
	files map[string]*File           // by path with links resolved; nil if deleted
	dirs  map[string]map[string]bool // each ancestor of files, with its entries that lead to one
}

func (o *overlay) Lstat(name string) (fs.FileInfo, error) {
	info, err := o.base.Lstat(name)
	switch file, changed := o.files[name]; {
	case !changed && o.dirs[name] != nil && errors.Is(err, fs.ErrNotExist):
		return Info{Path: name, Bits: fs.ModeDir | 0o755}, nil
	case !changed:
		return info, err
	case file == nil:
		return nil, syscall.ENOENT
	default:
		return o.info(name, file), nil
	}
}

// info describes file, which the overlay has at name.
func (o *overlay) info(name string, file *File) Info {
	mode := file.Mode
	if old, err := o.base.Lstat(name); mode == 0 && err == nil && old.Mode().IsRegular() {
		mode = old.Mode()
	}
	return Info{name, cmp.Or(mode, 0o644), func() int64 { return int64(len(file.Data)) }}
}

func (o *overlay) ReadLink(name string) (string, error) {
	if _, changed := o.files[name]; changed || o.dirs[name] != nil {
		_, err := o.Lstat(name)
		return "", cmp.Or[error](err, syscall.EINVAL)
	}
	return o.base.ReadLink(name)
}

func (o *overlay) Open(name string) (fs.File, error) {
	switch file, changed := o.files[name]; {
	case !changed && o.dirs[name] != nil:
		return nil, syscall.EISDIR
	case !changed:
		return o.base.Open(name)
	case file == nil:
		return nil, syscall.ENOENT
	default:
		return o.info(name, file).Open(bytes.NewReader(file.Data)), nil
	}
}

func (o *overlay) ReadDir(name string) ([]fs.DirEntry, error) {
	if o.files[name] != nil {
		return nil, syscall.ENOTDIR
	}
	entries, err := o.base.ReadDir(name)
	if o.dirs[name] == nil || err != nil && !errors.Is(err, fs.ErrNotExist) {
		return entries, err
	}
	entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return o.dirs[name][e.Name()] })
	entries = append(entries, o.overlayEntries(name)...)
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// overlayEntries returns the entries of a directory that are, or lead to, files of the overlay, without deleted ones.
func (o *overlay) overlayEntries(dir string) (entries []fs.DirEntry) {
	for base := range o.dirs[dir] {
		if info, err := o.Lstat(path.Join(dir, base)); err == nil {
			entries = append(entries, fs.FileInfoToDirEntry(info))
		}
	}
	return entries
}
