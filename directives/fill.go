package directives

import (
	"slices"

	"tailor/internal/yamltree"
)

// filledValue is the result of filling in a value. The latest result for each small value is cached, see
// [Names.Follow].
type filledValue struct {
	node       *yamltree.Node
	typeSource *yamltree.Node // only for scalars, see [Names.typeSource]
}

const (
	// maxCachedSize is the size, in nodes, of the largest value whose filled result is cached. Larger values are
	// usually merged anew for each cell, so they would miss the cache.
	maxCachedSize = 8
	// maxCachedValues is the maximum number of entries in Names.valueCache.
	maxCachedValues = 1024
)

// Follow makes n take over the cache of earlier, the Names of a previous cell, so that small values that fill in to the
// same result share their nodes. earlier may be nil, and must not be used afterwards.
func (n *Names) Follow(earlier *Names) {
	if earlier == nil || earlier.valueCache == nil || len(earlier.valueCache) >= maxCachedValues {
		n.valueCache = map[*yamltree.Node]filledValue{}
		return
	}
	n.valueCache, n.paramCache = earlier.valueCache, earlier.paramCache
	clear(n.paramCache)
}

// fillValue returns n with its names filled in. For a small value it returns the cached node if the result is
// unchanged.
func (f *filler) fillValue(n *yamltree.Node) *yamltree.Node {
	if !n.Has(yamltree.HasTemplate) {
		return n
	}
	var cached, out filledValue
	cacheable := f.valueCache != nil && n.Size() <= maxCachedSize
	if cacheable {
		cached = f.valueCache[n]
	}
	switch n.Kind {
	case yamltree.Map:
		out.node = f.fillMap(n, cached.node)
	case yamltree.List:
		out.node = f.fillList(n, cached.node)
	default:
		out = f.fillScalar(n, cached)
	}
	if cacheable && out != cached && len(f.valueCache) < maxCachedValues {
		f.valueCache[n] = out
	}
	return out.node
}

// fillMap fills in the values of the map n. It returns last, the cached result or nil, if that has the same entries.
func (f *filler) fillMap(n, last *yamltree.Node) *yamltree.Node {
	var buf [32]yamltree.Entry
	entries := append(buf[:0], n.Entries...)
	for i, e := range entries {
		entries[i].Value = f.fillChild(e.Value, yamltree.Step{Key: e.Key.Name, Index: -1})
	}
	if last != nil && slices.Equal(entries, last.Entries) {
		return last
	}
	return inheritVia(n, yamltree.NewMap(append([]yamltree.Entry(nil), entries...), n.Span))
}

// fillList fills in the items of the list n. It returns last, the cached result or nil, if that has the same items.
func (f *filler) fillList(n, last *yamltree.Node) *yamltree.Node {
	items := slices.Clone(n.Items)
	for i, item := range items {
		items[i] = f.fillChild(item, yamltree.Step{Index: i})
	}
	if last != nil && slices.Equal(items, last.Items) {
		return last
	}
	return inheritVia(n, yamltree.NewList(items, n.Span))
}

// fillScalar fills in the string n. It returns last, the cached result, if that is unchanged, and n itself after a
// fault.
func (f *filler) fillScalar(n *yamltree.Node, last filledValue) filledValue {
	if f.paramsOnly && !slices.ContainsFunc(UsedNames(n), f.hasParam) {
		return filledValue{node: n}
	}
	text, ok := f.fillText(n)
	switch from := f.typeSource(n); {
	case !ok:
		return filledValue{node: n}
	case last.typeSource == from && last.node.Value == text:
		return last
	case from.Style == yamltree.Plain && !from.Has(yamltree.HasTemplate):
		return filledValue{inheritVia(n, yamltree.NewScalar(text, from.Type, yamltree.Plain, n.Span)), from}
	default:
		return filledValue{inheritVia(n, yamltree.NewString(text, n.Style, n.Span)), from}
	}
}

// fillChild is fillValue for n, the value at step s below the current path.
func (f *filler) fillChild(n *yamltree.Node, s yamltree.Step) *yamltree.Node {
	if !n.Has(yamltree.HasTemplate) {
		return n
	}
	f.path = append(f.path, s)
	out := f.fillValue(n)
	f.path = f.path[:len(f.path)-1]
	return out
}
