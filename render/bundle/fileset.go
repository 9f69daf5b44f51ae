package bundle

import (
	"io/fs"

	"tailor/internal/view"
)

// FileSet is a set of files. It finds a file under any of its names, also through links.
type FileSet map[fileStamp][]fs.FileInfo

// fileStamp identifies a file. For a file on disk it includes the size and the modification time.
type fileStamp struct {
	size, time int64
	id         view.ID
}

// fileKey returns a key that is the same under every name of a file: its identity and, if it is on disk, its size and
// modification time.
func fileKey(info fs.FileInfo) fileStamp {
	if info.Sys() == nil { // not on disk: it cannot change, and Size would fetch it from a revision
		return fileStamp{id: view.IDOf(info)}
	}
	return fileStamp{info.Size(), info.ModTime().UnixNano(), view.IDOf(info)}
}

// Add adds a file.
func (s FileSet) Add(info fs.FileInfo) { s[fileKey(info)] = []fs.FileInfo{info} }

// Has reports whether a file is in the set.
func (s FileSet) Has(info fs.FileInfo) bool { return s[fileKey(info)] != nil }
