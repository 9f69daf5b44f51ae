package placement

import (
	"slices"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// removals proposes to delete s from its file, with and without the maps and lists that become empty.
func (d *Draft) removals(s site) []edit {
	roots := spell.Pruned(d.Tree(s.file), s.at)
	out := make([]edit, len(roots))
	for i, root := range roots {
		out[i].trees = map[string]*yamltree.Node{s.file: root}
	}
	return out
}

// overrideRemovals proposes to remove what overrides an inherited value: a directive, a later value or a param.
func (d *Draft) overrideRemovals(ch *change, sites []site) []edit {
	var out []edit
	for _, s := range sites {
		if d.mayOverride(ch, s, sites) {
			out = append(out, d.removals(s)...)
		}
		for _, item := range s.key(directives.KeyRemove).items() {
			if ch.goal != nil && ch.isItem() && ch.mayMatchGoal(item.node) {
				out = append(out, d.undoRemove(ch, item)...)
			}
		}
	}
	for _, a := range d.paramAssignments(ch) {
		out = append(out, d.removals(a.site)...)
	}
	return out
}

// undoRemove proposes to take an item out of a `$remove`, together with the item that the same file has put in its
// place.
func (d *Draft) undoRemove(ch *change, item site) []edit {
	edits := d.removals(item)
	for _, e := range edits {
		if ch.old == nil {
			break
		}
		if at, ok := yamledit.PathOf(e.trees[item.file], ch.old.Span); ok {
			e.trees[item.file] = spell.Without(e.trees[item.file], at)
		}
	}
	return edits
}

// mayOverride reports whether a site may hide another value.
func (d *Draft) mayOverride(ch *change, s site, all []site) bool {
	if !s.isPlain() {
		return s.node.Get(directives.KeyInclude) == nil
	}
	isRival := func(other site) bool { return other.depth == s.depth && other.node != s.node }
	return ch.goal != nil && s.node.Kind != yamltree.Map && d.files[s.file].isFragment &&
		slices.ContainsFunc(all, isRival) &&
		s.node.Span == ch.cell.merged.raw.At(ch.at[:min(s.depth, ch.existingDepth())]).Span
}

// existingDepth returns the length of the longest part of the path that the current config has.
func (ch *change) existingDepth() int {
	if ch.old == nil {
		return len(ch.at) - 1
	}
	return len(ch.at)
}

// mayMatchGoal reports whether item, from a `$remove`, may match the list item that ch adds back.
func (ch *change) mayMatchGoal(item *yamltree.Node) bool {
	return item.Has(yamltree.HasDirective) || item.Has(yamltree.HasTemplate) || yamltree.Equal(item, ch.goal)
}
