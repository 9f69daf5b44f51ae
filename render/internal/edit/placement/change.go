package placement

import (
	"cmp"
	"slices"
	"strconv"

	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// change is one difference between the config of a cell and the wanted one: a key or an item is added, is removed, or
// gets another value.
type change struct {
	position

	cell     *Cell
	old, now *yamltree.Node // nil for an addition, and for a removal
	slack    int            // how many items that will go stand before a new item; it may precede them too
	moved    bool           // the item is removed to be added elsewhere
	key      string         // is the same for the same change in other cells
}

// position is a place in two configs.
type position struct {
	at, wanted yamltree.Path // in the current config and in the wanted one
	name       string        // for people, with the names of items; for an item itself that of its list
}

func (p position) below(key string) position {
	at := p.at.Key(key)
	return position{at, p.wanted.Key(key), last(at).Below(p.name)}
}

// comparison collects the changes of a cell.
type comparison struct {
	cell    *Cell
	changes []*change
}

func (c *Cell) compare(config *yamltree.Node) []*change {
	k := comparison{cell: c}
	if !c.Deferred {
		k.values(position{}, config, c.Want)
	}
	return k.changes
}

func (k *comparison) add(ch change) {
	ch.cell, ch.key = k.cell, k.cell.Cell.Image.Name+" "+ch.name+"\x00"+items.DataKey(ch.now)
	if ch.isItem() {
		ch.key += items.DataKey(ch.old)
	}
	k.changes = append(k.changes, &ch)
}

func (k *comparison) values(p position, old, now *yamltree.Node) {
	switch {
	case identical(old, now):
	case old == nil || now == nil || old.Kind != now.Kind || old.Kind == yamltree.Scalar:
		k.add(change{position: p, old: old, now: now})
	case old.Kind == yamltree.List:
		k.lists(p, old.Items, now.Items)
	default:
		for _, e := range items.PairEntries(old, now) {
			k.values(p.below(e.Key), e.Old, e.New)
		}
	}
}

// identical reports whether two trees are equal, with their keys in the same order. That is quick to see.
func identical(a, b *yamltree.Node) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind && yamltree.SameScalar(a, b) && slices.EqualFunc(a.Items, b.Items, identical) &&
		slices.EqualFunc(a.Entries, b.Entries, func(a, b yamltree.Entry) bool {
			return a.Key.Name == b.Key.Name && identical(a.Value, b.Value)
		})
}

// lists compares the items that stay in their order, and the gaps between them.
func (k *comparison) lists(p position, old, now []*yamltree.Node) {
	matches, moved := items.PairInPlace(old, now), map[*yamltree.Node]bool{}
	for _, m := range matches {
		if m.Moved {
			moved[old[m.Old]] = true
		}
	}
	item := func(i, j int) position { return position{p.at.Item(i), p.wanted.Item(j), p.name} }
	matches = slices.DeleteFunc(matches, func(m items.Match) bool { return m.Old < 0 || m.New < 0 || m.Moved })
	i, j := 0, 0
	for _, m := range append(matches, items.Match{Old: len(old), New: len(now)}) {
		for ; j < m.New; j++ {
			k.add(change{position: item(m.Old, j), now: now[j], slack: m.Old - i})
		}
		for ; i < m.Old; i++ {
			k.add(change{position: item(i, j), old: old[i], moved: moved[old[i]]})
		}
		if m.Changed {
			inside := item(i, j)
			if now[j].Kind != yamltree.Scalar {
				inside.name += "[" + cmp.Or(items.Name(now[j]), strconv.Itoa(j)) + "]"
			}
			k.values(inside, old[i], now[j])
		}
		i, j = i+1, j+1
	}
}

func (ch *change) isItem() bool { return last(ch.at).Index >= 0 }

func (ch *change) isInItem() bool {
	return slices.ContainsFunc(parent(ch.at), func(s yamltree.Step) bool { return s.Index >= 0 })
}

// turn orders changes. Additions come before removals, so that a list or a map does not go and come back.
func (ch *change) turn() int {
	switch {
	case ch.moved:
		return -1
	case ch.now == nil:
		return 1
	}
	return 0
}

// gives reports whether a config is the current one with exactly this change.
func (ch *change) gives(config *yamltree.Node) bool {
	current := ch.cell.view.config
	if ch.old != nil || !ch.isItem() {
		return yamltree.Equal(config, yamledit.With(current, ch.at, ch.now))
	}
	for back := range ch.slack + 1 {
		at := parent(ch.at).Item(last(ch.at).Index - back)
		if yamltree.Equal(config.At(at), ch.now) && yamltree.Equal(yamledit.With(config, at, nil), current) {
			return true
		}
	}
	return false
}

// String describes the change on one line.
func (ch *change) String() string {
	const width = 40
	brief := func(n *yamltree.Node) string { return items.BriefForDiff(n, width) }
	switch {
	case ch.old == nil:
		return ch.name + ": +" + brief(ch.now)
	case ch.now == nil && ch.isItem():
		return ch.name + ": -" + brief(ch.old)
	case ch.now == nil:
		return ch.name + ": removed"
	case ch.isItem():
		return ch.name + ": -" + brief(ch.old) + " +" + brief(ch.now)
	}
	return ch.name + ": " + brief(ch.now)
}
