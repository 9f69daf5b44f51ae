// Package cover decides which fragments tailor makes for a set of cells.
//
// A reader should find a fragment by its name. So a fragment names one value of each of its axes, and lines that
// several values happen to share are repeated. Only values with much in common share a fragment. No path has a `!`,
// because a later value of the axis would inherit that fragment unseen.
package cover

import (
	"slices"

	"tailor/fragments"
	"tailor/matrix"
)

const (
	// Much is the least number of lines for which several values of an axis share a fragment.
	Much = 6
	// LongestPath is the most bytes in the path of such a fragment.
	LongestPath = 100
)

// Fragments returns fragments that together apply to some cells and to no other of all, in the order in which they
// apply. No cell has two of them. lines is the length of what they will say. It returns nil if some are all cells or
// none.
func Fragments(m matrix.Matrix, some, all []matrix.Cell, lines int) []*fragments.Fragment {
	wanted := make(map[string]bool, len(some))
	for _, c := range some {
		wanted[c.String()] = true
	}
	inside, outside := split(all, func(c matrix.Cell) bool { return wanted[c.String()] })
	var out []*fragments.Fragment
	for len(inside) > 0 && len(outside) > 0 {
		when := m.Product(inside, outside)
		covered, rest := split(inside, func(c matrix.Cell) bool { return when.Match(c, "") })
		if f := For(m, when); lines >= Much && len(f.Path) <= LongestPath {
			out = append(out, f)
		} else {
			out = append(out, byValue(m, when, covered)...)
		}
		inside = rest
		outside = append(outside, covered...)
	}
	slices.SortFunc(out, fragments.Compare)
	return out
}

// For returns the fragment of a selector. The matrix must have its axes and values.
func For(m matrix.Matrix, when matrix.Selector) *fragments.Fragment {
	f, _ := fragments.Parse(fragments.Path(m, when), fragments.Image{Matrix: m})
	return f
}

// byValue returns a fragment for each combination of values that cells have on the axes of a selector.
func byValue(m matrix.Matrix, when matrix.Selector, cells []matrix.Cell) []*fragments.Fragment {
	var out []*fragments.Fragment
	seen := map[string]bool{}
	for _, c := range cells {
		one := make(matrix.Selector, len(when))
		values := make(matrix.Cell, len(when))
		for i, axis := range when {
			values[i].Value, _ = c.Value(axis.Name)
			one[i] = matrix.Axis{Name: axis.Name, Values: []string{values[i].Value}}
		}
		if key := values.String(); !seen[key] {
			seen[key] = true
			out = append(out, For(m, one))
		}
	}
	return out
}

func split(cells []matrix.Cell, test func(matrix.Cell) bool) (yes, no []matrix.Cell) {
	for _, c := range cells {
		if test(c) {
			yes = append(yes, c)
		} else {
			no = append(no, c)
		}
	}
	return yes, no
}

// Own returns the fragment that names all values of a cell. The matrix must have an axis.
func Own(m matrix.Matrix, c matrix.Cell) *fragments.Fragment {
	when := make(matrix.Selector, len(c))
	for i, p := range c {
		when[i] = matrix.Axis{Name: p.Axis, Values: []string{p.Value}}
	}
	return For(m, when)
}

// Allows reports whether an axis can have a value, as one that is read from the name of a file.
func Allows(axis, value string) bool {
	return matrix.ValidName(value) && (axis != matrix.ArchAxis || matrix.ValidArch(value))
}
