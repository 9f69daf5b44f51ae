package build

import (
	"context"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/work"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/calls"
)

// This file decides which images [Clean] may delete.

// recordedImage is one name of the image of a cell.
type recordedImage struct {
	cell *recordedCell
	name string
	// isOwn and isPreviousOwn say whether the image and its last good version still are what a build has made.
	isOwn, isPreviousOwn bool
}

// choose returns the selected cells, and those of their images that should be deleted.
func (c *cleaner) choose() (cells []*recordedCell, images []*recordedImage) {
	for _, slug := range RecordedSlugs(c.Images) {
		cell := readCell(c.Images, slug, c.OldName)
		isSelected := c.IsSelected == nil || c.IsSelected(slug)
		c.leaveToOthers(&cell, isSelected)
		var kept []string
		switch {
		case !c.Slugs[slug]: // the cell was removed
		case !isSelected:
			kept = cell.builtNames()
		case c.Old:
			kept = cell.latestNames()
		}
		for _, name := range cell.names {
			if c.Old && c.Bases[render.WithoutLinks(filepath.Join(c.Images, name))] {
				kept = append(kept, name)
			}
		}
		for _, name := range kept {
			c.isKept[name] = true
		}
		if isSelected {
			cells = append(cells, &cell)
			images = append(images, c.imagesOf(&cell, kept)...)
		}
	}
	return cells, images
}

// leaveToOthers removes the images of other workspaces from cell. A workspace that is gone may have been moved. It is
// taken for this one if this one has an image of that name, or if the user has named the cell.
func (c *cleaner) leaveToOthers(cell *recordedCell, isSelected bool) {
	cell.names = slices.DeleteFunc(cell.names, func(name string) bool {
		other := cell.workspaceOf(c.Images, name)
		if other == c.Workspace || !isWorkspace(other) && (c.IsSelected != nil && isSelected || c.hasImageOf(cell.slug)) {
			return false
		}
		cell.isShared = true
		c.isKept[name] = true
		if isSelected && !slices.Contains(c.others, other) {
			c.others = append(c.others, other)
			c.Notify("keeping the images of another workspace, `" + other + "`")
		}
		return true
	})
	cell.leftovers = slices.DeleteFunc(cell.leftovers, func(name string) bool { return c.isKept[name] })
}

// hasImageOf reports whether the workspace has the image that slug belongs to.
func (c *cleaner) hasImageOf(slug string) bool {
	for other := range c.Slugs {
		if matrix.Image(other) == matrix.Image(slug) {
			return true
		}
	}
	return false
}

// imagesOf returns the images of cell other than those called kept.
func (c *cleaner) imagesOf(cell *recordedCell, kept []string) (images []*recordedImage) {
	for _, name := range cell.names {
		if !slices.Contains(kept, name) {
			images = append(images, &recordedImage{cell: cell, name: name})
		} else if previous := calls.PreviousImage(filepath.Join(c.Images, name)); exists(previous) {
			c.Notify("keeping `" + previous + "`, the last good image of " + cell.slug)
		}
	}
	return images
}

// verify asks the script which of the files are still what their records describe.
func (c *cleaner) verify(ctx context.Context, images []*recordedImage) {
	scratch, remove := makeScratchDir()
	defer remove()
	_ = work.Each(ctx, "checking images", len(images), runtime.GOMAXPROCS(0), func(_, i int) { // Clean checks ctx.Err
		image := images[i]
		args := calls.OwnImagesArgs(image.cell.slug, filepath.Join(c.Images, image.name), scratch)
		out, _ := exec.CommandContext(ctx, "sh", args...).Output() // without an answer, nothing is deleted
		image.isOwn = strings.Contains(string(out), "image")
		image.isPreviousOwn = strings.Contains(string(out), "previous")
	})
}
