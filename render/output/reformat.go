package output

import (
	"slices"

	"tailor/internal/items"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// reformatLike returns text with the header, formatting and key order of config, so that a diff of the two shows only
// different data. A text that is not YAML is returned as it is.
func reformatLike(text, config []byte) []byte {
	existing, want := parse(text), parse(config)
	switch {
	case existing == nil || want == nil:
		return text
	case yamltree.Equal(existing, want):
		return config
	}
	header := config[:len(config)-len(bundle.WithoutHeader(config))]
	return yamltree.Append(slices.Clone(header), orderKeysLike(existing, want))
}

// orderKeysLike returns n with the keys of its maps in the order that they have in like. Equal scalars are taken from
// like, so that they print the same.
func orderKeysLike(n, like *yamltree.Node) *yamltree.Node {
	switch {
	case like == nil || n.Kind != like.Kind || n.Kind == yamltree.Scalar && !yamltree.SameScalar(n, like):
		return n
	case n.Kind == yamltree.Map:
		var entries []yamltree.Entry
		for _, e := range items.PairEntries(n, like) {
			if e.New == nil {
				entries = append(entries, n.Entries[n.Index(e.Key)])
			} else if e.Old != nil {
				entries = append(entries, yamltree.Entry{
					Key: like.Entries[like.Index(e.Key)].Key, Value: orderKeysLike(e.Old, e.New),
				})
			}
		}
		return yamltree.NewMap(entries, n.Span)
	case n.Kind == yamltree.List:
		list := slices.Clone(n.Items)
		for _, m := range items.Pair(n.Items, like.Items) {
			if m.Old >= 0 && m.New >= 0 {
				list[m.Old] = orderKeysLike(list[m.Old], like.Items[m.New])
			}
		}
		return yamltree.NewList(list, n.Span)
	}
	return like
}
