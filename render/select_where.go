package render

import (
	"strconv"

	"tailor/internal/diag"
	"tailor/matrix"
)

// cellIndex indexes the cells of a plan, so that diagnostics can describe which cells they apply to.
type cellIndex struct {
	cellCount int              // the number of indexed cells, to detect a stale index
	byName    map[string]*Cell // by each slug
	images    map[*Image]*imageCells
}

// imageCells holds the selected cells of one image, and a function that describes a subset of them.
type imageCells struct {
	all       []matrix.Cell
	slugCount int
	describe  func([]matrix.Cell) string // nil until it is needed
}

func indexCells(cells []*Cell) cellIndex {
	x := cellIndex{len(cells), make(map[string]*Cell, len(cells)), map[*Image]*imageCells{}}
	for _, c := range cells {
		if x.images[c.Image] == nil {
			x.images[c.Image] = &imageCells{}
		}
		x.images[c.Image].all = append(x.images[c.Image].all, c.Values)
		for _, slug := range c.slugs() {
			x.byName[slug] = c
			x.images[c.Image].slugCount++
		}
	}
	return x
}

// describeCells summarizes the cells called names for a diagnostic, as in `2 of 4 cells: edition=pro`. It returns ""
// for fewer than two cells, for all selected cells of an image, and for cells of several images.
func (plan *Plan) describeCells(names []string) string {
	if plan.index.cellCount != len(plan.Cells) {
		plan.index = indexCells(plan.Cells)
	}
	name := matrix.Image(names[0])
	seen := make(map[*Cell]bool, len(names))
	var subset []matrix.Cell
	for _, slug := range names {
		if matrix.Image(slug) != name {
			return ""
		}
		if c := plan.index.byName[slug]; c != nil && !seen[c] {
			subset = append(subset, c.Values)
			seen[c] = true
		}
	}
	img := plan.index.images[plan.w.Image(name)]
	if len(subset) < 2 || img == nil || len(subset) == len(img.all) {
		return ""
	}
	if img.describe == nil {
		img.describe = matrix.Describer(img.all)
	}
	return strconv.Itoa(len(names)) + " of " + diag.Count(img.slugCount, "cell") + ": " + img.describe(subset)
}
