package lint

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// layerOf returns the layer that brought a value into the config of a cell, or nil.
func layerOf(cell *render.Cell, n *yamltree.Node) *render.Layer {
	for _, layer := range cell.Layers {
		if layer.File() == n.Root() {
			return layer
		}
	}
	return nil
}

// compareOrder compares a and b, two values of cell's config, by merge order. Within a layer, the parts of a `$use`
// come in their order, and before the file that uses them.
func compareOrder(cell *render.Cell, a, b *yamltree.Node) int {
	layer := layerOf(cell, a)
	if other := layerOf(cell, b); layer != other || layer == nil {
		return slices.Index(cell.Layers, layer) - slices.Index(cell.Layers, other)
	}
	x := useChain(layer.Includes, a)
	y := useChain(layer.Includes, b)
	shared := min(len(x), len(y))
	return cmp.Or(slices.CompareFunc(x[:shared], y[:shared], source.Span.Compare), len(y)-len(x))
}

// useChain returns the spans of the `$use` directives through which n was included, the outermost first.
func useChain(includes []directives.Include, n *yamltree.Node) (sites []source.Span) {
	for _, in := range includes {
		if !slices.Contains(n.Via.Sites(), in.Site) {
			continue
		}
		if in.Directive == directives.KeyUse {
			sites = append(sites, in.Site)
		}
		return append(sites, useChain(in.Includes, n)...)
	}
	return nil
}

// findInSource finds item, a list item of cell's config, in the layer that it comes from. It returns the map that holds
// the item's list there, and the directive that adds the item, or "" for a plain list. parent is nil if the layer does
// not have the item.
func findInSource(cell *render.Cell, item *yamltree.Node) (parent *yamltree.Node, edit string) {
	layer := layerOf(cell, item)
	if layer == nil || layer.Config() == nil {
		return nil, ""
	}
	owners := map[*yamltree.Key]*yamltree.Node{}
	docValue{node: layer.Config()}.walk(func(s docValue) {
		for _, e := range s.node.Entries {
			owners[e.Key] = s.node
		}
		if s.node.Span == item.Span && s.item != nil && s.item.node == s.node {
			parent = owners[s.key]
			edit = s.edit
		}
	})
	return parent, edit
}
