package build

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/dirlock"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/calls"
)

// CleanOptions say what [Clean] deletes. [tailor/render/engine.CleanOptions] describes the first fields.
type CleanOptions struct {
	Images, Logs string
	Old, DryRun  bool
	// Program and Container are the command and the container image for files that belong to root.
	Program, Container string
	// Workspace is the result of [calls.WorkspacePath]. Slugs are the cells that it has today, and Bases the absolute
	// paths of the base images that those name.
	Workspace    string
	Slugs, Bases map[string]bool
	// OldName returns the name of the image of a slug if that was built from a digest, or "" if it is unknown.
	OldName func(slug, digest string) string
	// IsSelected reports whether a recorded cell is meant. It is nil if all are.
	IsSelected func(slug string) bool
	// Notify gets the notes for the user, such as why an image is kept.
	Notify func(string)
}

// Deleted is an image, a log or a directory of scratch files that was deleted.
type Deleted struct {
	// Path is relative to the current directory.
	Path string
	// Size is the space that it took, in bytes.
	Size int64
}

// cleaner is the state of [Clean].
type cleaner struct {
	CleanOptions

	report     *diag.Report
	deleted    []Deleted
	isGone     map[string]bool // the paths that are deleted, or would be in a dry run
	isKept     map[string]bool // the names of the images that must remain, whichever cell has recorded them too
	others     []string        // the other workspaces that build into the directory
	unverified []string        // the paths that have the name of an image, but not its content
}

// LockForClean waits until no build is running in the directory images, and keeps new ones waiting until release is
// called. It calls waiting if it has to wait.
func LockForClean(ctx context.Context, images string, waiting func()) (release func()) {
	if !exists(cleanLock(images)) && len(RecordedSlugs(images)) == 0 {
		return func() {}
	}
	return dirlock.Hold(ctx, cleanLock(images), false, waiting)
}

// Clean deletes what builds have recorded as their own, and reports what it cannot delete. The caller holds the lock of
// [LockForClean], unless this is a dry run.
func Clean(ctx context.Context, o CleanOptions, report *diag.Report) []Deleted {
	c := &cleaner{CleanOptions: o, report: report, isGone: map[string]bool{}, isKept: map[string]bool{}}
	if err := unix.Access(o.Images, unix.W_OK); errors.Is(err, fs.ErrPermission) && !o.DryRun {
		report.Add(diag.Diagnostic{
			Code: render.CodeNotDeleted, Message: "you may not delete anything in `" + o.Images + "`",
			Help: "if `sudo tailor build` has created it, run this command with sudo too",
		})
		return nil
	}
	cells, images := c.choose()
	c.verify(ctx, images)
	work.Begin(ctx, "deleting")
	for _, image := range images {
		c.deleteImage(ctx, image)
	}
	for _, cell := range cells {
		c.deleteRest(ctx, cell, images)
	}
	if o.IsSelected == nil && !o.Old && c.others == nil {
		c.deleteSharedFiles(ctx)
	}
	if ctx.Err() == nil {
		c.noteUnverified()
	}
	return c.deleted
}

// deleteImage deletes an image and its last good version, if builds have made them.
func (c *cleaner) deleteImage(ctx context.Context, image *recordedImage) {
	if c.isKept[image.name] {
		return
	}
	path := filepath.Join(c.Images, image.name)
	if image.isOwn || slices.Contains(image.cell.leftovers, image.name) {
		if info, err := os.Lstat(path); err == nil && info.IsDir() && !c.DryRun {
			store(image.cell.file(image.name, layout.LeftoverSuffix), "") // half of it would no longer match its record
		}
		c.delete(ctx, path)
	} else {
		c.unverified = append(c.unverified, path)
	}
	previous := calls.PreviousImage(path)
	if image.isPreviousOwn {
		c.delete(ctx, previous)
	} else {
		c.unverified = append(c.unverified, previous)
	}
}

// deleteRest deletes the replaced images of cell, and the records of those images that are gone. Unless the cell keeps
// its last build, it also deletes its log and its scratch files.
func (c *cleaner) deleteRest(ctx context.Context, cell *recordedCell, images []*recordedImage) {
	isEmpty := true
	forget := func(name string) {
		path := filepath.Join(c.Images, name)
		if !c.isKept[name] && (c.remains(path) || c.remains(calls.PreviousImage(path))) {
			isEmpty = false
		} else {
			c.deleteRecords(ctx, cell, name)
		}
	}
	for _, name := range cell.leftovers {
		if !slices.Contains(cell.names, name) {
			c.delete(ctx, filepath.Join(c.Images, name))
			forget(name)
		}
	}
	for _, image := range images {
		if image.cell == cell {
			forget(image.name)
		}
	}
	if c.Old && c.Slugs[cell.slug] || cell.isShared {
		return
	}
	c.deleteLogs(ctx, cell.slug)
	if c.deleteBuildDirs(ctx, cell.slug) && isEmpty {
		c.deleteState(ctx, cell.lastRecord, cell.dir)
	}
}

