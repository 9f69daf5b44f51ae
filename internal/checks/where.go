package checks

import (
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// Where limits a rule to the cells that match a selector of Include, if there is one, and none of Exclude.
type Where struct {
	Include, Exclude []matrix.Selector
	Span             source.Span
}

// Match reports whether the rule applies to a cell of the architecture arch. A nil Where matches every cell.
func (w *Where) Match(cell matrix.Cell, arch string) bool {
	if w == nil {
		return true
	}
	matches := func(s matrix.Selector) bool { return s.Match(cell, arch) }
	return (len(w.Include) == 0 || slices.ContainsFunc(w.Include, matches)) && !slices.ContainsFunc(w.Exclude, matches)
}

// HasSelectorLists reports whether the value of `where` has the keys `include` or `exclude` of `selectors`. Otherwise
// it is one selector, or a list of them.
func HasSelectorLists(where *yamltree.Node) bool {
	return where.Get("include") != nil || where.Get("exclude") != nil
}
