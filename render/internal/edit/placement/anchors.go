package placement

import (
	"cmp"
	"maps"
	"slices"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// withAnchors proposes to make ch in the list that has the item, and to update each `$insert` that uses the item as its
// anchor. Without that, such an item could only be overridden in each fragment that inserts beside it.
func (d *Draft) withAnchors(g *group, ch *change) []edit {
	var out []edit
	for _, e := range d.inPlaceEdits(ch, d.sites(ch.cell, ch.at)) {
		for name := range e.trees {
			e.main = name
		}
		sides := []string{"after"}
		if ch.goal == nil {
			sides = append(sides, "before")
		}
		for _, side := range sides {
			if trees := d.reanchored(g, e, side); !maps.Equal(trees, e.trees) {
				out = append(out, edit{trees: trees, at: e.at, main: e.main})
			}
		}
	}
	return out
}

// reanchored returns the trees of e, plus those of the later layers whose `$insert` anchors must be updated for it. If
// an anchor is removed, side is the preferred form of the new one: "after" or "before".
func (d *Draft) reanchored(g *group, e edit, side string) map[string]*yamltree.Node {
	trees := maps.Clone(e.trees)
	seen := map[*yamltree.Node]bool{}
	for ch := range g.eachPending {
		a := anchoring{change: ch, side: side, item: ch.at}
		for len(a.item) > 0 && last(a.item).Index < 0 {
			a.item = parent(a.item)
		}
		if len(a.item) == 0 {
			break
		}
		a.list = ch.cell.merged.raw.At(parent(a.item)).List()
		sites := d.sites(ch.cell, parent(a.item))
		for i, s := range sites {
			old := s.node.Get(directives.KeyInsert)
			inherits := slices.ContainsFunc(sites[:i], func(s site) bool { return s.file == e.main })
			if old == nil || seen[old] || s.depth < len(a.item)-1 || s.file == e.main || !inherits {
				continue
			}
			seen[old] = true
			a.later = sites[i:]
			trees[s.file] = yamledit.Replace(cmp.Or(trees[s.file], d.Tree(s.file)), old,
				a.updateAll(s.key(directives.KeyInsert)))
			if trees[s.file] == d.Tree(s.file) {
				delete(trees, s.file)
			}
		}
	}
	return trees
}

// anchoring updates the anchors of an `$insert` for a change of its list.
type anchoring struct {
	*change

	item  yamltree.Path    // of the item that is added, removed or changed
	list  []*yamltree.Node // as it is merged so far
	later []site           // the sites from the `$insert` on, whose items cannot be its anchor
	side  string
}

// updateAll returns the new value of an `$insert`.
func (a anchoring) updateAll(s site) *yamltree.Node {
	old := make([]*yamltree.Node, 0, len(s.node.Items))
	now := make([]*yamltree.Node, 0, len(s.node.Items))
	for _, one := range s.items() {
		old = append(old, one.node)
		now = append(now, a.updateOne(one.node)...)
	}
	switch {
	case slices.Equal(old, now):
		return s.node
	case s.node.Kind == yamltree.List:
		return yamltree.NewList(now, s.node.Span)
	case len(now) == 1:
		return now[0]
	}
	return yamledit.List(now...)
}

// updateOne returns what replaces n, which is one entry of an `$insert`: an anchor with its items. A new item can split
// it in two.
func (a anchoring) updateOne(n *yamltree.Node) []*yamltree.Node {
	i := last(a.item).Index
	named := directives.Anchors(n)[0]
	found := directives.NewFinder(a.list).Find(named)
	switch {
	case len(found) != 1:
	case a.isItem() && a.old == nil:
		return a.splitAtNewItem(n, found[0])
	case found[0] != i:
	case a.isItem() && a.goal == nil:
		n = a.anchorAtNeighbor(n)
	default:
		list := slices.Clone(a.list)
		list[i] = yamledit.With(list[i], a.at[len(a.item):], a.sourceValue())
		if len(directives.NewFinder(list).Find(named)) == 0 {
			n = withAnchor(n, sideOf(n), spell.Anchor(list, i))
		}
	}
	return []*yamltree.Node{n}
}

// anchorAtNeighbor anchors an insert at the nearest inherited item, in place of the one that is removed.
func (a anchoring) anchorAtNeighbor(n *yamltree.Node) *yamltree.Node {
	steps := []int{-1, 1}
	if a.side == "before" {
		slices.Reverse(steps)
	}
	for _, step := range steps {
		for i := last(a.item).Index + step; 0 <= i && i < len(a.list); i += step {
			switch {
			case slices.ContainsFunc(a.later, func(s site) bool { return indexBySpan(s.node, a.list[i].Span) >= 0 }):
			case step < 0:
				return withAnchor(n, "after", spell.Anchor(a.list, i))
			default:
				return withAnchor(n, "before", spell.Anchor(a.list, i))
			}
		}
	}
	return n
}

// splitAtNewItem updates the insert n, whose anchor is a.list[index], for an added item. The items that the new one
// separates from that anchor get the new item as their anchor.
func (a anchoring) splitAtNewItem(n *yamltree.Node, index int) []*yamltree.Node {
	at := last(a.item).Index
	items := n.Get("items")
	var near, far []*yamltree.Node
	for _, item := range items.List() {
		i := slices.IndexFunc(a.list, func(n *yamltree.Node) bool { return n.Span == item.Span })
		if i < 0 || (i < at) == (index < at) {
			near = append(near, item)
		} else {
			far = append(far, item)
		}
	}
	if far == nil {
		return []*yamltree.Node{n}
	}
	moved := withAnchor(n, sideOf(n), spell.Anchor(append(slices.Clip(a.list), a.sourceValue()), len(a.list)))
	if near == nil {
		return []*yamltree.Node{moved}
	}
	with := func(n *yamltree.Node, some []*yamltree.Node) *yamltree.Node {
		return yamledit.With(n, yamledit.Keys("items"), yamltree.NewList(some, items.Span))
	}
	return []*yamltree.Node{with(n, near), with(moved, far)}
}

func sideOf(insert *yamltree.Node) string {
	if insert.Get("before") != nil {
		return "before"
	}
	return "after"
}

// withAnchor returns an insert with another anchor.
func withAnchor(insert *yamltree.Node, side string, item *yamltree.Node) *yamltree.Node {
	insert = yamledit.WithKey(insert, sideOf(insert), side)
	return yamledit.With(insert, yamledit.Keys(side), yamledit.InPlaceOf(insert.Get(side), item))
}
