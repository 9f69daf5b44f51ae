package axes

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// isList reports whether a value is a list, or edits one.
func isList(n *yamltree.Node) bool {
	edits := func(d directives.Directive) bool { return d.EditsList() && n.Get(d.Name) != nil }
	return n.Kind == yamltree.List || slices.ContainsFunc(directives.Table(), edits)
}

// lists joins lists and edits of lists. The directives of one map do not see each other's items, so what b does to the
// items of a is done here.
func (j joiner) lists(a, b *yamltree.Node) *yamltree.Node {
	plain := a.Kind == yamltree.List
	if plain && b.Kind == yamltree.List {
		return yamledit.WithItems(a, len(a.Items), b.Items...)
	}
	a, b = asEdit(a), asEdit(b)
	for _, o := range directives.Operands(a) {
		if o.Role == directives.NewItems && len(o.At) == 1 && o.Node.Kind == yamltree.List {
			o.Node, b = j.applyTo(o.Node, b)
			a = yamledit.With(a, o.At, o.Node)
		}
	}
	if a = j.maps(a, b); plain && len(a.Entries) == 1 {
		return a.Entries[0].Value
	}
	turn := func(e yamltree.Entry) int {
		return slices.IndexFunc(directives.Table(), func(d directives.Directive) bool { return d.Name == e.Key.Name })
	}
	inTurn := slices.SortedFunc(slices.Values(a.Entries), func(a, b yamltree.Entry) int { return turn(a) - turn(b) })
	return yamltree.NewMap(inTurn, a.Span)
}

func asEdit(n *yamltree.Node) *yamltree.Node {
	if n.Kind == yamltree.List {
		return yamledit.Map(directives.KeyAppend, n)
	}
	return n
}

// applyTo makes those edits that name an item of a list, and returns the list and the other edits.
func (j joiner) applyTo(list, edits *yamltree.Node) (_, rest *yamltree.Node) {
	key := edits.Get(directives.KeyMerge).Get("key")
	each := func(at yamltree.Path, names edit, do func(i int, n *yamltree.Node)) {
		all := edits.At(at)
		if all == nil {
			return
		}
		if all.Kind != yamltree.List {
			all = yamledit.List(all)
		}
		left := without(all.Items, func(n *yamltree.Node) bool {
			found := directives.NewFinder(list.Items).Find(cmp.Or(names(n), n))
			for _, i := range slices.Backward(found) {
				do(i, n)
			}
			return len(found) > 0
		})
		if len(left) == 0 {
			edits = yamledit.With(edits, at[:1], nil)
		} else if len(left) < len(all.Items) {
			edits = yamledit.With(edits, at, yamltree.NewList(left, all.Span))
		}
	}
	each(yamledit.Keys(directives.KeyRemove), func(n *yamltree.Node) *yamltree.Node { return n },
		func(i int, _ *yamltree.Node) { list = yamledit.With(list, yamltree.Path{}.Item(i), nil) })
	if key != nil {
		each(yamledit.Keys(directives.KeyMerge, "items"), func(n *yamltree.Node) *yamltree.Node { return byKey(n, key) },
			func(i int, n *yamltree.Node) { list = yamledit.Transform(j.ontoItem(list, i, n), settled) })
	}
	each(yamledit.Keys(directives.KeyInsert),
		func(n *yamltree.Node) *yamltree.Node { return cmp.Or(n.Get("before"), n.Get("after")) },
		func(i int, n *yamltree.Node) {
			if n.Get("after") != nil {
				i++
			}
			list = yamledit.WithItems(list, i, n.Get("items").List()...)
		})
	return list, edits
}

// settled returns a value without a `$set` around it, which overrides nothing in a new item.
func settled(n *yamltree.Node) *yamltree.Node { return cmp.Or(n.Get(directives.KeySet), n) }

// byKey returns the `$match` for the items onto which a `$merge` with a key merges an item.
func byKey(item, key *yamltree.Node) *yamltree.Node {
	var entries *yamltree.Node
	for _, name := range valuesOf(key) {
		entries = yamledit.With(entries, yamledit.Keys(name.Value), item.Get(name.Value))
	}
	return yamledit.Map(directives.KeyMatch, entries)
}

func (j joiner) ontoItem(list *yamltree.Node, i int, n *yamltree.Node) *yamltree.Node {
	return yamledit.With(list, yamltree.Path{}.Item(i), j.values(list.Items[i], n))
}

// merges joins the values of two `$merge`.
func (j joiner) merges(a, b *yamltree.Node) *yamltree.Node {
	key := a.Get("key")
	list := a.Get("items")
	if list == nil || !yamltree.Equal(key, b.Get("key")) || !yamltree.Equal(a.Get("index"), b.Get("index")) {
		return b
	}
	for i, n := range b.Get("items").List() {
		if key != nil {
			i = append(directives.NewFinder(list.Items).Find(byKey(n, key)), len(list.Items))[0]
		}
		if i < len(list.Items) {
			list = j.ontoItem(list, i, n)
		} else {
			list = yamledit.WithItems(list, len(list.Items), n)
		}
	}
	return yamledit.With(a, yamledit.Keys("items"), list)
}
