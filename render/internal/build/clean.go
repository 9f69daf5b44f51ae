package build

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/dirlock"
	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/calls"
	"tailor/render/internal/inputs"
)

// CleanOptions say what [Clean] deletes. [tailor/render/engine.CleanOptions] describes the first fields.
type CleanOptions struct {
	Images, Logs string
	Old, DryRun  bool
	// Program and Container are the command and the container image for files that belong to root.
	Program, Container string
	// Configs is the output directory of the workspace.
	Configs string
	// Targets and Faulty are the results of [TargetsOf]. HasSet says that the workspace has values from `--set`.
	Targets map[string]*Target
	Faulty  []string
	HasSet  bool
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

	dir        records.Dir          // Images
	workspace  string               // see [calls.WorkspacePath]
	survey     func() inputs.Survey // renders all cells on its first call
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
	dir := records.Dir(images)
	if !exists(dir.CleanLock()) && len(dir.Cells()) == 0 {
		return func() {}
	}
	return dirlock.Hold(ctx, dir.CleanLock(), false, waiting)
}

// Clean deletes what builds have recorded as their own, and reports what it cannot delete. The caller holds the lock of
// [LockForClean], unless this is a dry run.
func Clean(ctx context.Context, w *render.Workspace, o CleanOptions, report *diag.Report) []Deleted {
	c := &cleaner{
		CleanOptions: o, dir: records.Dir(o.Images), report: report, isGone: map[string]bool{}, isKept: map[string]bool{},
		workspace: calls.WorkspacePath(w), survey: sync.OnceValue(inputs.NewFinder(w, o.Configs, o.Images).Survey),
	}
	if err := unix.Access(o.Images, unix.W_OK); errors.Is(err, fs.ErrPermission) && !o.DryRun {
		report.Add(diag.Diagnostic{
			Code: render.CodeNotDeleted, Message: "you may not delete anything in `" + o.Images + "`",
			Help: "if `sudo tailor build` has created it, run this command with sudo too",
		})
		return nil
	}
	cells := c.readCells()
	images := c.choose(cells)
	if c.isByName() && len(images) == 0 {
		c.Notify("`--set` selects only the images that have its values in their names")
	}
	c.verify(ctx, images, cells)
	work.Begin(ctx, "deleting")
	for _, image := range images {
		c.deleteImage(ctx, image)
	}
	c.deleteCopies(ctx, images)
	for _, cell := range cells {
		if cell.isSelected {
			c.deleteRest(ctx, cell, images)
		}
	}
	if c.deletesAll() {
		c.deleteSharedFiles(ctx)
	}
	if ctx.Err() == nil {
		c.noteUnverified()
	}
	return c.deleted
}

// isByName reports whether only the images with the values of `--set` in their names are deleted.
func (c *cleaner) isByName() bool { return c.HasSet && !c.Old }

// deletesAll reports whether no image is meant to remain in the directory.
func (c *cleaner) deletesAll() bool {
	return c.IsSelected == nil && !c.Old && !c.HasSet && c.others == nil
}

// deleteImage deletes an image and its last good version, if builds have made them.
func (c *cleaner) deleteImage(ctx context.Context, image *recordedImage) {
	if c.isKept[image.name] {
		return
	}
	path := filepath.Join(c.Images, image.name)
	if image.isOwn || image.isLeftover {
		c.deleteSecondFile(ctx, image)
		if info, err := os.Lstat(path); err == nil && info.IsDir() && !c.DryRun {
			store(image.cell.LeftoverMark(image.name), "") // half of it would no longer match its record
		}
		c.delete(ctx, path)
	} else {
		c.unverified = append(c.unverified, path)
	}
	previous := records.Previous(path)
	if image.isPreviousOwn {
		c.delete(ctx, previous)
	} else {
		c.unverified = append(c.unverified, previous)
	}
}

