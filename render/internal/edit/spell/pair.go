package spell

import (
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// PairItems is like [items.PairInPlace] for a rendered list and its edited version. It also pairs an item whose ID was
// edited, if that item has a `${NAME}`, which a new item would lack.
func PairItems(old, now []*yamltree.Node) []items.Match {
	matches := items.PairInPlace(old, now)
	var removed []int // positions in matches, since the last pair
	for k, m := range matches {
		switch {
		case m.New < 0:
			if old[m.Old].Kind == yamltree.Map && comesFromTemplate(old[m.Old]) {
				removed = append(removed, k)
			}
		case m.Old < 0:
			at := slices.IndexFunc(removed, func(i int) bool { return isEditOf(old[matches[i].Old], now[m.New]) })
			if at >= 0 {
				matches[k] = items.Match{Old: matches[removed[at]].Old, New: m.New, Changed: true}
				matches[removed[at]].Old = -1
				removed = removed[at+1:]
			}
		case !m.Moved:
			removed = nil
		}
	}
	return slices.DeleteFunc(matches, func(m items.Match) bool { return m.Old < 0 && m.New < 0 })
}

// isEditOf reports whether the map now differs from old in only one entry, or still has one of its templates.
func isEditOf(old, now *yamltree.Node) bool {
	differing := 0
	for _, e := range items.PairEntries(old, now) {
		isEqual := yamltree.Equal(e.Old, e.New)
		if comesFromTemplate(e.Old) && (isEqual || keepsPhrase(e.Old, e.New)) {
			return true
		}
		if !isEqual {
			differing++
		}
	}
	return differing == 1 && now.Kind == yamltree.Map
}

// keepsPhrase reports whether now has two adjacent words of the text old, of which one has the value of a name.
func keepsPhrase(old, now *yamltree.Node) bool {
	words := strings.Fields(old.Value)
	for i := 1; i < len(words) && now != nil; i++ {
		phrase := words[i-1] + " " + words[i]
		if strings.Contains(now.Value, phrase) && !strings.Contains(old.Span.Text(), phrase) {
			return true
		}
	}
	return false
}

// comesFromTemplate reports whether the source of any scalar in a rendered value has a `${NAME}`, or is in a part that
// takes params.
func comesFromTemplate(value *yamltree.Node) (found bool) {
	value.Walk(func(n *yamltree.Node) {
		isInPart := n.Via != nil && n.Via.Params != nil
		found = found || n.Kind == yamltree.Scalar && (isInPart || template.Is(n.Span.Text()))
	})
	return found
}
