// Package diff says how the configs of two workspaces differ, and which lines of the sources made the difference.
//
// The two are usually one workspace at two times. Cells are matched by slug. What differs at one path for one reason is
// one [Change], however many cells have it:
//
//	result := diff.Compare(from, to)
//	for _, c := range result.Changes {
//		fmt.Println(c.Path, c.Removed, c.Added, c.Cells, c.Causes)
//	}
//
// It implements docs/reference/diff.md, "tailor diff" and "tailor affected".
package diff

import (
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// Side is one of the two workspaces.
type Side struct {
	// Name is what the user calls it: a revision, a directory, a slug or [WorkingTree].
	Name  string
	Cells []Cell
	// Path returns the path of a file as it is shown.
	Path func(*source.File) string
	// Source returns a file that was read, by its path in the workspace; nil for another one.
	Source func(path string) *source.File
}

// WorkingTree is the name of the workspace on the disk in the output.
const WorkingTree = "working tree"

// Cell is one cell of a side, with its digest. One of an image that is only converted has no config.
type Cell struct {
	bundle.Config

	// Slot is the entry of `baseImages` that its base names, or nil.
	Slot *yamltree.Node
}

// Result is how two workspaces differ, as programs get it.
type Result struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Added and Removed are the cells that only one side has, by image. Those of a renamed image or value are among
	// them, because their slugs come and go.
	Added   []Cells `json:"added"`
	Removed []Cells `json:"removed"`
	// Renamed are the images that got or lost an axis, so that all slugs changed, and the cells of renamed images
	// and values.
	Renamed []*Renamed `json:"renamed"`
	// Changes are in the order of the first cells that have them, and there in the order of the config.
	Changes []*Change `json:"changes"`
	// Images counts the cells of each image, those of the second side first.
	Images []*Count `json:"-"`

	of *comparison // nil unless Compare or Two made the result
}

// None reports whether there is no difference.
func (r *Result) None() bool {
	return len(r.Added)+len(r.Removed)+len(r.Renamed)+len(r.Changes) == 0
}

// Cells are some cells of an image.
type Cells struct {
	Image string `json:"image"`
	// Where describes them, such as `edition=pro`; see [matrix.Describe].
	Where string   `json:"where"`
	Slugs []string `json:"slugs"`
	// Of is the number of all cells of the image that were looked at.
	Of int `json:"of"`
}

// Count is how many cells of an image are what, and how many lines of the changed ones are.
type Count struct {
	Image     string `json:"image"`
	Added     int    `json:"added"`
	Removed   int    `json:"removed"`
	Changed   int    `json:"changed"`
	Unchanged int    `json:"unchanged"`
	Plus      int    `json:"plus"`
	Minus     int    `json:"minus"`
}

// Compare finds the differences of two workspaces.
func Compare(from, to Side) *Result {
	c := newComparison(from, to)
	gone := make(map[string]*Cell, len(from.Cells))
	for i := range from.Cells {
		gone[from.Cells[i].Output.Slug] = &from.Cells[i]
	}
	renamed := renamedImages(from.Cells, to.Cells)
	var added, removed []*Cell
	for i, cell := range to.Cells {
		if old := gone[cell.Output.Slug]; old != nil {
			c.pair(old, &to.Cells[i])
			delete(gone, cell.Output.Slug)
			continue
		}
		c.count(cell).Added++
		if r := renamed[cell.Cell.Image.Name]; r == nil || !r.compare(c, cell) {
			added = append(added, &to.Cells[i])
		}
	}
	for i, old := range from.Cells {
		if gone[old.Output.Slug] != nil {
			c.count(old).Removed++
			if !c.renamed[old.Output.Slug] {
				removed = append(removed, &from.Cells[i])
			}
		}
	}
	before, after := byImage(from.Cells), byImage(to.Cells)
	c.result.Added = after.describe(added)
	c.result.Removed = before.describe(removed)
	c.renamedCells(removed, added)
	return c.finish(after)
}

// Two finds the differences of two cells of one workspace, by their slugs.
func Two(all Side, from, to string) *Result {
	c := newComparison(all, all)
	old := all.find(from)
	cell := all.find(to)
	c.isOne = true
	c.result.From = from
	c.result.To = to
	if old != nil && cell != nil {
		c.pair(old, cell)
	}
	for _, change := range c.finish(byImage(all.Cells)).Changes {
		change.Cells = []Cells{}
	}
	return c.result
}

// find returns the cell with a slug, or nil.
func (s Side) find(slug string) *Cell {
	if i := slices.IndexFunc(s.Cells, func(c Cell) bool { return c.Output.Slug == slug }); i >= 0 {
		return &s.Cells[i]
	}
	return nil
}

func bySlug(cells []Cell) map[string]Cell {
	out := make(map[string]Cell, len(cells))
	for _, c := range cells {
		out[c.Output.Slug] = c
	}
	return out
}
