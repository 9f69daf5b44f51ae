package placement

import (
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// shortestRun is the least number of list items that are placed in one edit. Placing them one by one takes quadratic
// time. See BenchmarkFastPath/absorb.
const shortestRun = 8

// placeRuns is a fast path for long lists. After g has added or removed an item, it makes one edit for the items that
// the same cells add right after it, or remove from the same list. placed has the change that was just made in each
// cell.
func (d *Draft) placeRuns(g *group, placed map[*Cell]*change) {
	tried := map[string]bool{}
	for _, c := range g.cells {
		first := placed[c]
		if first == nil || !first.isItem() || len(c.changes) < shortestRun || len(c.records) == 0 {
			continue
		}
		m := c.records[len(c.records)-1]
		if tried[m.file] {
			continue
		}
		tried[m.file] = true
		if run := d.runAfter(first, g); len(run) >= shortestRun {
			e := edit{trees: map[string]*yamltree.Node{m.file: withRun(d.Tree(m.file), m.at, run)}, isRun: true}
			if outcomes := d.simulateAll(g, e, false); outcomes != nil {
				d.accept(g, e, outcomes)
			}
		}
	}
}

// runAfter returns the pending changes that continue first for the same cells as g: additions of the directly following
// items, or other removals from the same list.
func (d *Draft) runAfter(first *change, g *group) []*change {
	var run []*change
	for _, ch := range first.cell.changes {
		other := d.byKey[ch.key]
		if other == nil || !slices.Equal(parent(ch.at), parent(first.at)) || !slices.Equal(other.cells, g.cells) {
			continue
		}
		isNext := last(ch.wanted).Index == last(first.wanted).Index+1+len(run)
		if first.old == nil && ch.old == nil && isNext || first.goal == nil && ch.goal == nil && ch.moved == first.moved {
			run = append(run, ch)
			ch.cell.rememberMoved(ch)
		}
	}
	return run
}

// withRun returns root with the items of run inserted after the list item whose span is after; for removals, that list
// is a `$remove`. If root has no such item, it deletes the items of run from the lists of root.
func withRun(root *yamltree.Node, after source.Span, run []*change) *yamltree.Node {
	values := make([]*yamltree.Node, len(run))
	gone := map[source.Span]bool{}
	for i, ch := range run {
		values[i] = ch.sourceValue()
		if ch.goal == nil {
			values[i] = spell.Anchor(ch.cell.merged.raw.At(parent(ch.at)).Items, last(ch.at).Index)
			gone[ch.old.Span] = true
		}
	}
	if at, _ := yamledit.PathOf(root, after); len(at) > 0 && last(at).Index >= 0 {
		list := root.At(parent(at))
		return yamledit.Replace(root, list, yamledit.WithItems(list, last(at).Index+1, values...))
	}
	return yamledit.Transform(root, func(n *yamltree.Node) *yamltree.Node {
		left := slices.DeleteFunc(slices.Clone(n.Items), func(item *yamltree.Node) bool { return gone[item.Span] })
		switch len(left) {
		case len(n.Items):
			return n
		case 0:
			left = n.Items[:1] // the last removal decides whether the list stays
		}
		return yamltree.NewList(left, n.Span)
	})
}
