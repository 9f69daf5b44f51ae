package build

import (
	"context"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/work"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/calls"
)

// This file finds out which files in a directory of images the builds of this workspace have made.

// recordedCell is a cell that has been built, or whose build has at least started.
type recordedCell struct {
	records.Cell

	names      []string // of its images, apart from those of other workspaces
	leftovers  []string // the names of its unfinished and replaced images
	isSelected bool
	isRemoved  bool // the workspace no longer has it, whatever `--set` says
	isShared   bool // other workspaces have images of a cell with this slug
}

// recordedImage is one name of the image of a cell.
type recordedImage struct {
	cell *recordedCell
	name string
	// isOwn and isPreviousOwn say whether the image and its last good version still are what a build has made.
	isOwn, isPreviousOwn bool
	isLeftover           bool // a killed build has left the file
}

// readCells returns all recorded cells.
func (c *cleaner) readCells() (cells []*recordedCell) {
	for _, recorded := range c.dir.Cells() {
		slug := recorded.Slug
		cell := &recordedCell{
			Cell: recorded, names: recorded.Names(), leftovers: recorded.Leftovers(),
			isSelected: c.IsSelected == nil || c.IsSelected(slug),
			isRemoved:  !c.mayHaveSlug(slug),
		}
		if last := cell.LastRecord(); last.IsOld() {
			if name := c.OldName(slug, last.Digest()); name != "" && !slices.Contains(cell.names, name) {
				cell.names = append(cell.names, name)
			}
		}
		c.leaveToOthers(cell)
		cells = append(cells, cell)
	}
	return cells
}

// mayHaveSlug reports whether the workspace has a slug, or could have it with other params or without its errors.
func (c *cleaner) mayHaveSlug(slug string) bool {
	return c.Targets[slug] != nil || c.anyTarget(func(t *Target) bool { return t.mayHaveSlug(slug) }) ||
		slices.ContainsFunc(c.Faulty, func(stem string) bool { return strings.HasPrefix(slug, stem+"_") })
}

func (c *cleaner) anyTarget(test func(*Target) bool) bool {
	for _, t := range c.Targets {
		if test(t) {
			return true
		}
	}
	return false
}

// leaveToOthers removes the images of other workspaces from cell. A workspace that is gone may have been moved. It is
// taken for this one if this one has an image of that name, or if the user has named the cell.
func (c *cleaner) leaveToOthers(cell *recordedCell) {
	isSameImage := func(t *Target) bool { return t.cell.Image.Name == matrix.Image(cell.Slug) }
	isNamed := c.IsSelected != nil && cell.isSelected
	cell.names = slices.DeleteFunc(cell.names, func(name string) bool {
		other := filepath.Join(render.WithoutLinks(c.Images), cell.Workspace(name))
		if other == c.workspace || !isWorkspace(other) && (isNamed || c.anyTarget(isSameImage)) {
			return false
		}
		cell.isShared = true
		c.isKept[name] = true
		if cell.isSelected && !slices.Contains(c.others, other) {
			c.others = append(c.others, other)
			c.Notify("keeping the images of another workspace, `" + other + "`")
		}
		return true
	})
	cell.leftovers = slices.DeleteFunc(cell.leftovers, func(name string) bool { return c.isKept[name] })
}

// isWorkspace reports whether path, which a record names, still is a workspace.
func isWorkspace(path string) bool {
	if !relpath.IsDir(path) {
		return exists(path)
	}
	return exists(filepath.Join(path, layout.Workspace)) || exists(filepath.Join(path, layout.Image))
}

// verify asks the script which of the files are still what their records describe. cells are all recorded cells,
// because another one may have built a good image where a killed build had left its mark.
func (c *cleaner) verify(ctx context.Context, images []*recordedImage, cells []*recordedCell) {
	scratch, remove := makeScratchDir()
	defer remove()
	_ = work.Each(ctx, "checking images", len(images), runtime.GOMAXPROCS(0), func(_, i int) { // Clean checks ctx.Err
		image := images[i]
		isOwn := func(cell *recordedCell, file string) bool {
			return slices.Contains(cell.names, image.name) && exists(file) &&
				exec.CommandContext(ctx, "sh", calls.IsOwnArgs(cell.Cell, image.name, file, scratch)...).Run() == nil
		}
		path := c.dir.Join(image.name)
		image.isOwn = isOwn(image.cell, path)
		image.isPreviousOwn = isOwn(image.cell, records.Previous(path))
		image.isLeftover = slices.Contains(image.cell.leftovers, image.name) &&
			!slices.ContainsFunc(cells, func(other *recordedCell) bool { return isOwn(other, path) })
	})
}
