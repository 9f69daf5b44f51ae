package view

import (
	"cmp"
	"io"
	"io/fs"
	"path"
	"syscall"
	"time"
)

// Info is the [fs.FileInfo] of a file that is not on disk, such as one in an overlay or a revision.
type Info struct {
	Path string
	// Bits is the file mode, including the type.
	Bits fs.FileMode
	// Length returns the size, for which a view may have to fetch the file. It is nil for a directory.
	Length func() int64
}

// Name implements [fs.FileInfo].
func (i Info) Name() string { return path.Base(i.Path) }

// Size implements [fs.FileInfo].
func (i Info) Size() int64 {
	if i.Length == nil {
		return 0
	}
	return i.Length()
}

// Mode implements [fs.FileInfo].
func (i Info) Mode() fs.FileMode { return i.Bits }

// ModTime implements [fs.FileInfo].
func (Info) ModTime() time.Time { return time.Time{} }

// IsDir implements [fs.FileInfo].
func (i Info) IsDir() bool { return i.Bits.IsDir() }

// Sys implements [fs.FileInfo].
func (Info) Sys() any { return nil }

// Open returns an [fs.File] that reads from content and whose Stat returns i.
func (i Info) Open(content io.Reader) fs.File { return openFile{io.NopCloser(content), i} }

// openFile is the [fs.File] that [Info.Open] returns.
type openFile struct {
	io.ReadCloser

	info Info
}

func (f openFile) Stat() (fs.FileInfo, error) { return f.info, nil }

// ID identifies a file in a view, whichever path leads to it: by device and inode on disk, and by path otherwise.
type ID struct {
	device, inode uint64
	path          string
}

// IDOf returns the ID of a file.
func IDOf(info fs.FileInfo) ID {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return ID{device: uint64(stat.Dev), inode: stat.Ino} //nolint:unconvert // it has 32 bits on macOS
	}
	virtual, _ := info.(Info)
	return ID{path: cmp.Or(virtual.Path, info.Name())}
}
