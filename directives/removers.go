package directives

import (
	"slices"

	"tailor/internal/yamltree"
)

// Removers returns what removed each item of e.Gone: an item of `$remove`, or else the whole contribution.
func (e Event) Removers() []*yamltree.Node {
	if len(e.Gone) == 0 {
		return nil
	}
	out := slices.Repeat([]*yamltree.Node{Visible(e.Node)}, len(e.Gone))
	gone := NewFinder(e.Gone)
	for _, item := range slices.Backward(e.Node.Get("$remove").List()) {
		for _, i := range gone.Find(item) {
			out[i] = item
		}
	}
	return out
}
