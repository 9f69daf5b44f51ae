package tidy

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/importer"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// listEdit returns the directives that turn an inherited list into another one. It returns nil if a new item has no
// neighbor that can serve as its anchor, or would be added to a `$default` list, which additions replace.
func (w writer) listEdit(inherited, want *node) *node {
	var changed, repeated []int
	finder := directives.NewFinder(inherited.Items)
	for _, m := range items.Pair(inherited.Items, want.Items) {
		if m.Old >= 0 && (m.New < 0 || m.Moved || m.Changed) {
			changed = append(changed, m.Old)
		} else if m.Old >= 0 && len(finder.Find(inherited.Items[m.Old])) > 1 {
			repeated = append(repeated, m.Old)
		}
	}
	if edit := w.removeAndAdd(inherited, want, changed); edit != nil || repeated == nil {
		return edit
	}
	return w.removeAndAdd(inherited, want, append(changed, repeated...)) // a repeated item is no anchor
}

// removeAndAdd is listEdit with the positions of the items to remove.
func (w writer) removeAndAdd(inherited, want *node, positions []int) *node {
	var kept, removed []*node
	finder := directives.NewFinder(inherited.Items)
	isGone := map[int]bool{}
	for _, at := range positions {
		if !isGone[at] {
			removed = append(removed, spell.Anchor(inherited.Items, at))
			for _, i := range finder.Find(removed[len(removed)-1]) { // `$remove` takes all equal items
				isGone[i] = true
			}
		}
	}
	for i, item := range inherited.Items {
		if !isGone[i] {
			kept = append(kept, item)
		}
	}
	added := importer.Additions(yamledit.List(kept...), want, w.plain && removed == nil)
	switch {
	case added != nil && len(inherited.Items) > 0 && w.defaults[inherited.Items[0].Span]:
		return nil
	case removed == nil:
		return added
	case added == nil && len(kept) < len(want.Items):
		return nil
	}
	return yamledit.WithEntry(added, 0, yamledit.Entry(directives.KeyRemove, yamledit.List(removed...)))
}

// eachOverride visits the `$set`, `$replace` and `$unset` of a config that are outside of lists, with their paths.
func eachOverride(at yamltree.Path, n *node, visit func(yamltree.Path, *node)) {
	if n != nil && directives.Displaces(n) {
		visit(at, n)
	} else if isMap(n) {
		for _, e := range n.Entries {
			eachOverride(at.Key(e.Key.Name), e.Value, visit)
		}
	}
}

// editLists turns a `$set` or `$replace` of a whole list into an edit of the inherited list. An override from before
// this run may be meant to keep items out, so it is rewritten only if this run has changed the list and it has all
// inherited items.
func (t *tidier) editLists(edited []*cell) {
	for _, l := range t.affectedLayers(edited) {
		eachOverride(nil, t.writtenAt(l, nil, "config"), func(at yamltree.Path, n *node) {
			inLayer := slices.Concat(yamledit.Keys("config"), at)
			old := t.Original(l.File).At(l.At).At(inLayer)
			isOld := old != nil && directives.Displaces(old)
			list := cmp.Or(n.Get(directives.KeyReplace), directives.Body(n))
			if list.Kind != yamltree.List || isOld && t.touched[inLayer.String()] == nil {
				return
			}
			inherited := t.inherited(l.Cells[0], l, nil).At(at)
			if len(inherited.List()) == 0 {
				return
			}
			edit := t.writerFor(l.Cells).listEdit(inherited, list)
			if edit == nil || isOld && edit.Get(directives.KeyRemove) != nil {
				return
			}
			root := yamledit.With(t.Tree(l.File), slices.Concat(l.At, inLayer), edit)
			step := placement.Step{Trees: placement.Trees{l.File: root}, Cells: l.Cells}
			if isOld {
				step.Says = at.String() + ": extends the inherited list again"
			}
			t.Apply(step)
		})
	}
}
