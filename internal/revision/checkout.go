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

// Checkout is the [view.View] of a revision as `git checkout` would give it in place of a working tree: the files that
// git ignores are still there.
type Checkout struct {
	tree *Tree
	mu   sync.Mutex // guards work
	work *WorkTree
	omit func(name string) bool
}

// In returns the checkout of the revision in a working tree, without the ignored files that omit accepts. If work is
// nil, there are none.
func (t *Tree) In(work *WorkTree, omit func(name string) bool) *Checkout {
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
	if c.work == nil || err != nil && !c.stays(name) {
		return entries, err
	}
	onDisk, _ := view.Disk{}.ReadDir(name) // it may be gone
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range onDisk {
		if file := filepath.Join(name, e.Name()); c.lacks(file) && !c.omit(file) && c.work.Ignores(file) {
			entries = append(entries, e)
		}
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// Keeps is [WorkTree.Keeps] for the checkout.
func (c *Checkout) Keeps(name string, mode fs.FileMode) (fs.FileMode, bool) {
	lacksName := func(name string) bool {
		return c.lacks(filepath.Join(view.WithoutLinks(c, filepath.Dir(name)), filepath.Base(name)))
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
	return mode, c.tree.Covers(target) && !c.lacks(target)
}

func (c *Checkout) viewOf(name string) view.View {
	if c.stays(name) {
		return view.Disk{}
	}
	return c.tree
}

// stays reports whether a file is there only because git ignores it, or a file in it.
func (c *Checkout) stays(name string) bool {
	if c.work == nil || !c.lacks(name) || c.omit(name) {
		return false
	}
	if _, err := (view.Disk{}).Lstat(name); err != nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.work.Ignores(name) || c.work.ignoresIn(name)
}

func (c *Checkout) lacks(name string) bool {
	_, err := c.tree.Lstat(name)
	return errors.Is(err, fs.ErrNotExist)
}
