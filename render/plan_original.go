package render

import (
	"cmp"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// warnOfOriginalOrder warns about cells whose merged data differs from what the original tailor produces. The original
// merges fragments of equal rank by name, and this tailor in the order of the matrix.
func (plan *Plan) warnOfOriginalOrder() {
	if !plan.w.forOriginal {
		return
	}
	var img *Image
	var mergers [2]*directives.Merger
	for _, c := range plan.Cells {
		if !c.mergeable || slices.IsSortedFunc(c.Layers, originalOrder) || plan.w.Context().Err() != nil {
			continue
		}
		if c.Image != img {
			img = c.Image
			mergers = [2]*directives.Merger{setupPhase: directives.New(nil), configPhase: c.Image.Merger()}
		}
		for phase, m := range mergers {
			if first, second := c.orderSensitiveLayers(m, phase); first != nil {
				c.addTo(plan.w.report, originalOrderWarning(first, second))
			}
		}
	}
}

// originalOrder compares two layers by the merge order of the original tailor: by rank, then by axis values. If a path
// has `,` or `!`, which the original cannot parse, it compares the ranks only.
func originalOrder(a, b *Layer) int {
	if a.rank != b.rank || a.Fragment == nil || strings.ContainsAny(a.Path+b.Path, ",!") {
		return cmp.Compare(a.rank, b.rank)
	}
	return slices.Compare(a.Fragment.When[0].Values, b.Fragment.When[0].Values)
}

// orderSensitiveLayers returns two layers, in this tailor's order, that the original tailor merges in the opposite
// order, with a different result in phase. It returns nil, nil if both orders give the same data.
func (c *Cell) orderSensitiveLayers(m *directives.Merger, phase int) (first, second *Layer) {
	ours, _ := m.Merge(c.phaseLayers(phase))
	differs := func(layers []*Layer) bool {
		theirs, found := m.Merge((&Cell{Image: c.Image, Layers: layers, overrides: c.overrides}).phaseLayers(phase))
		return len(found) == 0 && !yamltree.Equal(ours, theirs)
	}
	if !differs(slices.SortedStableFunc(slices.Values(c.Layers), originalOrder)) {
		return nil, nil
	}
	layers := slices.Clone(c.Layers)
	for end := range layers { // sort by swapping neighbors, until a swap changes the data
		for i := end; i > 0 && originalOrder(layers[i-1], layers[i]) > 0; i-- {
			layers[i-1], layers[i] = layers[i], layers[i-1]
			if differs(layers) {
				return layers[i], layers[i-1]
			}
		}
	}
	return nil, nil
}

// originalOrderWarning returns the warning that the original tailor merges second before first, with a different
// result.
func originalOrderWarning(first, second *Layer) diag.Diagnostic {
	label := func(l *Layer, text string) diag.Label {
		return diag.Label{Span: source.NewPath(l.file.Path).Whole(), Text: text}
	}
	return diag.Diagnostic{
		Severity: diag.Warning, Code: CodeOriginalOrder,
		Message: "the original tailor merges `" + second.Path + "` before `" + first.Path + "`, which gives a " +
			"different result",
		Labels: []diag.Label{label(second, "merged second here"), label(first, "merged first here")},
		Help: "`$set` the result that you want in a fragment for the values that both share; if this order is right, add " +
			"`warnings: { " + string(CodeOriginalOrder) + ": off }` to tailor.yaml",
	}
}

// withoutLateOutputNames returns the list outputs without the `name` keys that use `${format}` or `${slug}`, which have
// no value yet while the outputs are read. `name` is a setting for the builds of the original tailor.
func withoutLateOutputNames(outputs *yamltree.Node) *yamltree.Node {
	isLate := func(name string) bool { return name == "format" || name == "slug" }
	for i, item := range outputs.Items {
		if at := item.Index("name"); at >= 0 && slices.ContainsFunc(directives.UsedNames(item.Entries[at].Value), isLate) {
			items := slices.Clone(outputs.Items)
			items[i] = yamltree.NewMap(slices.Delete(slices.Clone(item.Entries), at, at+1), item.Span)
			outputs = yamltree.NewList(items, outputs.Span)
		}
	}
	return outputs
}
