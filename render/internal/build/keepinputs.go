package build

import (
	"path/filepath"
	"strings"
)

// This file keeps the old images that other images need.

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

// keepParents keeps those of images that a kept image was made from, directly or not. Without its parent, that image
// would be out of date.
func (c *cleaner) keepParents(cells []*recordedCell, images []*recordedImage) {
	isNeeded := map[string]bool{}
	isPresent := map[string]bool{}
	add := func(cell *recordedCell, name string) {
		record := cell.Record(name)
		isPresent[record.AsParent(cell.Slug)] = true
		for _, parent := range record.Parents() {
			isNeeded[parent] = true
		}
	}
	for _, cell := range cells {
		for _, name := range cell.names {
			if c.isKept[name] && !cell.isRemoved {
				add(cell, name)
			}
		}
	}
	for isGrowing := true; isGrowing; {
		isGrowing = false
		for _, image := range images {
			if key := image.cell.Record(image.name).AsParent(image.cell.Slug); isNeeded[key] && !isPresent[key] {
				c.Notify("keeping `" + filepath.Join(c.Images, image.name) + "`, because a kept image was built from it")
				c.isKept[image.name] = true
				add(image.cell, image.name)
				isGrowing = true
			}
		}
	}
}
