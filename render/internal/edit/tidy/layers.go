package tidy

import (
	"cmp"
	"slices"

	"tailor/fragments"
	"tailor/internal/yamledit"
	"tailor/matrix"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/cover"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// writtenAt returns what the file of l has at keys, or nil. A tree in trees takes the place of the draft's tree of that
// file.
func (t *tidier) writtenAt(l *layer, trees placement.Trees, keys ...string) *node {
	return cmp.Or(trees[l.File], t.Tree(l.File)).At(slices.Concat(l.At, yamledit.Keys(keys...)))
}

// setWritten stores in trees the file of l with value at keys; the draft does not change. A nil value deletes the key,
// and the maps that become empty.
func (t *tidier) setWritten(l *layer, trees placement.Trees, value *node, keys ...string) {
	root := cmp.Or(trees[l.File], t.Tree(l.File))
	at := slices.Concat(l.At, yamledit.Keys(keys...))
	switch {
	case root.At(at) == value:
	case value == nil:
		trees[l.File] = spell.Without(root, at)
	default:
		trees[l.File] = yamledit.With(root, l.At, axes.WithSection(root.At(l.At), value, keys...))
	}
}

// inherited returns the config of c merged from the layers before l. Its names are not filled in.
func (t *tidier) inherited(c *cell, l *layer, trees placement.Trees) *node {
	return t.Merge(c, c.Layers[:slices.Index(c.Layers, l)], trees)
}

// resultAfter returns the config of c merged from the layers up to and including l. Its names are not filled in.
func (t *tidier) resultAfter(c *cell, l *layer, trees placement.Trees) *node {
	return t.Merge(c, c.Layers[:slices.Index(c.Layers, l)+1], trees)
}

// layersOf returns the layers of some cells in their order, without those of features.
func layersOf(cells []*cell) []*layer {
	var all []*layer
	seen := map[*layer]bool{}
	for _, c := range cells {
		for _, l := range c.Layers {
			if !seen[l] && (l.Fragment == nil || l.Fragment.Feature == "") {
				seen[l] = true
				all = append(all, l)
			}
		}
	}
	slices.SortStableFunc(all, compareLayers)
	return all
}

// compareLayers orders layers as they are merged: the base first, then the fragments.
func compareLayers(a, b *layer) int {
	switch {
	case a.Fragment != nil && b.Fragment != nil:
		return fragments.Compare(a.Fragment, b.Fragment)
	case a.Fragment != nil:
		return 1
	case b.Fragment != nil:
		return -1
	}
	return 0
}

// coveringLayers returns layers that together apply to exactly cells, which belong to one image. The layer of each cell
// is merged no earlier than the one that notBefore returns for it.
func (t *tidier) coveringLayers(cells []*cell, notBefore func(*cell) *layer) (out []*layer) {
	img := cells[0].Cell.Image
	values := make([]matrix.Cell, len(cells))
	for i, c := range cells {
		values[i] = c.Cell.Values
	}
	covered := map[*cell]bool{}
	for _, f := range cover.Fragments(img.Matrix, values, img.Cells, 0) {
		l := t.LayerFor(cells[0], f)
		if l != nil && len(l.Cells) > 1 && mayShareValues(l) &&
			!slices.ContainsFunc(l.Cells, func(c *cell) bool { return compareLayers(l, notBefore(c)) < 0 }) {
			for _, c := range l.Cells {
				covered[c] = true
			}
			out = append(out, l)
		}
	}
	for _, c := range filter(cells, func(c *cell) bool { return !covered[c] }) {
		out = append(out, t.exclusiveLayer(c, notBefore(c)))
	}
	return out
}

// mayShareValues reports whether values that all cells of l have may move into l. That is false for a fragment of
// `arch` alone with few cells: the next variant for that architecture would inherit what these happen to share.
func mayShareValues(l *layer) bool {
	if l.Fragment == nil || len(l.Fragment.When) > 1 || l.Fragment.When[0].Name != matrix.ArchAxis {
		return true
	}
	img := l.Cells[0].Cell.Image
	return len(img.Matrix) == 1 || len(l.Cells) > 1 && 3*len(l.Cells) >= len(img.Cells)
}

// exclusiveLayer returns a layer that applies to c alone and is merged no earlier than notBefore. It prefers one that
// has a `config`, then the one with the shortest path. If there is none, it returns notBefore.
func (t *tidier) exclusiveLayer(c *cell, notBefore *layer) *layer {
	fits := func(l *layer) bool {
		return l != nil && len(l.Cells) == 1 && compareLayers(l, notBefore) >= 0 && mayShareValues(l)
	}
	for _, l := range slices.Backward(layersOf([]*cell{c})) {
		if fits(l) && t.writtenAt(l, nil, "config") != nil {
			return l
		}
	}
	m := c.Cell.Image.Matrix
	values := c.Cell.Values
	for _, some := range append(slices.Collect(slices.Chunk(values, 1)), values) {
		if len(some) == 0 {
			break
		}
		if l := t.LayerFor(c, cover.Own(m, some)); fits(l) {
			return l
		}
	}
	return notBefore
}

// lastLayerWith returns the last layer of c that has a value at keys, or else the base. It skips features.
func (t *tidier) lastLayerWith(c *cell, keys ...string) *layer {
	for _, l := range slices.Backward(layersOf([]*cell{c})) {
		if t.writtenAt(l, nil, keys...) != nil {
			return l
		}
	}
	return c.Layers[0]
}