// deleteLogs deletes the logs of slug and those of its clones.
func (c *cleaner) deleteLogs(ctx context.Context, slug string) {
	log := logFile(c.Images, c.Logs, slug)
	for _, name := range namesIn(filepath.Dir(log)) {
		plain := layout.WithoutCloneMark(name)
		if plain == filepath.Base(log) || plain == filepath.Base(debugLogBeside(log)) {
			c.delete(ctx, filepath.Join(filepath.Dir(log), name))
		}
	}
}

// deleteBuildDirs deletes the build directory of slug and what its killed builds have left. It reports whether all
// are gone.
func (c *cleaner) deleteBuildDirs(ctx context.Context, slug string) bool {
	dirs := filepath.Join(c.Images, layout.BuildDirs)
	areGone := true
	for _, name := range namesIn(dirs) {
		if name == slug || name == slug+layout.TempSuffix || strings.HasPrefix(name, slug+".killed.") {
			areGone = c.delete(ctx, filepath.Join(dirs, name)) && areGone
		}
	}
	return areGone
}

// remains reports whether path exists, or would after a dry run.
func (c *cleaner) remains(path string) bool { return exists(path) && !c.isGone[path] }

// deleteRecords deletes the records and the cached checksums for the image of cell that is called name.
func (c *cleaner) deleteRecords(ctx context.Context, cell *recordedCell, name string) {
	for _, suffix := range []string{
		layout.SumsSuffix, layout.PartsSuffix, layout.LeftoverSuffix, layout.RecordSuffix, layout.WorkspaceSuffix,
	} {
		c.deleteState(ctx, cell.file(name, suffix))
	}
	cache := filepath.Join(c.Images, layout.BuildRecords, layout.SumCache)
	for _, entry := range namesIn(cache) { // each is named after a path, with `%` for the slashes
		if !c.isKept[name] && slices.Contains(strings.Split(strings.TrimSuffix(entry, ".lock"), "%"), name) {
			c.deleteState(ctx, filepath.Join(cache, entry))
		}
	}
}

// deleteSharedFiles deletes the downloaded base images and the caches, which belong to no single cell.
func (c *cleaner) deleteSharedFiles(ctx context.Context) {
	records := filepath.Join(c.Images, layout.BuildRecords)
	cache := filepath.Join(c.Images, layout.BaseCache)
	// The images may be in a directory that has a .cache of the user.
	lock := filepath.Join(records, layout.CacheLock)
	if exists(lock) && c.delete(ctx, filepath.Join(cache, ic.CacheContent)) {
		c.deleteState(ctx, lock)
		c.deleteIfEmpty(cache)
	}
	if !exists(cleanLock(c.Images)) {
		return
	}
	for _, name := range namesIn(records) {
		if name == layout.SumCache || strings.HasPrefix(name, layout.FetchedPrefix) {
			c.deleteState(ctx, filepath.Join(records, name))
		}
	}
	c.deleteIfEmpty(filepath.Join(records, layout.CellRecords))
	c.deleteIfEmpty(filepath.Join(c.Images, layout.BuildLogs))
	c.deleteIfEmpty(filepath.Join(c.Images, layout.BuildDirs))
}

// noteUnverified says which files were kept although they have the names of images. After a clean of everything, it
// also names the files that no build has recorded.
func (c *cleaner) noteUnverified() {
	slices.Sort(c.unverified)
	for _, path := range slices.Compact(c.unverified) {
		if c.remains(path) {
			c.Notify("keeping `" + path + "`, because it is not what tailor has built")
		}
	}
	if c.IsSelected != nil || c.Old || c.others != nil || c.report.HasErrors() {
		return
	}
	unknown := slices.DeleteFunc(namesIn(c.Images), func(name string) bool {
		path := filepath.Join(c.Images, name)
		return name[0] == '.' || !c.remains(path) || slices.Contains(c.unverified, path)
	})
	if len(unknown) > 0 {
		c.Notify("keeping what no build has recorded in `" + c.Images + "`: " + diag.ListAtMost(unknown, 3))
	}
}
