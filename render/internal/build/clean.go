package build

import (
	"cmp"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/dirlock"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/work"
	"tailor/render/internal/commands"
)

// CleanOptions say what [Clean] deletes. [tailor/render/engine.CleanOptions] describes the first fields.
type CleanOptions struct {
	Images, Logs string
	Old, DryRun  bool
	// Program and Container are the command and the container image for files that belong to root.
	Program, Container string
	// Root is the root of the workspace. ImageFiles has the name of the image for each slug that it has today.
	Root       string
	ImageFiles map[string]string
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
	isShared   bool            // another workspace builds into the directory too
	unverified []string        // the paths that have the name of an image, but not its content
}

// recordedImage is one name of the image of a cell.
type recordedImage struct {
	cell *recordedCell
	name string
	// isOwn and isPreviousOwn say whether the image and its last good version still are what a build has made.
	isOwn, isPreviousOwn bool
}

// Clean deletes what builds have recorded as their own, and reports what it cannot delete. It first waits until no
// build is running.
func Clean(ctx context.Context, o CleanOptions, report *diag.Report) []Deleted {
	c := &cleaner{CleanOptions: o, report: report, isGone: map[string]bool{}, isKept: map[string]bool{}}
	if lock := cleanLock(o.Images); !o.DryRun && len(RecordedSlugs(o.Images)) > 0 {
		defer dirlock.Hold(ctx, lock, false, func() {
			work.Begin(ctx, "waiting")
			o.Notify("waiting for the builds in `" + o.Images + "`")
		})()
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
	if o.IsSelected == nil && !o.Old && !c.isShared {
		c.deleteSharedFiles(ctx)
	}
	if ctx.Err() == nil {
		c.noteUnverified()
	}
	return c.deleted
}

// choose returns the selected cells, and those of their images that should be deleted.
func (c *cleaner) choose() (cells []*recordedCell, images []*recordedImage) {
	var others []string
	for _, slug := range RecordedSlugs(c.Images) {
		format := slug[strings.LastIndexByte(slug, '_')+1:]
		cell := readCell(c.Images, slug, cmp.Or(c.ImageFiles[slug], slug+ic.Extension(format)))
		other := cell.otherWorkspace(c.Images, c.Root)
		isSelected := c.IsSelected == nil || c.IsSelected(slug)
		var kept []string
		switch {
		case other != "":
			c.isShared = true
			kept = cell.builtNames()
			if isSelected && !slices.Contains(others, other) {
				others = append(others, other)
				c.Notify("keeping the images that the workspace `" + other + "` has built")
			}
		case c.ImageFiles[slug] == "": // the cell was removed
		case !isSelected:
			kept = cell.builtNames()
		case c.Old:
			kept = cell.latestNames()
		}
		for _, name := range kept {
			c.isKept[name] = true
		}
		if other == "" && isSelected {
			cells = append(cells, &cell)
			images = append(images, c.imagesOf(&cell, kept)...)
		}
	}
	return cells, images
}

// imagesOf returns the images of cell other than those called kept.
func (c *cleaner) imagesOf(cell *recordedCell, kept []string) (images []*recordedImage) {
	for _, name := range cell.names {
		if !slices.Contains(kept, name) {
			images = append(images, &recordedImage{cell: cell, name: name})
		} else if previous := commands.PreviousImage(filepath.Join(c.Images, name)); exists(previous) {
			c.Notify("keeping `" + previous + "`, the last good image of " + cell.slug)
		}
	}
	return images
}

// verify asks the script which of the files are still what their records describe.
func (c *cleaner) verify(ctx context.Context, images []*recordedImage) {
	scratch, remove := makeScratchDir()
	defer remove()
	_ = work.Each(ctx, "checking images", len(images), runtime.GOMAXPROCS(0), func(_, i int) { // delete checks ctx.Err
		image := images[i]
		args := commands.OwnImagesArgs(image.cell.slug, filepath.Join(c.Images, image.name), scratch)
		out, _ := exec.CommandContext(ctx, "sh", args...).Output() // without an answer, nothing is deleted
		image.isOwn = strings.Contains(string(out), "image")
		image.isPreviousOwn = strings.Contains(string(out), "previous")
	})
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
	if previous := commands.PreviousImage(path); image.isPreviousOwn {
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
		if !c.isKept[name] && (c.remains(path) || c.remains(commands.PreviousImage(path))) {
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
	if c.Old && c.ImageFiles[cell.slug] != "" {
		return
	}
	c.delete(ctx, logFile(c.Images, c.Logs, cell.slug))
	scratch := filepath.Join(c.Images, layout.BuildDirs)
	for _, name := range namesIn(scratch) {
		if path := filepath.Join(scratch, name); name == cell.slug || strings.HasPrefix(name, cell.slug+".killed.") {
			isEmpty = c.delete(ctx, path) && isEmpty
		}
	}
	if isEmpty {
		c.deleteState(ctx, cell.lastRecord, cell.dir)
	}
}

// remains reports whether path exists, or would after a dry run.
func (c *cleaner) remains(path string) bool { return exists(path) && !c.isGone[path] }

// deleteRecords deletes the records and the cached checksums for the image of cell that is called name.
func (c *cleaner) deleteRecords(ctx context.Context, cell *recordedCell, name string) {
	for _, suffix := range []string{layout.SumsSuffix, layout.PartsSuffix, layout.LeftoverSuffix, layout.RecordSuffix} {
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
	records, cache := filepath.Join(c.Images, layout.BuildRecords), filepath.Join(c.Images, layout.BaseCache)
	// The images may be in a directory that has a .cache of the user.
	if lock := filepath.Join(records, layout.CacheLock); exists(lock) && c.delete(ctx, filepath.Join(cache, ic.CacheContent)) {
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
	if c.IsSelected != nil || c.Old || c.isShared || c.report.HasErrors() {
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
