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
// at the first file that fails, and when ctx is done. Every file then has its complete old or new content. progress is
// called after each file; it may be nil. The error is that of ctx or a *diag.Diagnostic.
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
	neededDirs := map[string]bool{".": true} // directories
	for _, ch := range c.nextFiles {
		addParentDirs(neededDirs, ch.Path)
		if ch.config == nil && ch.entry().Kind == bundle.KindDirectory {
			neededDirs[ch.Path] = true
		}
	}
	c.removeTemps(maps.Clone(neededDirs))
	if c.upToDate {
		return nil
	}
	if c.changesFiles {
		if err := c.backUpEdits(); err != nil {
			return err
		}
		if err := c.writeManifest(ctx, true); err != nil {
			return err
		}
	}
	c.predecessors = c.findPredecessors()
	c.progress = progress
	c.removeStale(ctx, neededDirs)
	c.writeFiles(ctx)
	if c.err != nil {
		return c.err
	}
	return c.writeManifest(context.WithoutCancel(ctx), false)
}

// removeTemps deletes the temporary files that killed runs left in dirs and in the directories of the previous
// manifest, which it adds to dirs. It searches subdirectories only if that manifest was pending, except for tailor's
// own directories in an export.
func (c *Changes) removeTemps(dirs map[string]bool) {
	for _, e := range c.prev.Files {
		addParentDirs(dirs, e.Path)
	}
	for _, name := range c.alreadyGone {
		addParentDirs(dirs, name)
	}
	dirs[layout.RecordDir] = true
	dirs[backupDir] = true
	for dir := range dirs {
		if dir == "." || c.prev.Pending || strings.HasPrefix(dir, bundle.Reserved) && c.committed {
			for _, name := range tempFilesIn(c.root, dir) {
				_ = c.root.RemoveAll(name)
			}
		}
	}
}

// applyOne calls apply to write or delete the file of ch, and records its error or reports progress. It does nothing
// after an earlier failure or when ctx is done. It may be called concurrently.
func (c *Changes) applyOne(ctx context.Context, ch *Change, apply func() error) {
	c.mu.Lock()
	c.err = cmp.Or(c.err, ctx.Err())
	failed := c.err != nil
	c.mu.Unlock()
	if failed {
		return
	}
	err := apply()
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

// removeStale deletes stale files, and the directories that become empty unless they are in neededDirs. It runs before
// writeFiles, because a new file can have the path of such a directory.
func (c *Changes) removeStale(ctx context.Context, neededDirs map[string]bool) {
	for _, name := range c.alreadyGone {
		removeEmptyParents(c.root, name, neededDirs)
	}
	for _, ch := range c.Files {
		if ch.Status == Stale {
			c.applyOne(ctx, ch, func() error {
				err := c.checkUnmodified(ch)
				if err == nil {
					err = c.root.Remove(ch.Path)
				}
				if err != nil && !errors.Is(err, fs.ErrNotExist) {
					return err
				}
				removeEmptyParents(c.root, ch.Path, neededDirs)
				return nil
			})
		}
	}
}

// checkUnmodified returns errConcurrentChange if the file of ch is not the one that Compare inspected, or the error of
// Lstat.
func (c *Changes) checkUnmodified(ch *Change) error {
	seen := bundle.FileSet{}
	seen.Add(ch.oldInfo)
	info, err := c.root.Lstat(ch.Path)
	if err == nil && !seen.Has(info) {
		err = errConcurrentChange
	}
	return err
}

// writeFiles writes the new and the changed files in parallel. A new top-level directory is filled under a temporary
// name and renamed once, because renaming each of its files takes as long as writing them.
func (c *Changes) writeFiles(ctx context.Context) {
	var files []*Change
	made := map[string]bool{".": true}
	c.tempDirs = map[string]string{}
	for _, ch := range c.Files {
		if ch.prevEntry != nil || ch.Status == Unchanged {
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
	dirs := make([]workerDir, runtime.GOMAXPROCS(0))
	work.Parallel(len(files), len(dirs), func(worker, i int) {
		c.applyOne(ctx, files[i], func() error { return c.writeWanted(files[i], &dirs[worker]) })
	})
	for _, dir := range dirs {
		_ = dir.Close() // nothing was written to the directory itself
	}
	c.renameTempDirs()
}

// renameTempDirs gives the new top-level directories their final names, or deletes them after an error.
func (c *Changes) renameTempDirs() {
	for _, name := range slices.Sorted(maps.Keys(c.tempDirs)) {
		temp := c.tempDirs[name]
		if c.err == nil && temp != "" {
			if err := c.root.Rename(temp, name); errors.Is(err, fs.ErrExist) || errors.Is(err, syscall.ENOTDIR) {
				c.err = writeFault(c.want.Dir, name, errConcurrentChange)
			} else if err != nil {
				c.err = writeFault(c.want.Dir, name, err)
			}
		}
		if c.err != nil && temp != "" {
			_ = c.root.RemoveAll(temp)
		}
	}
}

// makeDir creates dir and its parents. If its top-level directory does not exist yet, that one gets a temporary name,
// which is recorded in tempDirs.
func (c *Changes) makeDir(dir string) error {
	top, _, _ := strings.Cut(dir, "/")
	if _, known := c.tempDirs[top]; !known {
		c.tempDirs[top] = ""
		if _, err := c.root.Lstat(top); errors.Is(err, fs.ErrNotExist) {
			c.tempDirs[top] = tempPrefix + rand.Text()
		}
	}
	return c.root.MkdirAll(c.stagingPath(dir), 0o777)
}

// stagingPath returns the path of dir while files are written, when its top-level directory may have a temporary name.
func (c *Changes) stagingPath(dir string) string {
	top, _, _ := strings.Cut(dir, "/")
	return cmp.Or(c.tempDirs[top], top) + dir[len(top):]
}
