package diff

import (
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// edit is one difference between two trees: a value that is another one, or an item that only one of two lists has.
type edit struct {
	path      yamltree.Path // of the value, or of the list, as the second tree has it
	isItem    bool
	old, now  *yamltree.Node // nil where there is none
	was, here yamltree.Path  // where old and now are
	matches   []items.Match  // the items of a list that is one edit
}

// comparer finds the edits between the trees of two cells. Values that differ by the slug in them are the same.
type comparer struct {
	oldSlug, slug string
	edits         []edit
}

// values compares the values at a place.
func (c *comparer) values(was, here yamltree.Path, old, now *yamltree.Node) {
	switch {
	case yamltree.Equal(old, now) || c.sameText(old, now):
	case is(old, yamltree.Map) && is(now, yamltree.Map):
		for _, e := range items.PairEntries(old, now) {
			c.values(was.Key(e.Key), here.Key(e.Key), e.Old, e.New)
		}
	case is(old, yamltree.List) && is(now, yamltree.List), old == nil && isPlain(now), now == nil && isPlain(old):
		c.lists(was, here, old, now)
	default:
		c.edits = append(c.edits, edit{path: here, old: old, now: now, was: was, here: here})
	}
}

func is(n *yamltree.Node, kind yamltree.Kind) bool { return n != nil && n.Kind == kind }

// isPlain reports whether a value is a list of scalars. When such a list is added or removed, its items are shown.
func isPlain(n *yamltree.Node) bool {
	return is(n, yamltree.List) && len(n.Items) > 0 &&
		!slices.ContainsFunc(n.Items, func(item *yamltree.Node) bool { return item.Kind != yamltree.Scalar })
}

func (c *comparer) sameText(old, now *yamltree.Node) bool {
	return c.oldSlug != c.slug && is(old, yamltree.Scalar) && is(now, yamltree.Scalar) && old.Type == now.Type &&
		strings.ReplaceAll(old.Value, c.oldSlug, c.slug) == now.Value
}

// lists finds the items that only one of two lists has, and compares those that belong together. When items changed
// their places, the whole list is one edit. So it is when an item goes and an equal one stays.
func (c *comparer) lists(was, here yamltree.Path, old, now *yamltree.Node) {
	before := c.withNewSlug(old).List()
	after := now.List()
	matches := items.Pair(before, after)
	stays := make(map[string]bool, len(after))
	for _, item := range after {
		stays[items.DataKey(item)] = true
	}
	if slices.ContainsFunc(matches, func(m items.Match) bool {
		return m.Moved || m.New < 0 && stays[items.DataKey(before[m.Old])]
	}) {
		c.edits = append(c.edits, edit{path: here, old: old, now: now, was: was, here: here, matches: matches})
		return
	}
	var removed, added []edit
	for _, m := range matches {
		switch {
		case m.New < 0:
			removed = append(removed, edit{path: here, isItem: true, old: old.Items[m.Old], was: was.Item(m.Old)})
		case m.Old < 0:
			added = append(added, edit{path: here, isItem: true, now: after[m.New], here: here.Item(m.New)})
		case m.Changed:
			c.values(was.Item(m.Old), here.Item(m.New), old.Items[m.Old], after[m.New])
		}
	}
	c.edits = append(append(c.edits, removed...), added...)
}

// withNewSlug returns an old value with the new slug in its texts.
func (c *comparer) withNewSlug(tree *yamltree.Node) *yamltree.Node {
	if c.oldSlug == c.slug {
		return tree
	}
	return yamledit.RewriteScalars(tree, func(text string) string { return strings.ReplaceAll(text, c.oldSlug, c.slug) })
}
