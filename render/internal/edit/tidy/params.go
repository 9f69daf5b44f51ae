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

// changeByParams uses params to give group its goal values at paths of the layout in file, and reports whether it
// succeeded. A literal value becomes a new param, which keeps the old value for others, the remaining users of file.
// includes has the trees that make group include file, or is nil if it does already.
func (t *tidier) changeByParams(
	group []*cell, file string, others []*cell, paths []yamltree.Path, includes placement.Trees,
) bool {
	trees := placement.Trees{}
	want := spell.Literal(wantedLayout(group[0]))
	maps.Copy(trees, includes)
	raw, _ := t.layout(slices.Concat(others, group)[0])
	taken := map[string]bool{}
	for _, c := range slices.Concat(others, group) {
		_, _, params := t.Current(c)
		for _, name := range append(params.Keys(), c.Cell.Image.Matrix.AxisNames()...) {
			taken[name] = true
		}
	}
	for _, at := range paths {
		name := paramAt(raw, at)
		old := raw.At(at)
		if name != "" && includes == nil {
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
			t.setParamToOld(trees, others, group, name, old)
		}
		for _, l := range t.layoutLayers(group) {
			t.setParam(trees, l, name, want.At(at))
		}
	}
	return t.Apply(placement.Step{Trees: trees, Cells: group, Changes: true, Says: layoutStepLabel(group[0])})
}

// setParamToOld sets the new param name to old in each layer that gives one of cells its layout. It writes a `$default`
// if that layer also applies to a cell of group.
func (t *tidier) setParamToOld(trees placement.Trees, cells, group []*cell, name string, old *node) {
	done := map[*layer]bool{}
	for _, c := range cells {
		l := t.lastLayerWith(c, "config", ic.LayoutKey)
		if done[l] {
			continue
		}
		value := yamledit.InPlaceOf(yamledit.List(), old)
		done[l] = true
		if slices.ContainsFunc(group, func(c *cell) bool { return slices.Contains(c.Layers, l) }) {
			value = spell.Directive(directives.KeyDefault, value)
		}
		t.setWritten(l, trees, value, "params", name)
	}
}

// setParam gives a param a value in a layer, with `$set` if an earlier layer has set it.
func (t *tidier) setParam(trees placement.Trees, l *layer, name string, value *node) {
	c := l.Cells[0]
	if slices.ContainsFunc(c.Layers[:slices.Index(c.Layers, l)], func(earlier *layer) bool {
		old := t.writtenAt(earlier, trees, "params", name)
		return old != nil && old.Get(directives.KeyDefault) == nil
	}) {
		value = spell.Directive(directives.KeySet, value)
	}
	t.setWritten(l, trees, value, "params", name)
}

// paramName returns an unused param name for the value at a path of layout, and adds it to taken.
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
