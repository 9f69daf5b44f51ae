package tidy

import (
	"context"

	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// addVariants gives new cells their configs, in files of their own wherever that is possible.
func (t *tidier) addVariants(ctx context.Context, added []*cell, touched []yamltree.Path) error {
	isNew := func(c *cell) bool { return t.isNew[c] }
	for _, c := range added {
		t.before[c] = [2]*node{t.rawConfig(c)}
		var err error
		t.ConfineToNewCells(isNew, func() { err = t.writeVariant(ctx, c) })
		if err != nil {
			err = t.Reach(ctx) // the value of a feature, for example, must first become a `$default`
		}
		if err != nil {
			return err
		}
	}
	t.ConfineToNewCells(isNew, func() { t.cleanUp(ctx, added, touched) })
	return nil
}

// writeVariant writes all that the new cell c needs and does not inherit into a fragment of its own.
func (t *tidier) writeVariant(ctx context.Context, c *cell) error {
	for _, l := range filter(c.Layers, func(l *layer) bool { return len(l.Cells) == 1 }) {
		t.maybeUnusedParams[c] = append(t.maybeUnusedParams[c], t.writtenAt(l, nil, "params").Keys()...) // they were copied
	}
	own := t.exclusiveLayer(c, t.lastLayerWith(c, "config"))
	t.reuseParts(c, own)
	t.changeLayouts([]*cell{c})
	if err := t.Admit(ctx, c); err != nil {
		return err
	}
	own = t.exclusiveLayer(c, t.lastLayerWith(c, "config"))
	trees := placement.Trees{}
	want := withInheritedItems(t.GoalAsSource(c), t.resultAfter(c, own, nil))
	if raw, filled := t.layout(c); ic.IsLayout(raw) {
		if _, isAlike := scalarDiffs(nil, filled, wantedLayout(c)); isAlike { // placement overrides single values
			want = yamledit.With(want, yamledit.Keys(ic.LayoutKey), raw)
		}
	}
	if later := factsOf(t.rawConfig(c)).minus(factsOf(t.resultAfter(c, own, nil))); len(later) > 0 { // of features
		isLater := later.containsFunc()
		want = filterFacts(want, func(f fact) bool { return !isLater(f) })
	}
	if !want.Has(yamltree.HasDirective) { // otherwise placement reports that a config cannot have directives
		t.restate(t.writerFor([]*cell{c}), c, own, trees, want)
		if t.Apply(placement.Step{Trees: trees, Cells: []*cell{c}, Changes: true, Says: "its other values"}) {
			t.newFragments[c] = own
		}
	}
	return t.Reach(ctx)
}

// withInheritedItems returns want with each changed list item that has an ID replaced by its inherited version. Package
// placement then writes the change as a `$merge` onto that item; a full copy would miss later edits of it.
func withInheritedItems(want, inherited *node) *node {
	if inherited == nil {
		return want
	}
	for _, key := range want.Keys() {
		if key != ic.LayoutKey {
			want = yamledit.With(want, yamledit.Keys(key), withInheritedItems(want.Get(key), inherited.Get(key)))
		}
	}
	for _, m := range items.Pair(inherited.Items, want.Items) {
		if !m.Changed {
			continue
		}
		if id := spell.IDOf(inherited.Items, m.Old); id != nil && yamltree.Equal(id, spell.IDOf(want.Items, m.New)) {
			want = yamledit.With(want, yamltree.Path{}.Item(m.New), inherited.Items[m.Old])
		}
	}
	return want
}
