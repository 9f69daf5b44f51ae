package revision

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/view"
)

// Checkout is the [view.View] of a revision as `git checkout` would leave it in the working tree: the files of the
// revision, plus the files on disk that git ignores.
type Checkout struct {
	tree *Tree
	mu   sync.Mutex // guards work
	work *WorkTree
	omit func(name string) bool // selects ignored files that are left out
}

// AsCheckout returns the view of t plus the files that git ignores in work, except those for which omit returns true.
// If work is nil, no files are added.
func (t *Tree) AsCheckout(work *WorkTree, omit func(name string) bool) *Checkout {
	return &Checkout{tree: t, work: work, omit: omit}
}

// Lstat implements [view.View].
func (c *Checkout) Lstat(name string) (fs.FileInfo, error) { return c.viewOf(name).Lstat(name) }

// ReadLink implements [view.View].
func (c *Checkout) ReadLink(name string) (string, error) { return c.viewOf(name).ReadLink(name) }

// Open implements [view.View].
func (c *Checkout) Open(name string) (fs.File, error) { return c.viewOf(name).Open(name) }

// ReadDir implements [view.View]. It leaves out a new directory in which git ignores only some files, such as a
// `by-*` of a new axis with the backup of an editor.
func (c *Checkout) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := c.tree.ReadDir(name)
	if c.work == nil || err != nil && !c.comesFromDisk(name) {
		return entries, err
	}
	onDisk, _ := view.Disk{}.ReadDir(name) // it may be gone
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range onDisk {
		if file := filepath.Join(name, e.Name()); c.revisionLacks(file) && !c.omit(file) && c.work.Ignores(file) {
			entries = append(entries, e)
		}
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// Keeps is the counterpart of [WorkTree.Keeps] for the checkout. It returns mode unchanged, and false unless the
// revision itself has the file name and the links that lead to it.
func (c *Checkout) Keeps(name string, mode fs.FileMode) (fs.FileMode, bool) {
	lacksName := func(name string) bool {
		return c.revisionLacks(filepath.Join(view.WithoutLinks(c, filepath.Dir(name)), filepath.Base(name)))
	}
	if mode&fs.ModeSymlink != 0 {
		return mode, !lacksName(name)
	}
	target := view.WithoutLinks(c, name)
	for link := name; target != name && link != filepath.Dir(link); link = filepath.Dir(link) {
		if lacksName(link) {
			return mode, false
		}
	}
	return mode, c.tree.Covers(target) && !c.revisionLacks(target)
}

// viewOf returns the view that serves name: the disk for an ignored file, and otherwise the revision.
func (c *Checkout) viewOf(name string) view.View {
	if c.comesFromDisk(name) {
		return view.Disk{}
	}
	return c.tree
}

// comesFromDisk reports whether name is missing from the revision but part of the checkout, because it exists on disk
// and git ignores it or a file below it.
func (c *Checkout) comesFromDisk(name string) bool {
	if c.work == nil || !c.revisionLacks(name) || c.omit(name) {
		return false
	}
	if _, err := (view.Disk{}).Lstat(name); err != nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.work.Ignores(name) || c.work.ignoresFileBelow(name)
}

// revisionLacks reports whether name does not exist in the revision itself, regardless of the files on disk.
func (c *Checkout) revisionLacks(name string) bool {
	_, err := c.tree.Lstat(name)
	return errors.Is(err, fs.ErrNotExist)
}
