package placement

import (
	"cmp"
	"slices"
	"strconv"

	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// change is one difference between the config of a cell and the wanted one: a key or an item is added, is removed, or
// gets another value.
type change struct {
	position

	cell      *Cell
	old, goal *yamltree.Node // old is nil for an addition, and goal for a removal
	// for an added item, the number of items just before it that will be removed; it may precede them too
	slack int
	moved bool   // the item is removed to be added elsewhere
	key   string // identifies the same change across cells
}

// position locates a value in the current config and in the goal config, whose list indexes may differ.
type position struct {
	at, wanted yamltree.Path // in the current config and in the wanted one
	name       string        // the path for reports, with items by name; for an item, the path of its list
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

// compare returns the changes that turn config into the goal of c. A deferred cell has none.
func (c *Cell) compare(config *yamltree.Node) []*change {
	k := comparison{cell: c}
	if !c.Deferred {
		k.diffValues(position{}, config, c.Want)
	}
	return k.changes
}

func (k *comparison) add(ch change) {
	ch.cell = k.cell
	ch.key = k.cell.Cell.Image.Name + " " + ch.name + "\x00" + items.DataKey(ch.goal)
	if ch.isItem() {
		ch.key += items.DataKey(ch.old)
	}
	k.changes = append(k.changes, &ch)
}

func (k *comparison) diffValues(p position, old, now *yamltree.Node) {
	switch {
	case identical(old, now):
	case old == nil || now == nil || old.Kind != now.Kind || old.Kind == yamltree.Scalar:
		k.add(change{position: p, old: old, goal: now})
	case old.Kind == yamltree.List:
		k.diffLists(p, old.Items, now.Items)
	default:
		for _, e := range items.PairEntries(old, now) {
			k.diffValues(p.below(e.Key), e.Old, e.New)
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

// diffLists compares the paired items that keep their order. All others, including moved ones, become additions and
// removals.
func (k *comparison) diffLists(p position, old, now []*yamltree.Node) {
	matches := spell.PairItems(old, now)
	moved := map[*yamltree.Node]bool{}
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
			k.add(change{position: item(m.Old, j), goal: now[j], slack: m.Old - i})
		}
		for ; i < m.Old; i++ {
			k.add(change{position: item(i, j), old: old[i], moved: moved[old[i]]})
		}
		if m.Changed {
			inside := item(i, j)
			if now[j].Kind != yamltree.Scalar {
				inside.name += "[" + cmp.Or(items.Name(now[j]), strconv.Itoa(j)) + "]"
			}
			k.diffValues(inside, old[i], now[j])
		}
		i, j = i+1, j+1
	}
}

func (ch *change) isItem() bool { return last(ch.at).Index >= 0 }

func (ch *change) isInItem() bool {
	return slices.ContainsFunc(parent(ch.at), func(s yamltree.Step) bool { return s.Index >= 0 })
}

// sortOrder ranks ch: removals of moved items come first, and other removals last, so that a list or a map is not
// deleted and then created again.
func (ch *change) sortOrder() int {
	switch {
	case ch.moved:
		return -1
	case ch.goal == nil:
		return 1
	}
	return 0
}

// isOnlyChangeIn reports whether config equals the current config of the cell with ch made, and nothing else.
func (ch *change) isOnlyChangeIn(config *yamltree.Node) bool {
	current := ch.cell.merged.config
	if ch.old != nil || !ch.isItem() {
		return yamltree.Equal(config, yamledit.With(current, ch.at, ch.goal))
	}
	for back := range ch.slack + 1 {
		at := parent(ch.at).Item(last(ch.at).Index - back)
		if yamltree.Equal(config.At(at), ch.goal) && yamltree.Equal(yamledit.With(config, at, nil), current) {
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
		return ch.name + ": +" + brief(ch.goal)
	case ch.goal == nil && ch.isItem():
		return ch.name + ": -" + brief(ch.old)
	case ch.goal == nil:
		return ch.name + ": removed"
	case ch.isItem():
		return ch.name + ": -" + brief(ch.old) + " +" + brief(ch.goal)
	}
	return ch.name + ": " + brief(ch.goal)
}
