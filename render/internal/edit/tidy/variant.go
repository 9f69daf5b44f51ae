package tidy

import (
	"context"

	"tailor/internal/ic"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/placement"
)

// addVariants gives new cells their configs, in files of their own.
func (t *tidier) addVariants(ctx context.Context, added []*cell, touched []yamltree.Path) error {
	isNew := func(c *cell) bool { return t.isNew[c] }
	defer t.Confine(nil)
	for _, c := range added {
		t.Confine(isNew)
		t.before[c] = [2]*node{t.raw(c)}
		if t.writeVariant(ctx, c) == nil {
			continue
		}
		t.Confine(nil) // the value of a feature, for example, can only be overridden once it is a `$default`
		if err := t.Reach(ctx); err != nil {
			return err
		}
	}
	t.Confine(isNew)
	t.cleanUp(ctx, added, touched)
	return nil
}

// writeVariant gives a new cell a fragment with all that it has and does not inherit.
func (t *tidier) writeVariant(ctx context.Context, c *cell) error {
	for _, l := range filter(c.Layers, func(l *layer) bool { return len(l.Cells) == 1 }) {
		t.spare[c] = append(t.spare[c], t.section(l, nil, "params").Keys()...) // they were copied
	}
	own := t.own(c, t.lastWith(c, "config"))
	t.reuseParts(c, own)
	t.changeLayouts([]*cell{c})
	if err := t.Admit(ctx, c); err != nil {
		return err
	}
	own, trees := t.own(c, t.lastWith(c, "config")), placement.Trees{}
	want := t.Written(c)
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
