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
	items []*yamltree.Node
	part  Part
	// partner has for each item its position in the other list, or -1.
	partner []int
	// earlier has for each version of the list what the items were in it.
	earlier map[*yamltree.Node][]*yamltree.Node
}

func newSide(list *yamltree.Node, part Part) *side {
	return &side{list.Items, part, slices.Repeat([]int{-1}, len(list.Items)), map[*yamltree.Node][]*yamltree.Node{}}
}

// item returns the part that an item is.
func (s *side) item(i int) Part {
	return func(root *yamltree.Node) *yamltree.Node {
		list := s.part(root)
		if s.earlier[list] == nil {
			s.earlier[list] = make([]*yamltree.Node, len(s.items))
			for _, m := range items.PairInPlace(list.List(), s.items) {
				if m.Old >= 0 && m.New >= 0 {
					s.earlier[list][m.New] = list.Items[m.Old]
				}
			}
		}
		return s.earlier[list][i]
	}
}

// list merges two lists item by item.
func (m *merger) list(name string, part Part, config, sources *yamltree.Node) *yamltree.Node {
	c, s := newSide(config, part), newSide(sources, part)
	m.pair(c, s)
	merged := map[*side][]*yamltree.Node{c: make([]*yamltree.Node, len(c.items)), s: make([]*yamltree.Node, len(s.items))}
	for i, item := range c.items {
		inside, j := name, c.partner[i]
		if j < 0 {
			merged[c][i] = m.value(name, c.item(i), item, nil)
			continue
		}
		if item.Kind != yamltree.Scalar {
			inside += "[" + cmp.Or(items.Name(item), strconv.Itoa(i)) + "]"
		}
		merged[c][i] = m.value(inside, c.item(i), item, s.items[j])
		merged[s][j] = merged[c][i]
	}
	for j, item := range s.items {
		if s.partner[j] < 0 {
			merged[s][j] = m.value(name, s.item(j), nil, item)
		}
	}
	if !slices.IsSorted(slices.DeleteFunc(slices.Clone(c.partner), func(j int) bool { return j < 0 })) {
		author, doubt := m.reorderer(c)
		m.found = append(m.found, Difference{name, config, sources, author, true, doubt})
		if author == Sources {
			c, s = s, c
		}
	}
	return yamltree.NewList(interleave(merged[c], merged[s], s.partner), sources.Span)
}

// pair finds the partners: items with one name, and items that come from the same earlier one.
func (m *merger) pair(c, s *side) {
	for _, p := range items.Pair(c.items, s.items) {
		if p.Old >= 0 && p.New >= 0 && (!p.Changed || items.Key(c.items[p.Old]) == items.Key(s.items[p.New])) {
			c.partner[p.Old], s.partner[p.New] = p.New, p.Old
		}
	}
	heirs := map[string][]int{}
	for i, old := range m.ancestors(c) {
		heirs[old] = append(heirs[old], i)
	}
	for j, old := range m.ancestors(s) {
		if all := heirs[old]; len(all) > 0 {
			c.partner[all[0]], s.partner[j], heirs[old] = j, all[0], all[1:]
		}
	}
}

// ancestors yields the items without a partner that both sides once had, with the data that they had then.
func (m *merger) ancestors(s *side) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for i, partner := range s.partner {
			if partner >= 0 {
				continue
			}
			if old := m.past(s.item(i)).Value; old != nil && !yield(i, items.Data(old)) {
				return
			}
		}
	}
}

// reorderer returns who has changed the order of the items that both sides have.
func (m *merger) reorderer(c *side) (_ Author, doubt string) {
	// An order is a list of positions in the config.
	old := m.past(func(root *yamltree.Node) *yamltree.Node {
		list := c.part(root).List()
		order := make([]*yamltree.Node, len(list))
		for _, p := range items.PairInPlace(list, c.items) {
			if p.Old >= 0 && p.New >= 0 && c.partner[p.New] >= 0 {
				order[p.Old] = yamltree.NewString(strconv.Itoa(p.New), yamltree.Plain, source.Span{})
			}
		}
		return yamltree.NewList(slices.DeleteFunc(order, isNil), source.Span{})
	})
	inConfig, inSources := make([]int, len(old.Value.List())), make([]int, len(old.Value.List()))
	for k, n := range old.Value.List() {
		inConfig[k], _ = strconv.Atoi(n.Value)
		inSources[k] = c.partner[inConfig[k]]
	}
	return old.author(!slices.IsSorted(inConfig), !slices.IsSorted(inSources))
}

// interleave returns the items of the first list in its order. Each item that only the second has follows the one that
// it follows there. partner has the positions of the items of the second in the first.
func interleave(first, second []*yamltree.Node, partner []int) []*yamltree.Node {
	after, last := map[int][]*yamltree.Node{}, -1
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
