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
		t.before[c] = [2]*node{t.raw(c)}
		var err error
		t.Confined(isNew, func() { err = t.writeVariant(ctx, c) })
		if err != nil {
			err = t.Reach(ctx) // the value of a feature, for example, must first become a `$default`
		}
		if err != nil {
			return err
		}
	}
	t.Confined(isNew, func() { t.cleanUp(ctx, added, touched) })
	return nil
}

// writeVariant gives a new cell a fragment with all that it has and does not inherit.
func (t *tidier) writeVariant(ctx context.Context, c *cell) error {
	for _, l := range filter(c.Layers, func(l *layer) bool { return len(l.Cells) == 1 }) {
		t.maybeUnusedParams[c] = append(t.maybeUnusedParams[c], t.section(l, nil, "params").Keys()...) // they were copied
	}
	own := t.own(c, t.lastWith(c, "config"))
	t.reuseParts(c, own)
	t.changeLayouts([]*cell{c})
	if err := t.Admit(ctx, c); err != nil {
		return err
	}
	own, trees := t.own(c, t.lastWith(c, "config")), placement.Trees{}
	want := withInheritedItems(t.Written(c), t.upTo(c, own, nil))
	if raw, filled := t.layout(c); ic.IsLayout(raw) {
		if _, isAlike := differences(nil, filled, wantedLayout(c)); isAlike { // placement overrides single values
			want = yamledit.With(want, yamledit.Keys(ic.LayoutKey), raw)
		}
	}
	if later := factsOf(t.raw(c)).minus(factsOf(t.upTo(c, own, nil))); len(later) > 0 { // of features
		isLater := later.has()
		want = sift(want, func(f fact) bool { return !isLater(f) })
	}
	if !want.Has(yamltree.HasDirective) { // placement says why it cannot be
		t.restate(t.writerFor([]*cell{c}), c, own, trees, want)
		if t.Take(placement.Step{Trees: trees, Cells: []*cell{c}, Changes: true, Says: "the new config"}) {
			t.written[c] = own
		}
	}
	return t.Reach(ctx)
}

// withInheritedItems returns a wanted config in which each changed item with a name is still the inherited one.
// Placement then merges the change onto that item, where a copy would miss later edits of it.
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
