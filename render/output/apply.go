package output

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"tailor/internal/layout"
	"tailor/internal/work"
	"tailor/render/bundle"
)

// Apply makes the changes. Compare must have found no error, and the directory must be locked (see [Lock]). Apply stops
// at the first file that fails, and when ctx is done. Every file is then whole, old or new. progress is called after
// each file; it may be nil. The error is that of ctx or a *diag.Diagnostic.
//
// Before the first change, Apply writes a manifest with the old and the new hash of each file. So the next run
// recognizes all files, even if this one is killed.
func (c *Changes) Apply(ctx context.Context, progress func(done, total int)) error {
	if c.Idle() {
		return nil
	}
	err := os.MkdirAll(c.want.Dir, 0o777)
	if err == nil {
		c.root, err = os.OpenRoot(c.want.Dir)
	}
	if err != nil {
		return writeFault(c.want.Dir, ".", err)
	}
	defer c.root.Close()
	needed := map[string]bool{".": true} // directories
	for _, ch := range c.next {
		addDirs(needed, ch.Path)
		if ch.config == nil && ch.entry().Kind == bundle.KindDirectory {
			needed[ch.Path] = true
		}
	}
	c.removeTemps(maps.Clone(needed))
	if c.upToDate {
		return nil
	}
	if c.needed {
		if err := c.rescueEdits(); err != nil {
			return err
		}
		if err := c.writeManifest(ctx, true); err != nil {
			return err
		}
	}
	c.progress, c.predecessors = progress, c.findPredecessors()
	c.remove(ctx, needed)
	c.write(ctx)
	if c.err != nil {
		return c.err
	}
	return c.writeManifest(context.WithoutCancel(ctx), false)
}

// removeTemps removes the temporary files of killed runs. Below the top directory there are some only if the manifest
// was pending.
func (c *Changes) removeTemps(dirs map[string]bool) {
	for _, e := range c.past.Files {
		addDirs(dirs, e.Path)
	}
	for _, name := range c.alreadyGone {
		addDirs(dirs, name)
	}
	dirs[layout.Record], dirs[rescueDir] = true, true
	for dir := range dirs {
		if dir == "." || c.past.Pending || strings.HasPrefix(dir, bundle.Reserved) && c.committed {
			for _, name := range temps(c.root, dir) {
				_ = c.root.RemoveAll(name)
			}
		}
	}
}

// change makes one change, unless an earlier one failed or ctx is done. It may be called concurrently.
func (c *Changes) change(ctx context.Context, ch *Change, how func() error) {
	c.mu.Lock()
	c.err = cmp.Or(c.err, ctx.Err())
	failed := c.err != nil
	c.mu.Unlock()
	if failed {
		return
	}
	err := how()
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		c.err = cmp.Or[error](c.err, writeFault(c.want.Dir, ch.Path, err))
		return
	}
	ch.Done = true
	c.done++
	if c.progress != nil {
		c.progress(c.done, len(c.Files))
	}
}

// remove removes stale files and directories that become empty. It runs before write, because a new file can have the
// path of such a directory.
func (c *Changes) remove(ctx context.Context, needed map[string]bool) {
	for _, name := range c.alreadyGone {
		removeDirs(c.root, name, needed)
	}
	for _, ch := range c.Files {
		if ch.Status == Stale {
			c.change(ctx, ch, func() error {
				err := c.isAsSeen(ch)
				if err == nil {
					err = c.root.Remove(ch.Path)
				}
				if err != nil && !errors.Is(err, fs.ErrNotExist) {
					return err
				}
				removeDirs(c.root, ch.Path, needed)
				return nil
			})
		}
	}
}

// isAsSeen returns an error if a file is not the one that Compare saw.
func (c *Changes) isAsSeen(ch *Change) error {
	seen := bundle.FileSet{}
	seen.Add(ch.info)
	info, err := c.root.Lstat(ch.Path)
	if err == nil && !seen.Has(info) {
		err = errMeanwhile
	}
	return err
}

// write writes the new and the changed files. A new directory at the top gets its name when it is complete: renaming
// each of its files takes as long as writing them.
func (c *Changes) write(ctx context.Context) {
	var files []*Change
	made := map[string]bool{".": true}
	c.unnamed = map[string]string{}
	for _, ch := range c.Files {
		if ch.stale != nil || ch.Status == Unchanged {
			continue
		}
		files = append(files, ch)
		dir := path.Dir(ch.Path)
		if ch.kind() == bundle.KindDirectory {
			dir = ch.Path
		}
		if !made[dir] && c.err == nil {
			made[dir] = true
			if err := c.makeDir(dir); err != nil {
				c.err = writeFault(c.want.Dir, ch.Path, err)
			}
		}
	}
	dirs := make([]directory, runtime.GOMAXPROCS(0))
	work.Parallel(len(files), len(dirs), func(worker, i int) {
		c.change(ctx, files[i], func() error { return c.place(files[i], &dirs[worker]) })
	})
	for _, dir := range dirs {
		_ = dir.Close() // nothing was written to the directory itself
	}
	c.nameDirs()
}

// nameDirs gives the new directories their names, or removes them after an error.
func (c *Changes) nameDirs() {
	for _, name := range slices.Sorted(maps.Keys(c.unnamed)) {
		temp := c.unnamed[name]
		if c.err == nil && temp != "" {
			if err := c.root.Rename(temp, name); errors.Is(err, fs.ErrExist) || errors.Is(err, syscall.ENOTDIR) {
				c.err = writeFault(c.want.Dir, name, errMeanwhile)
			} else if err != nil {
				c.err = writeFault(c.want.Dir, name, err)
			}
		}
		if c.err != nil && temp != "" {
			_ = c.root.RemoveAll(temp)
		}
	}
}

// makeDir creates a directory, under a temporary name if nothing at the top has its name.
func (c *Changes) makeDir(dir string) error {
	top, _, _ := strings.Cut(dir, "/")
	if _, known := c.unnamed[top]; !known {
		c.unnamed[top] = ""
		if _, err := c.root.Lstat(top); errors.Is(err, fs.ErrNotExist) {
			c.unnamed[top] = tempPrefix + rand.Text()
		}
	}
	return c.root.MkdirAll(c.current(dir), 0o777)
}

// current returns the path of a directory while files are written.
func (c *Changes) current(dir string) string {
	top, _, _ := strings.Cut(dir, "/")
	return cmp.Or(c.unnamed[top], top) + dir[len(top):]
}
