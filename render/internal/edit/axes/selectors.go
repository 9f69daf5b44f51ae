package axes

import (
	"slices"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// edit returns a changed tree.
type edit = func(*yamltree.Node) *yamltree.Node

// eachPins returns the edit of a definition that changes each map from axes to values: the matrix and the selectors.
func eachPins(change edit) edit {
	return func(def *yamltree.Node) *yamltree.Node {
		for _, key := range def.Get("selectors").Keys() {
			if list := def.Get("selectors").Get(key); len(list.Items) > 0 {
				def = withSelectors(def, key, mapped(list.Items, change))
			}
		}
		return yamledit.With(def, yamledit.Keys("matrix"), change(def.Get("matrix")))
	}
}

// valuesOf returns the values of an axis in a selector, which has one or a list.
func valuesOf(n *yamltree.Node) []*yamltree.Node {
	if n.Kind == yamltree.Scalar {
		return []*yamltree.Node{n}
	}
	return n.Items
}

// dropping returns the edit that removes values from the matrix or a selector.
func dropping(values map[matrix.Pair]bool) edit {
	return func(pins *yamltree.Node) *yamltree.Node {
		for _, e := range pins.Entries {
			gone := func(n *yamltree.Node) bool { return values[matrix.Pair{Axis: e.Key.Name, Value: n.Value}] }
			if all := valuesOf(e.Value); slices.ContainsFunc(all, gone) {
				pins = yamledit.With(pins, yamledit.Keys(e.Key.Name), yamltree.NewList(without(all, gone), e.Value.Span))
			}
		}
		return pins
	}
}

// selecting returns a definition whose selectors leave exactly some cells of a matrix. Those that still serve stay.
func selecting(def *yamltree.Node, m matrix.Matrix, cells []matrix.Cell) *yamltree.Node {
	others := without(m.Cells(), among(cells))
	include := def.Get("selectors").Get("include").List()
	exclude := def.Get("selectors").Get("exclude").List()
	if len(include) > 0 {
		include = without(include, func(n *yamltree.Node) bool { return !slices.ContainsFunc(cells, matching(n)) })
		for i, n := range slices.Backward(include) { // one that now only brings cells to exclude
			rest := slices.Delete(slices.Clone(include), i, i+1)
			isOwn := func(c matrix.Cell) bool { return matching(n)(c) && !matching(rest...)(c) }
			if slices.ContainsFunc(others, isOwn) && !slices.ContainsFunc(cells, isOwn) {
				include = rest
			}
		}
		include = covering(include, m, cells, others)
		included := matching(include...)
		others = without(others, func(c matrix.Cell) bool { return !included(c) })
	}
	exclude = without(exclude, func(n *yamltree.Node) bool {
		return slices.ContainsFunc(cells, matching(n)) || !slices.ContainsFunc(others, matching(n))
	})
	return withSelectors(withSelectors(def, "exclude", covering(exclude, m, others, cells)), "include", include)
}

// covering adds selectors until all cells inside match one. The new ones match no cell outside.
func covering(selectors []*yamltree.Node, m matrix.Matrix, inside, outside []matrix.Cell) []*yamltree.Node {
	for inside = without(inside, matching(selectors...)); len(inside) > 0; {
		var n *yamltree.Node
		for _, pin := range m.Product(inside, outside) {
			values := make([]*yamltree.Node, len(pin.Values))
			for i, v := range pin.Values {
				values[i] = Word(v)
			}
			value := values[0]
			if len(values) > 1 {
				value = yamledit.List(values...)
			}
			n = yamledit.With(n, yamledit.Keys(pin.Name), value)
		}
		if n == nil {
			return nil // all cells need no selector
		}
		selectors = append(selectors, yamledit.Inline(n))
		inside = without(inside, matching(n))
	}
	return selectors
}

// matching returns the test whether a cell matches one of some selectors.
func matching(selectors ...*yamltree.Node) func(matrix.Cell) bool {
	return func(c matrix.Cell) bool {
		return slices.ContainsFunc(selectors, func(n *yamltree.Node) bool {
			return !slices.ContainsFunc(n.Entries, func(e yamltree.Entry) bool {
				value, _ := c.Value(e.Key.Name)
				return !slices.ContainsFunc(valuesOf(e.Value), func(v *yamltree.Node) bool { return v.Value == value })
			})
		})
	}
}

// withSelectors returns a definition with other selectors under `include` or `exclude`.
func withSelectors(def *yamltree.Node, key string, selectors []*yamltree.Node) *yamltree.Node {
	at := yamledit.Keys("selectors", key)
	switch all := def.Get("selectors"); {
	case slices.Equal(all.Get(key).List(), selectors):
		return def
	case all == nil:
		all = yamledit.Map(key, yamledit.List(selectors...))
		return yamledit.WithEntry(def, def.Index("matrix")+1, yamledit.Entry("selectors", all))
	case len(selectors) > 0:
		return yamledit.With(def, at, yamledit.List(selectors...))
	case len(all.Entries) == 1:
		at = at[:1]
	}
	return yamledit.With(def, at, nil)
}
