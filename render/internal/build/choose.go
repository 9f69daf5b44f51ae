package build

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/records"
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

// hasSetValues reports whether the name of an image of cell certainly has the values of `--set`.
func (c *cleaner) hasSetValues(cell *recordedCell, name string) bool {
	if t := c.Targets[cell.Slug]; t != nil {
		return t.hasSetValues(name)
	}
	return c.anyTarget(func(t *Target) bool { return t.hasSetValues(name) })
}

// isOld reports whether `--old` may delete an image of cell, unless it is an input.
func (c *cleaner) isOld(cell *recordedCell, name string, isLatest bool) bool {
	if isLatest && !cell.isRemoved {
		return false
	}
	return !c.anyTarget(func(t *Target) bool {
		return t.hasName(name) || c.HasSet && t.mayHaveSetValues(name) || isLatest && c.isLastGoodFor(t, cell, name)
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
	return (err != nil || !own.ModTime().After(other.ModTime())) && t.readings(name, t.isFromFragment) > 0
}

// keepInputs keeps those of images that a cell reads, or that its last build has read. That build may have had other
// values of `--set`, or flags after `--`.
func (c *cleaner) keepInputs(cells []*recordedCell, images []*recordedImage) {
	lastReaders := map[string]string{} // by each element of a path, because a record does not say where its names start
	for _, cell := range cells {
		for _, name := range cell.Latest(cell.names) {
			for element := range strings.SplitSeq(strings.Join(cell.InputsOf(name), "/"), "/") {
				if c.isKept[name] && element != name {
					lastReaders[element] = cell.Slug
				}
			}
		}
	}
	for _, image := range images {
		if c.isKept[image.name] || len(image.cell.Built([]string{image.name})) == 0 {
			continue
		}
		path := filepath.Join(c.Images, image.name)
		reader, _ := c.survey().Reader(path)
		switch {
		case reader != "":
			c.Notify("keeping `" + path + "`, because " + reader + " reads it")
		case lastReaders[image.name] != "":
			c.Notify("keeping `" + path + "`, because " + lastReaders[image.name] + " was built from it")
		case c.survey().HasErrors:
			c.Notify("keeping `" + path + "`, because a cell that has errors might read it")
		default:
			continue
		}
		c.isKept[image.name] = true
	}
}
