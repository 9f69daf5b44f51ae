package build

import (
	"os"
	"path/filepath"
	"slices"

	"tailor/internal/records"
	"tailor/matrix"
)

// This file decides which images [Clean] may delete. In doubt, it keeps them.

// choose fills c.isKept, and returns the images whose records the selected cells give up. The file of such an image
// remains if it is in c.isKept.
func (c *cleaner) choose(cells []*recordedCell) (images []*recordedImage) {
	for _, cell := range cells {
		kept := c.keptNames(cell)
		for _, name := range kept {
			c.isKept[name] = true
		}
		for _, name := range cell.names {
			previous := records.Previous(filepath.Join(c.Images, name))
			switch {
			case !cell.isSelected:
			case !slices.Contains(kept, name), c.Old && cell.isRemoved:
				images = append(images, &recordedImage{cell: cell, name: name})
			case c.Old && exists(previous):
				c.Notify("keeping `" + previous + "`, the last good image of " + cell.Slug)
			}
		}
	}
	if c.Old {
		c.keepInputs(cells, images)
		c.keepParents(cells, images)
	}
	return images
}

// keptNames returns the names of the images of cell that must remain.
func (c *cleaner) keptNames(cell *recordedCell) []string {
	switch {
	case !cell.isSelected && cell.isRemoved:
		return nil
	case !cell.isSelected:
		return cell.Built(cell.names)
	case c.Old:
		latest := cell.Latest(cell.names)
		return slices.DeleteFunc(slices.Clone(cell.Built(cell.names)), func(name string) bool {
			return c.isOld(cell, name, slices.Contains(latest, name))
		})
	case c.HasSet:
		return slices.DeleteFunc(slices.Clone(cell.names), func(name string) bool { return c.hasSetValues(cell, name) })
	}
	return nil
}

// hasSetValues reports whether the name of an image of cell certainly has the values of `--set`. It must have each one
// that is in the name of any selected image.
func (c *cleaner) hasSetValues(cell *recordedCell, name string) bool {
	return c.anyTarget(func(t *Target) bool {
		isOwn := t.output.Slug == cell.Slug
		if !isOwn && c.Targets[cell.Slug] != nil || !t.mayHaveSetValues(name) || c.lacksSetParam(t) {
			return false
		}
		if isOwn && !t.hasSetValues(name) {
			c.Notify("keeping `" + c.dir.Join(name) + "`, because its name is ambiguous; set its other params too")
		}
		return t.hasSetValues(name)
	})
}

func (c *cleaner) lacksSetParam(t *Target) bool {
	own := t.setParams()
	return c.anyTarget(func(other *Target) bool {
		return (c.IsSelected == nil || c.IsSelected(other.output.Slug)) &&
			slices.ContainsFunc(other.setParams(), func(param string) bool { return !slices.Contains(own, param) })
	})
}

// isOld reports whether `--old` may delete an image of cell, unless it is an input.
func (c *cleaner) isOld(cell *recordedCell, name string, isLatest bool) bool {
	if isLatest && !cell.isRemoved {
		return false
	}
	return !c.anyTarget(func(t *Target) bool {
		if t.hasName(name) || c.HasSet && t.mayHaveSetValues(name) {
			return true
		}
		isLastGood := isLatest && c.isLastGoodFor(t, cell, name)
		if isLastGood {
			c.Notify("keeping the last image of the removed cell " + cell.Slug + ", because another cell could have its name")
		}
		return isLastGood
	})
}

// isLastGoodFor reports whether the latest image of a removed cell may be the last good one of t, as after a value was
// renamed: t could have that name, and has not been built since.
func (c *cleaner) isLastGoodFor(t *Target, removed *recordedCell, name string) bool {
	own, err := os.Stat(c.dir.Cell(t.output.Slug).LastRecordFile())
	if err != nil {
		return t.readings(name, noParam) > 0
	}
	other, err := os.Stat(removed.LastRecordFile())
	return t.cell.Image.Name == matrix.Image(removed.Slug) &&
		(err != nil || !own.ModTime().After(other.ModTime())) && t.readings(name, t.isFromFragment) > 0
}
