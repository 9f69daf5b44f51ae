package threeway

import (
	"cmp"
	"iter"
	"slices"
	"strconv"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// side is one of two lists that are merged.
type side struct {
	items  []*yamltree.Node
	locate Locator // finds the list in an earlier version of the tree
	// partner has for each item its position in the other list, or -1.
	partner []int
	// earlierItems caches, for each earlier version of the list, the counterpart of each item in that version, or nil.
	earlierItems map[*yamltree.Node][]*yamltree.Node
}

func newSide(list *yamltree.Node, locate Locator) *side {
	return &side{list.Items, locate, slices.Repeat([]int{-1}, len(list.Items)), map[*yamltree.Node][]*yamltree.Node{}}
}

// itemLocator returns a Locator that finds the counterpart of s.items[i] in any version of the tree.
func (s *side) itemLocator(i int) Locator {
	return func(root *yamltree.Node) *yamltree.Node {
		list := s.locate(root)
		if s.earlierItems[list] == nil {
			s.earlierItems[list] = make([]*yamltree.Node, len(s.items))
			for _, m := range items.PairInPlace(list.List(), s.items) {
				if m.Old >= 0 && m.New >= 0 {
					s.earlierItems[list][m.New] = list.Items[m.Old]
				}
			}
		}
		return s.earlierItems[list][i]
	}
}

// mergeList merges two lists item by item. The result has the order of config, unless only the sources have reordered
// the items.
func (m *merger) mergeList(name string, locate Locator, config, sources *yamltree.Node) *yamltree.Node {
	c, s := newSide(config, locate), newSide(sources, locate)
	m.pairItems(c, s)
	merged := map[*side][]*yamltree.Node{c: make([]*yamltree.Node, len(c.items)), s: make([]*yamltree.Node, len(s.items))}
	for i, item := range c.items {
		itemName := name
		j := c.partner[i]
		if j < 0 {
			merged[c][i] = m.mergeValue(name, c.itemLocator(i), item, nil)
			continue
		}
		if item.Kind != yamltree.Scalar {
			itemName += "[" + cmp.Or(items.Name(item), strconv.Itoa(i)) + "]"
		}
		merged[c][i] = m.mergeValue(itemName, c.itemLocator(i), item, s.items[j])
		merged[s][j] = merged[c][i]
	}
	for j, item := range s.items {
		if s.partner[j] < 0 {
			merged[s][j] = m.mergeValue(name, s.itemLocator(j), nil, item)
		}
	}
	if !slices.IsSorted(slices.DeleteFunc(slices.Clone(c.partner), func(j int) bool { return j < 0 })) {
		author, doubt := m.reorderAuthor(c)
		m.diffs = append(m.diffs, Difference{name, config, sources, author, true, doubt})
		if author == Sources {
			c, s = s, c
		}
	}
	return yamltree.NewList(interleave(merged[c], merged[s], s.partner), sources.Span)
}

// pairItems fills in c.partner and s.partner. It pairs items that are equal or have the same ID, and then items that
// descend from equal earlier items.
func (m *merger) pairItems(c, s *side) {
	for _, p := range items.Pair(c.items, s.items) {
		if p.Old >= 0 && p.New >= 0 &&
			(!p.Changed || items.IdentityKey(c.items[p.Old]) == items.IdentityKey(s.items[p.New])) {
			c.partner[p.Old], s.partner[p.New] = p.New, p.Old
		}
	}
	byAncestor := map[string][]int{}
	for i, old := range m.ancestors(c) {
		byAncestor[old] = append(byAncestor[old], i)
	}
	for j, old := range m.ancestors(s) {
		if all := byAncestor[old]; len(all) > 0 {
			c.partner[all[0]] = j
			s.partner[j] = all[0]
			byAncestor[old] = all[1:]
		}
	}
}

// ancestors yields the index of each unpaired item of s that both sides once had, and the [items.DataKey] of the value
// that they last agreed on.
func (m *merger) ancestors(s *side) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i, partner := range s.partner {
			if partner >= 0 {
				continue
			}
			if old := m.history(s.itemLocator(i)).Value; old != nil && !yield(i, items.DataKey(old)) {
				return
			}
		}
	}
}

// reorderAuthor returns who has changed the order of the items that both sides have, and the Doubt for the
// [Difference]. c is the side of the config.
func (m *merger) reorderAuthor(c *side) (_ Author, doubt string) {
	// Encode the order of a version as the list of the positions that its items have in the config.
	old := m.history(func(root *yamltree.Node) *yamltree.Node {
		list := c.locate(root).List()
		order := make([]*yamltree.Node, len(list))
		for _, p := range items.PairInPlace(list, c.items) {
			if p.Old >= 0 && p.New >= 0 && c.partner[p.New] >= 0 {
				order[p.Old] = yamltree.NewString(strconv.Itoa(p.New), yamltree.Plain, source.Span{})
			}
		}
		return yamltree.NewList(slices.DeleteFunc(order, isNil), source.Span{})
	})
	inConfig := make([]int, len(old.Value.List()))
	inSources := make([]int, len(old.Value.List()))
	for k, n := range old.Value.List() {
		inConfig[k], _ = strconv.Atoi(n.Value)
		inSources[k] = c.partner[inConfig[k]]
	}
	return old.author(!slices.IsSorted(inConfig), !slices.IsSorted(inSources))
}

// interleave returns the items of first in order, and inserts each item that only second has after its predecessor in
// second. partner[j] is the index of second[j] in first, or -1. Nil items are dropped.
func interleave(first, second []*yamltree.Node, partner []int) []*yamltree.Node {
	after := map[int][]*yamltree.Node{}
	last := -1
	for j, item := range second {
		if partner[j] >= 0 {
			last = partner[j]
		} else {
			after[last] = append(after[last], item)
		}
	}
	out := after[-1]
	for i, item := range first {
		out = append(append(out, item), after[i]...)
	}
	return slices.DeleteFunc(out, isNil)
}

func isNil(n *yamltree.Node) bool { return n == nil }
