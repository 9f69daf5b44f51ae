package tidy

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/importer"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// withParams gives some cells other values at some paths of the layout in a file, by params. Where the layout has none,
// it gets one, and its other users keep their value. joining has the trees in which the cells come to that file, or is
// nil if they have it.
func (t *tidier) withParams(
	group []*cell, file string, others []*cell, paths []yamltree.Path, joining placement.Trees,
) bool {
	trees, want := placement.Trees{}, spell.Literal(wantedLayout(group[0]))
	maps.Copy(trees, joining)
	raw, _ := t.layout(slices.Concat(others, group)[0])
	taken := map[string]bool{}
	for _, c := range slices.Concat(others, group) {
		_, _, params := t.Current(c)
		for _, name := range append(params.Keys(), c.Cell.Image.Matrix.AxisNames()...) {
			taken[name] = true
		}
	}
	for _, at := range paths {
		name, old := paramAt(raw, at), raw.At(at)
		if name != "" && joining == nil {
			continue // placement finds where it is set
		}
		root := cmp.Or(trees[file], t.Tree(file))
		inFile, ok := yamledit.PathOf(root, cmp.Or(old, yamledit.List()).Span)
		if !ok || name != "" && old.Value != template.Ref(name) {
			return false
		}
		if name == "" {
			name = paramName(raw, at, taken)
			trees[file] = yamledit.With(root, inFile, yamledit.InPlaceOf(old, yamledit.String(template.Ref(name))))
			t.keepValue(trees, others, group, name, old)
		}
		for _, l := range t.layoutHomes(group) {
			t.setParam(trees, l, name, want.At(at))
		}
	}
	return t.Take(placement.Step{Trees: trees, Cells: group, Changes: true, Says: layoutSays(group[0])})
}

// keepValue sets a new param beside each place that names the layout for some cells. It is a default where the layer
// also applies to a cell of the group.
func (t *tidier) keepValue(trees placement.Trees, cells, group []*cell, name string, old *node) {
	done := map[*layer]bool{}
	for _, c := range cells {
		l := t.lastWith(c, "config", ic.LayoutKey)
		if done[l] {
			continue
		}
		value := yamledit.InPlaceOf(yamledit.List(), old)
		if done[l] = true; slices.ContainsFunc(group, func(c *cell) bool { return slices.Contains(c.Layers, l) }) {
			value = spell.Directive(directives.KeyDefault, value)
		}
		t.put(l, trees, value, "params", name)
	}
}

// setParam gives a param a value in a layer, with `$set` if an earlier layer has set it.
func (t *tidier) setParam(trees placement.Trees, l *layer, name string, value *node) {
	c := l.Cells[0]
	if slices.ContainsFunc(c.Layers[:slices.Index(c.Layers, l)], func(earlier *layer) bool {
		old := t.section(earlier, trees, "params", name)
		return old != nil && old.Get(directives.KeyDefault) == nil
	}) {
		value = spell.Directive(directives.KeySet, value)
	}
	t.put(l, trees, value, "params", name)
}

// paramName returns a free name for the value at a path of a layout, and takes it.
func paramName(layout *node, at yamltree.Path, taken map[string]bool) string {
	owner := "disk"
	for i, step := range at {
		if item := layout.At(at[:i+1]); step.Index >= 0 && item.Get("partitions") == nil {
			owner = cmp.Or(items.Name(item), owner)
		}
	}
	stem := importer.ParamName(owner, at[len(at)-1].Key)
	name := stem
	for n := 2; taken[name]; n++ {
		name = stem + strconv.Itoa(n)
	}
	taken[name] = true
	return name
}
