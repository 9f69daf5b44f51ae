package absorb

import (
	"fmt"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/tidy"
)

// printPlacements writes a line for each change: what it is, which cells have it, and where it went.
func (r *run) printPlacements(placed []placement.Placed) {
	rows := make([][]string, len(placed))
	describers := map[*render.Image]func([]matrix.Cell) string{}
	for i, p := range placed {
		img := p.Cells[0].Image
		if describers[img] == nil {
			describers[img] = matrix.Describer(img.Cells)
		}
		rows[i] = []string{diag.Clean(p.Change), r.describeCells(p, describers[img]), diag.Clean(r.describeLocations(p))}
	}
	for _, line := range diag.Columns(rows, "   ") {
		fmt.Fprintln(&r.out, strings.TrimRight(line, " "))
	}
}

// noteBarriers writes a line for each new override that hides an inherited list.
func (r *run) noteBarriers(all []tidy.Barrier) {
	for _, b := range all {
		fmt.Fprintln(&r.out, diag.Clean(fmt.Sprintf("note: `%s` in %s: its cells will no longer inherit changes to %s",
			b.Directive, r.set.Shown(b.File), b.Path)))
	}
}

// describeCells says which cells have the change p, as in "in all 4 cells" or "in 2 of 4 cells: ...". describe formats
// a subset of the cells.
func (r *run) describeCells(p placement.Placed, describe func([]matrix.Cell) string) string {
	img := p.Cells[0].Image
	total := r.now.w.CountCells(img, nil)
	ofImage := ""
	if len(r.now.w.Images) > 1 {
		ofImage = " of " + img.Name
	}
	switch len(img.Cells) {
	case 1:
		return "in " + img.Name
	case len(p.Cells):
		return "in " + diag.All(total, "cell") + ofImage
	}
	some := make([]matrix.Cell, len(p.Cells))
	for i, c := range p.Cells {
		some[i] = c.Values
	}
	stems := map[string]bool{}
	for _, c := range some {
		stems[matrix.Stem("", c)] = true
	}
	count := r.now.w.CountCells(img, func(c matrix.Cell) bool { return stems[matrix.Stem("", c)] })
	return fmt.Sprintf("in %d of %s: %s", count, diag.Count(total, "cell")+ofImage, describe(some))
}

// describeLocations lists the first few source locations of the change p, as "file:line" or "file (removed)".
func (r *run) describeLocations(p placement.Placed) string {
	shown := make([]string, len(p.Places))
	for i, place := range p.Places {
		shown[i] = r.set.Shown(place.File)
		if place.Line > 0 {
			shown[i] += ":" + strconv.Itoa(place.Line)
		} else if left, _ := r.set.Read(place.File); left == nil {
			shown[i] += " (removed)"
		}
	}
	return diag.JoinFirst(3, shown)
}
