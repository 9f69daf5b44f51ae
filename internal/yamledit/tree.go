package yamledit

import (
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// Keys returns the path that consists of the given map keys. For example, Keys("os", "hostname") is `os.hostname`.
func Keys(names ...string) yamltree.Path {
	var p yamltree.Path
	for _, name := range names {
		p = p.Key(name)
	}
	return p
}

// newSpan returns a unique span whose text is style. A map or a list is printed in the style of the text of its span:
// "[...]" selects brackets, and "" selects block style.
func newSpan(style string) source.Span { return (&source.File{Text: style}).Span(0, len(style)) }

// String makes a string, which has quotes only if it needs them.
func String(value string) *yamltree.Node {
	return yamltree.NewString(value, yamltree.Plain, newSpan(""))
}

// Value parses yaml, which must be valid. Its maps and lists keep their brackets when they are printed.
func Value(yaml string) *yamltree.Node {
	n, _ := yamltree.Parse(source.New("", []byte(yaml)))
	return n
}

// List makes a list.
func List(items ...*yamltree.Node) *yamltree.Node { return yamltree.NewList(items, newSpan("")) }

// Map makes a map with one entry.
func Map(key string, value *yamltree.Node) *yamltree.Node { return With(nil, Keys(key), value) }

// Entry makes an entry of a map.
func Entry(key string, value *yamltree.Node) yamltree.Entry {
	return yamltree.Entry{Key: &yamltree.Key{Name: key, Style: String(key).Style}, Value: value}
}

// Inline returns a copy of the map or list n that is printed in brackets, unless one of its values would need quotes
// there or it is too long for one line.
func Inline(n *yamltree.Node) *yamltree.Node {
	out := *n
	out.Span = newSpan("[...]")
	if n.Kind == yamltree.Map {
		out.Span = newSpan("{ ... }")
	}
	return &out
}

// orEmpty returns n, or an empty map if n is nil or null.
func orEmpty(n *yamltree.Node) *yamltree.Node {
	if n.IsNull() {
		return yamltree.NewMap(nil, newSpan(""))
	}
	return n
}

// With returns a copy of root in which the path at leads to value. Missing keys are added at the end of their maps; the
// items on the path must exist. A nil value removes the key or the item.
func With(root *yamltree.Node, at yamltree.Path, value *yamltree.Node) *yamltree.Node {
	if len(at) == 0 {
		return value
	}
	root = orEmpty(root)
	if i := at[0].Index; i >= 0 {
		items := slices.Clone(root.Items)
		if items[i] = With(items[i], at[1:], value); items[i] == nil {
			items = slices.Delete(items, i, i+1)
		}
		return yamltree.NewList(items, root.Span)
	}
	entries := slices.Clone(root.Entries)
	i := root.Index(at[0].Key)
	if i < 0 {
		i = len(entries)
		entries = append(entries, Entry(at[0].Key, nil))
	}
	if entries[i].Value = With(entries[i].Value, at[1:], value); entries[i].Value == nil {
		entries = slices.Delete(entries, i, i+1)
	}
	return yamltree.NewMap(entries, root.Span)
}

// WithItems returns a copy of list with items inserted at the index at.
func WithItems(list *yamltree.Node, at int, items ...*yamltree.Node) *yamltree.Node {
	return yamltree.NewList(slices.Insert(slices.Clone(list.Items), at, items...), list.Span)
}

// WithEntry returns a copy of the map m with e inserted at the index at.
func WithEntry(m *yamltree.Node, at int, e yamltree.Entry) *yamltree.Node {
	m = orEmpty(m)
	return yamltree.NewMap(slices.Insert(slices.Clone(m.Entries), at, e), m.Span)
}

// WithKey returns a copy of the map m with the key old renamed to name. It returns m if there is no such key.
func WithKey(m *yamltree.Node, old, name string) *yamltree.Node {
	if m.Get(old) == nil {
		return m
	}
	entries := slices.Clone(m.Entries)
	key := Entry(name, nil).Key
	e := &entries[m.Index(old)]
	key.Span = e.Key.Span
	e.Key = key
	return yamltree.NewMap(entries, m.Span)
}

// Transform returns a tree in which each node is replaced by what change returns for it, from the leaves up. Subtrees
// without a change stay the same nodes.
func Transform(n *yamltree.Node, change func(*yamltree.Node) *yamltree.Node) *yamltree.Node {
	if n == nil {
		return nil
	}
	entries := slices.Clone(n.Entries)
	items := slices.Clone(n.Items)
	for i, e := range entries {
		entries[i].Value = Transform(e.Value, change)
	}
	for i, item := range items {
		items[i] = Transform(item, change)
	}
	switch {
	case !slices.Equal(entries, n.Entries):
		n = yamltree.NewMap(entries, n.Span)
	case !slices.Equal(items, n.Items):
		n = yamltree.NewList(items, n.Span)
	}
	return change(n)
}

// RewriteScalars returns tree with the text of each scalar replaced by the result of change. change is also called with
// "" for each map and list, and must then return "".
func RewriteScalars(tree *yamltree.Node, change func(string) string) *yamltree.Node {
	return Transform(tree, func(n *yamltree.Node) *yamltree.Node {
		if text := change(n.Value); text != n.Value {
			return yamltree.NewScalar(text, n.Type, n.Style, n.Span)
		}
		return n
	})
}

// Repeats reports whether a tree has a node more than once, as it does when an alias repeats it.
func Repeats(root, n *yamltree.Node) bool {
	count := 0
	root.Walk(func(other *yamltree.Node) {
		if other == n {
			count++
		}
	})
	return count > 1
}

// Replace returns root with every occurrence of the node old replaced by now.
func Replace(root, old, now *yamltree.Node) *yamltree.Node {
	return Transform(root, func(n *yamltree.Node) *yamltree.Node {
		if n == old {
			return now
		}
		return n
	})
}

// PathOf returns the path of the first value in root whose span is at, and whether there is such a value.
func PathOf(root *yamltree.Node, at source.Span) (yamltree.Path, bool) {
	if root == nil || root.Span == at {
		return nil, root != nil
	}
	for _, e := range root.Entries {
		if below, ok := PathOf(e.Value, at); ok {
			return append(Keys(e.Key.Name), below...), true
		}
	}
	for i, item := range root.Items {
		if below, ok := PathOf(item, at); ok {
			return append(yamltree.Path{}.Item(i), below...), true
		}
	}
	return nil, false
}

// InPlaceOf returns a copy of value with the span of old, so that [Document.Rewrite] writes it on the line of old and
// keeps its comments.
func InPlaceOf(old, value *yamltree.Node) *yamltree.Node {
	out := *value
	out.Span = old.Span
	return &out
}
