package items

import (
	"slices"

	"tailor/internal/textdiff"
	"tailor/internal/yamltree"
)

// Match is an item with its positions in two lists. Old is -1 for an added item, and New for a removed one.
type Match struct {
	Old, New int
	// Changed says that both lists have the item, with different data.
	Changed bool
	// Moved says that both lists have the item, and that its position relative to the other items has changed.
	Moved bool
}

// Pair returns a Match for each item of two lists, in the order of the second. A removed item comes after the unmoved
// one that was before it. The first rule that fits pairs two items:
//
//  1. They are equal.
//  2. They have the same [ID].
//  3. They are maps between the same neighbors, no decisive ID key differs, and they share an entry or are the only
//     unpaired items there.
func Pair(old, now []*yamltree.Node) []Match {
	before, after := keysOf(old, DataKey), keysOf(now, DataKey)
	p := pairInOrder(before, after)
	if slices.Contains(p.newOf, -1) && slices.Contains(p.oldOf, -1) {
		p.pairByKey(before, after)
		p.pairByKey(keysOf(old, IdentityKey), keysOf(now, IdentityKey))
		p.pairByPosition(old, now)
	}
	out := p.matches()
	for i, m := range out {
		out[i].Changed = m.Old >= 0 && m.New >= 0 && before[m.Old] != after[m.New]
	}
	return out
}

func keysOf(list []*yamltree.Node, key func(*yamltree.Node) string) []string {
	out := make([]string, len(list))
	for i, item := range list {
		out[i] = key(item)
	}
	return out
}

// pairing has, for each position in one list, the position in the other list or -1.
type pairing struct{ newOf, oldOf []int }

// link pairs the item at position old in the old list with the item at position now in the new list.
func (p pairing) link(old, now int) { p.newOf[old], p.oldOf[now] = now, old }

// pairInOrder returns the pairing for a common subsequence of old and now, see [textdiff.Common].
func pairInOrder[K comparable](old, now []K) pairing {
	p := pairing{slices.Repeat([]int{-1}, len(old)), slices.Repeat([]int{-1}, len(now))}
	for _, at := range textdiff.Common(old, now) {
		p.link(at[0], at[1])
	}
	return p
}

// pairByKey pairs the unpaired items that have equal keys. Items with a repeated key are paired in order.
func (p pairing) pairByKey(old, now []string) {
	unpaired := map[string][]int{}
	for k, key := range now {
		if p.oldOf[k] < 0 {
			unpaired[key] = append(unpaired[key], k)
		}
	}
	for i, key := range old {
		if at := unpaired[key]; p.newOf[i] < 0 && len(at) > 0 {
			p.link(i, at[0])
			unpaired[key] = at[1:]
		}
	}
}

// pairByPosition pairs the unpaired maps that lie between the same two unmoved neighbors.
func (p pairing) pairByPosition(old, now []*yamltree.Node) {
	var removed, added []int
	for _, m := range append(p.matches(), Match{}) {
		switch {
		case m.New < 0:
			removed = append(removed, m.Old)
		case m.Old < 0:
			added = append(added, m.New)
		case !m.Moved:
			if len(removed) == 1 && len(added) == 1 && MayBeSame(old[removed[0]], now[added[0]]) {
				p.link(removed[0], added[0])
			} else if len(removed) > 0 {
				p.pairBySharedEntry(old, now, removed, added)
			}
			removed, added = removed[:0], added[:0]
		}
	}
}

// pairBySharedEntry pairs each removed map with the first unpaired added map that shares its rarest entry. removed
// holds indexes of old, and added holds indexes of now.
func (p pairing) pairBySharedEntry(old, now []*yamltree.Node, removed, added []int) {
	unpaired := map[[2]string][]int{}
	for _, k := range added {
		for _, e := range now[k].Entries {
			entry := [2]string{e.Key.Name, DataKey(e.Value)}
			unpaired[entry] = append(unpaired[entry], k)
		}
	}
	for _, i := range removed {
		var rarest []int
		for _, e := range old[i].Entries {
			entry := [2]string{e.Key.Name, DataKey(e.Value)}
			at := unpaired[entry]
			for len(at) > 0 && p.oldOf[at[0]] >= 0 {
				at = at[1:]
			}
			unpaired[entry] = at
			if len(at) > 0 && MayBeSame(old[i], now[at[0]]) && (rarest == nil || len(at) < len(rarest)) {
				rarest = at
			}
		}
		if rarest != nil {
			p.link(i, rarest[0])
		}
	}
}

// matches returns the pairs and the unpaired items in the order that [Pair] documents, without setting Changed. It
// marks as few pairs as possible as moved.
func (p pairing) matches() []Match {
	positions := make([]int, len(p.newOf))
	for i := range positions {
		positions[i] = i
	}
	out := make([]Match, 0, max(len(p.newOf), len(p.oldOf))+1)
	i, k := 0, 0
	for _, kept := range append(textdiff.Common(positions, p.oldOf), [2]int{len(p.newOf), len(p.oldOf)}) {
		for ; i < kept[0]; i++ {
			if p.newOf[i] < 0 {
				out = append(out, Match{Old: i, New: -1})
			}
		}
		for ; k < kept[1]; k++ {
			out = append(out, Match{Old: p.oldOf[k], New: k, Moved: p.oldOf[k] >= 0})
		}
		out = append(out, Match{Old: i, New: k})
		i, k = i+1, k+1
	}
	return out[:len(out)-1] // drop the sentinel for the ends of the lists
}
