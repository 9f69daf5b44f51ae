package tidy

import (
	"slices"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/placement"
)

// reuseParts copies each `$use`, `$include` and `$text` of the image's other fragments into own, the layer of the new
// cell c, if that adds values that c wants and no others. It skips disk layouts.
func (t *tidier) reuseParts(c *cell, own *layer) {
	isWanted := factsOf(c.Want).containsFunc()
	tried := map[string]bool{}
	counts := func(trees placement.Trees) (right, wrong int) {
		all := factsOf(t.Filled(c, trees))
		right = len(filter(all, isWanted))
		return right, len(all) - right
	}
	for _, l := range layersOf(c.Layers[0].Cells) {
		eachReference(nil, t.writtenAt(l, nil, "config"), func(at yamltree.Path, n *node) {
			key := at.String() + items.DataKey(n)
			if tried[key] || slices.Contains(c.Layers, l) || c.Want.At(at) == nil || len(at) > 0 && at[0].Key == ic.LayoutKey {
				return
			}
			tried[key] = true
			trees := placement.Trees{}
			t.setWritten(own, trees, axes.Join(t.writtenAt(own, nil, "config"), yamledit.With(nil, at, n)), "config")
			right, wrong := counts(nil)
			if more, others := counts(trees); more > right && others <= wrong {
				t.Apply(placement.Step{Trees: trees, Cells: []*cell{c}, Changes: true})
			}
		})
	}
}

// eachReference visits each `$include` and `$text` that is the value of a key, and each file of a `$use` alone.
func eachReference(at yamltree.Path, n *node, visit func(yamltree.Path, *node)) {
	if n.Get(directives.KeyInclude) != nil || n.Get(directives.KeyText) != nil {
		visit(at, n)
	}
	if !isMap(n) {
		return
	}
	for _, e := range n.Entries {
		switch {
		case e.Key.Name != directives.KeyUse:
			eachReference(at.Key(e.Key.Name), e.Value, visit)
		case e.Value.Kind != yamltree.List:
			visit(at, yamledit.Map(directives.KeyUse, e.Value))
		default:
			for _, part := range e.Value.Items {
				visit(at, yamledit.Map(directives.KeyUse, yamledit.Inline(yamledit.List(part))))
			}
		}
	}
}

// inlineParts replaces the `$use` in the fragment of a single edited cell with the values that the cell still needs, if
// it overrides more than half of what the parts provide.
func (t *tidier) inlineParts(edited []*cell) {
	const fewest = 3
	for _, l := range filter(layersOf(edited), func(l *layer) bool { return len(l.Cells) == 1 }) {
		c := l.Cells[0]
		old := t.writtenAt(l, nil, "config")
		trees := placement.Trees{}
		if old.Get(directives.KeyUse) == nil || countOverrides(old) < fewest {
			continue
		}
		want := t.resultAfter(c, l, nil)
		t.setWritten(l, trees, yamledit.Map(directives.KeyUse, old.Get(directives.KeyUse)), "config")
		given := factsOf(t.resultAfter(c, l, trees)).minus(factsOf(t.inherited(c, l, nil)))
		if gone := given.minus(factsOf(want)); 2*len(gone) <= len(given) ||
			!slices.ContainsFunc(gone, t.lost[c].containsFunc()) {
			continue
		}
		t.setWritten(l, trees, nil, "config")
		t.restate(t.writerFor(l.Cells), c, l, trees, want)
		t.Apply(placement.Step{Trees: trees, Cells: l.Cells, Says: "the rest of its parts"})
	}
}
