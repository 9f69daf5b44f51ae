package matrix

import (
	"slices"
	"strings"

	"tailor/internal/diag"
)

// Describe returns a short description of subset, a subset of the cells in all. `edition=pro|lab, arch=arm64` means the
// cells that have one of these values on each axis, and `edition!=home` those with any other edition. `; ` separates
// several such groups. For cells with little in common it returns the first and a count, such as `edition=home,
// arch=amd64 and 6 other cells`. Other results are `all cells` and `no cells`.
func Describe(subset, all []Cell) string { return Describer(all)(subset) }

// Describer returns a function that is equivalent to [Describe] with a fixed all, and reuses its index of the cells
// between calls. The function is not safe for concurrent use.
func Describer(all []Cell) func(some []Cell) string {
	d := &describer{all: all, positions: make(map[string][]int, len(all))}
	for i, c := range all {
		name := c.String()
		d.positions[name] = append(d.positions[name], i)
	}
	return d.describe
}

// describer is the state of a [Describer]. coords holds the coordinates of the cells in all, and outsideBuf is a buffer
// that split reuses.
type describer struct {
	all                []Cell
	positions          map[string][]int // indexes into all, by Cell.String
	axes               Matrix           // computed lazily, together with coords
	coords, outsideBuf [][]int
}

// describe implements [Describe] for the cells in d.all. It ignores cells of subset that are not among them.
func (d *describer) describe(subset []Cell) string {
	const maxSelectors, maxBytes = 4, 120
	at := make([]int, 0, len(subset))
	for _, c := range subset {
		at = append(at, d.positions[c.String()]...)
	}
	slices.Sort(at)
	at = slices.Compact(at)
	switch len(at) {
	case 0:
		return "no cells"
	case len(d.all):
		return "all cells"
	}
	inside, outside := d.split(at)
	var texts []string
	for _, s := range coveringSelectors(d.axes, inside, outside, maxSelectors+1) {
		texts = append(texts, s.format(d.axes))
	}
	text := strings.Join(texts, "; ")
	if others := len(at) - 1; others > 0 && (len(texts) > maxSelectors || len(text) > maxBytes) {
		return d.all[at[0]].String() + " and " + diag.Count(others, "other cell")
	}
	return text
}

// split returns the coordinates of the cells of d.all at the sorted indexes at, and those of the other cells. outside
// is valid only until the next call.
func (d *describer) split(at []int) (inside, outside [][]int) {
	if d.axes == nil {
		d.axes = axesOf(d.all)
		d.coords = d.axes.coordinates(d.all)
	}
	outside = d.outsideBuf[:0]
	next := 0
	for _, i := range at {
		inside = append(inside, d.coords[i])
		outside = append(outside, d.coords[next:i]...)
		next = i + 1
	}
	outside = append(outside, d.coords[next:]...)
	d.outsideBuf = outside
	return inside, outside
}

// partitionCells splits all into the cells that are in subset and those that are not, preserving their order.
func partitionCells(subset, all []Cell) (inside, outside []Cell) {
	wanted := make(map[string]bool, len(subset))
	for _, c := range subset {
		wanted[c.String()] = true
	}
	for _, c := range all {
		if wanted[c.String()] {
			inside = append(inside, c)
		} else {
			outside = append(outside, c)
		}
	}
	return inside, outside
}

// axesOf returns the axes of cells, with the values that occur.
func axesOf(cells []Cell) Matrix {
	m := make(Matrix, len(cells[0]))
	for i := range m {
		m[i].Name = cells[0][i].Axis
		seen := map[string]bool{}
		for _, c := range cells {
			if v := c[i].Value; !seen[v] {
				seen[v] = true
				m[i].Values = append(m[i].Values, v)
			}
		}
	}
	return m
}

// format returns s as [Describe] shows it. For each axis it lists the matching values after `=`, or the other values
// after `!=` if those are fewer.
func (s Selector) format(axes Matrix) string {
	terms := make([]string, len(s))
	for i, pin := range s {
		axis, _ := axes.Axis(pin.Name)
		terms[i] = pin.Name + "=" + strings.Join(pin.Values, "|")
		if len(axis.Values)-len(pin.Values) < len(pin.Values) {
			others := without(axis.Values, pin.Values)
			terms[i] = pin.Name + "!=" + strings.Join(others, "|")
		}
	}
	return strings.Join(terms, ", ")
}