// deleteRest deletes the replaced images of cell, and the records of those images that are gone. Unless the cell keeps
// a build, it also deletes its log and its scratch files.
func (c *cleaner) deleteRest(ctx context.Context, cell *recordedCell, images []*recordedImage) {
	images = slices.DeleteFunc(slices.Clone(images), func(image *recordedImage) bool { return image.cell != cell })
	keepsBuild := len(images) < len(cell.names) || c.Old && !cell.isRemoved || c.isByName() && len(images) == 0
	isEmpty := true
	for _, name := range cell.leftovers {
		if !slices.Contains(cell.names, name) && !c.isByName() {
			c.delete(ctx, filepath.Join(c.Images, name))
			images = append(images, &recordedImage{cell: cell, name: name})
		}
	}
	for _, image := range images {
		if c.needsRecord(image) {
			isEmpty = false
			continue
		}
		c.deleteState(ctx, cell.FilesOf(image.name)...)
		if !c.isKept[image.name] {
			c.deleteState(ctx, c.dir.CachedSums(image.name)...)
		}
	}
	if !keepsBuild && !cell.isShared {
		c.deleteCell(ctx, cell, isEmpty)
	}
}

// deleteCell deletes the logs and the scratch files of cell. isEmpty says that none of its images remains, so that its
// last records can follow.
func (c *cleaner) deleteCell(ctx context.Context, cell *recordedCell, isEmpty bool) {
	c.deleteLogs(ctx, cell.Slug)
	for _, dir := range cell.ScratchDirs() {
		isEmpty = c.delete(ctx, dir) && isEmpty
	}
	if isEmpty {
		c.deleteState(ctx, cell.LastRecordFile(), cell.Dir())
	}
}

// needsRecord reports whether a file remains under the name of image, and is not that of another cell.
func (c *cleaner) needsRecord(image *recordedImage) bool {
	if c.isKept[image.name] {
		return image.isOwn || image.isPreviousOwn
	}
	path := filepath.Join(c.Images, image.name)
	return c.remains(path) || c.remains(records.Previous(path))
}

// deleteLogs deletes the logs of slug and those of its clones.
func (c *cleaner) deleteLogs(ctx context.Context, slug string) {
	log := logFile(c.Images, c.Logs, slug)
	for _, name := range records.NamesIn(filepath.Dir(log)) {
		plain := records.WithoutCloneMark(name)
		if plain == filepath.Base(log) || plain == filepath.Base(debugLogBeside(log)) {
			c.delete(ctx, filepath.Join(filepath.Dir(log), name))
		}
	}
}

// remains reports whether path exists, or would after a dry run.
func (c *cleaner) remains(path string) bool { return exists(path) && !c.isGone[path] }

// deleteSharedFiles deletes the downloaded base images and the caches, which belong to no single cell.
func (c *cleaner) deleteSharedFiles(ctx context.Context) {
	// The images may be in a directory that has a .cache of the user.
	if exists(c.dir.CacheLock()) && c.delete(ctx, filepath.Join(c.dir.BaseCache(), ic.CacheContent)) {
		c.deleteState(ctx, c.dir.CacheLock())
		c.deleteIfEmpty(c.dir.BaseCache())
	}
	if !exists(c.dir.CleanLock()) {
		return
	}
	c.deleteState(ctx, c.dir.SharedCaches()...)
	c.deleteIfEmpty(c.dir.CellDirs())
	c.deleteIfEmpty(c.dir.Logs())
	c.deleteIfEmpty(c.dir.BuildDirs())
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
	if !c.deletesAll() || c.report.HasErrors() {
		return
	}
	unknown := slices.DeleteFunc(records.NamesIn(c.Images), func(name string) bool {
		path := filepath.Join(c.Images, name)
		return name[0] == '.' || !c.remains(path) || slices.Contains(c.unverified, path)
	})
	if len(unknown) > 0 {
		c.Notify("keeping what no build has recorded in `" + c.Images + "`: " + diag.ListAtMost(unknown, 3))
	}
}
