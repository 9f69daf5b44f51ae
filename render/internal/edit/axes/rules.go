package axes

import (
	"slices"

	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// renameInRules applies rename to the selectors in each `where` of `checks.values`, so that the rules go on applying to
// their cells. old and now are the two names of a value, or of an axis if they have no value. While another image still
// has the old name, tailor.yaml keeps the old selector next to the new one.
func (e Editor) renameInRules(old, now matrix.Pair, rename edit) error {
	if err := e.EditDefinition(eachWhere(rename, false)); err != nil {
		return err
	}
	rules := e.Workspace.Node().Get("checks").Get("values").List()
	if len(rules) == 0 {
		return nil
	}
	for _, rule := range rules {
		exclude := rule.Get("where").Get("exclude")
		if !exclude.IsNull() && e.otherImageHas(now) && !yamltree.Equal(renamedSelectors(exclude, rename, true), exclude) {
			return new(diag.New(CodeRefused, exclude.Shown(nil),
				"another image has the new name too, so its cells would be excluded from this rule",
				"choose another name, or first add a selector with the new name here"))
		}
	}
	return e.Set.Edit(e.Workspace.Marker(), eachWhere(rename, e.otherImageHas(old)))
}

// otherImageHas reports whether an image that is not renamed has the axis of pair, and its value if there is one.
func (e Editor) otherImageHas(pair matrix.Pair) bool {
	return slices.ContainsFunc(e.Workspace.Images, func(img *render.Image) bool {
		axis, hasAxis := img.Matrix.Axis(pair.Axis)
		isRenamed := img == e.Image || slices.Contains(e.RenamedToo, img.Name)
		return !isRenamed && hasAxis && (pair.Value == "" || slices.Contains(axis.Values, pair.Value))
	})
}

// eachWhere returns the edit of tailor.yaml or a definition that renames the selectors of its rules.
func eachWhere(rename edit, keepOld bool) edit {
	return func(root *yamltree.Node) *yamltree.Node {
		rules := yamledit.Keys("checks", "values")
		for i := range root.At(rules).List() {
			where := rules.Item(i).Key("where")
			places := []yamltree.Path{where}
			if checks.HasSelectorLists(root.At(where)) {
				places = []yamltree.Path{where.Key("include"), where.Key("exclude")}
			}
			for _, at := range places {
				if selectors := root.At(at); !selectors.IsNull() {
					root = yamledit.With(root, at, renamedSelectors(selectors, rename, keepOld))
				}
			}
		}
		return root
	}
}

// renamedSelectors applies rename to n, which is a selector or a list of them.
func renamedSelectors(n *yamltree.Node, rename edit, keepOld bool) *yamltree.Node {
	before := n.Items
	if n.Kind == yamltree.Map {
		before = []*yamltree.Node{n}
	}
	var after []*yamltree.Node
	if keepOld {
		after = slices.Clone(before)
	}
	for _, selector := range mapped(before, rename) {
		if !slices.ContainsFunc(after, func(other *yamltree.Node) bool { return yamltree.Equal(other, selector) }) {
			after = append(after, selector)
		}
	}
	switch {
	case n.Kind == yamltree.List:
		return yamltree.NewList(after, n.Span)
	case len(after) == 1:
		return after[0]
	}
	return yamledit.Inline(yamledit.List(after...))
}
