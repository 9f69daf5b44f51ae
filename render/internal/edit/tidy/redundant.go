package tidy

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// affectedLayers returns the layers that edits can have affected: those of the edited images, and of the images that
// include one of their files.
func (t *tidier) affectedLayers(edited []*cell) []*layer {
	files := map[string]bool{}
	isNear := map[*render.Image]bool{}
	for _, c := range edited {
		if img := c.Cell.Image; !isNear[img] {
			isNear[img] = true
			for _, name := range slices.Concat(img.Included()) {
				files[name] = true
			}
		}
	}
	return layersOf(filter(t.Cells, func(c *cell) bool {
		img := c.Cell.Image
		if _, known := isNear[img]; !known {
			isNear[img] = slices.ContainsFunc(slices.Concat(img.Included()), func(name string) bool { return files[name] })
		}
		return isNear[img]
	}))
}

// dropRedundant removes the overrides at touched paths that change no config, and the params that nothing reads any
// more.
func (t *tidier) dropRedundant(edited []*cell) {
	touched := slices.Sorted(maps.Keys(t.touched))
	for _, l := range t.affectedLayers(edited) {
		t.dropOverrides(l, touched)
	}
	t.dropParams(edited)
}

// dropOverrides removes the overrides of l that change no config. It looks only at touched, which are keys of
// t.touched.
func (t *tidier) dropOverrides(l *layer, touched []string) {
	tried := map[*node]bool{nil: true}
	for _, name := range touched {
		at := l.At
		n := t.writtenAt(l, nil)
		for _, step := range t.touched[name] {
			if isMap(n) {
				at = at.Key(step.Key)
				n = n.Get(step.Key)
			}
		}
		if !tried[n] && (countOverrides(n) > 0 || directives.IsDirective(n) || t.repeatsEarlierLayer(l, at)) {
			tried[n] = true
			t.simplify(l, at)
		}
	}
}

// dropNewOverridden calls dropOverridden for the fragments that this run has created.
func (t *tidier) dropNewOverridden(edited []*cell) {
	for _, l := range filter(t.affectedLayers(edited), func(l *layer) bool { return t.Original(l.File) == nil }) {
		t.dropOverridden(l)
	}
}

// dropOverridden removes the config of a fragment if each of its cells overrides all of it, and then those overrides.
func (t *tidier) dropOverridden(l *layer) {
	config := t.writtenAt(l, nil, "config")
	trees := placement.Trees{}
	if config == nil || slices.ContainsFunc(l.Cells, func(c *cell) bool { return t.lastLayerWith(c, "config") == l }) {
		return
	}
	t.setWritten(l, trees, nil, "config")
	if t.Apply(placement.Step{Trees: trees, Cells: l.Cells, Says: "values that every cell overrides"}) {
		t.touchAll(yamledit.Keys("config"), config)
		for _, later := range layersOf(l.Cells) {
			t.dropOverrides(later, slices.Sorted(maps.Keys(t.touched)))
		}
	}
}

// dropParams removes the maybeUnusedParams of the edited cells, unless a cell still needs one or a fragment that
// applies to no cell uses it.
func (t *tidier) dropParams(edited []*cell) {
	idle := map[*render.Image][]string{}
	for _, c := range edited {
		img := c.Cell.Image
		if _, known := idle[img]; !known && len(t.maybeUnusedParams[c]) > 0 {
			idle[img] = namesInIdleFragments(img)
		}
		for _, l := range layersOf([]*cell{c}) {
			for _, name := range t.maybeUnusedParams[c] {
				if t.writtenAt(l, nil, "params", name) != nil && !slices.Contains(idle[img], name) {
					trees := placement.Trees{}
					t.setWritten(l, trees, nil, "params", name)
					t.Apply(placement.Step{Trees: trees, Cells: l.Cells})
				}
			}
		}
	}
}

// namesInIdleFragments returns the names used by the fragments that apply to no cell of img, such as that of a feature
// that is off.
func namesInIdleFragments(img *render.Image) (names []string) {
	isIdle := map[string]bool{}
	for _, f := range img.Fragments {
		isIdle[path.Join(img.Dir, f.Path)] = !slices.ContainsFunc(img.Cells, f.Matches)
	}
	for _, doc := range img.Documents() {
		if isIdle[doc.Span.File.Path] {
			names = append(names, namesIn(doc)...)
		}
	}
	return names
}

// simplify removes the redundant overrides in the value at a path of the file of l. If nothing is inherited there, it
// also unwraps a lone `$set`, `$replace` or `$prepend`.
func (t *tidier) simplify(l *layer, at yamltree.Path) {
	inConfig := at[len(l.At)+1:]
	take := func(root *node) {
		step := placement.Step{Trees: placement.Trees{l.File: root}, Cells: l.Cells}
		step.Says = cmp.Or(inConfig.String(), at.String()) + ": no override needed"
		t.Apply(step)
	}
	var inherited *node
	if at[len(l.At)].Key == "config" {
		inherited = t.inherited(l.Cells[0], l, nil).At(inConfig)
	}
	for _, suspect := range removalCandidates(t.Tree(l.File).At(at), inherited) {
		if below, ok := yamledit.PathOf(t.Tree(l.File).At(at), suspect.Span); ok {
			take(spell.Without(t.Tree(l.File), slices.Concat(at, below)))
		}
	}
	n := t.Tree(l.File).At(at)
	if n == nil || inherited != nil || at[len(l.At)].Key != "config" || len(n.Entries) != 1 {
		return
	}
	if body := cmp.Or(n.Get(directives.KeySet), n.Get(directives.KeyReplace), n.Get(directives.KeyPrepend)); body != nil {
		take(yamledit.With(t.Tree(l.File), at, body))
	}
}

// removalCandidates returns the parts of value that may be redundant, the outer ones first: overrides, items of a
// `$remove`, and value itself if it is a scalar.
func removalCandidates(value, inherited *node) (all []*node) {
	finder := directives.NewFinder(inherited.List())
	walk(value, func(n *node) {
		if directives.Displaces(n) || n == value && n.Kind == yamltree.Scalar {
			all = append(all, n)
		}
		if merge := n.Get(directives.KeyMerge); merge != nil {
			all = append(all, merge)
		}
		for _, item := range n.Get(directives.KeyRemove).List() {
			if n != value || len(finder.Find(item)) == 0 {
				all = append(all, item)
			}
		}
	})
	return all
}

// repeatsEarlierLayer reports whether the value at a path of the file of l is a plain scalar that an earlier layer has
// too. Repeating a `$default` raises its priority, so that counts only for a param that has this value in all cells of
// the earlier layer.
func (t *tidier) repeatsEarlierLayer(l *layer, at yamltree.Path) bool {
	n := t.Tree(l.File).At(at)
	all := l.Cells[0].Layers
	return n.Kind == yamltree.Scalar && slices.ContainsFunc(all[:slices.Index(all, l)], func(earlier *layer) bool {
		in := at[len(l.At):]
		differs := func(c *cell) bool {
			_, _, params := t.Current(c)
			return !yamltree.Equal(n, params.At(in[1:]))
		}
		said := t.writtenAt(earlier, nil).At(in)
		return yamltree.Equal(n, said) || in[0].Key == "params" && yamltree.Equal(n, said.Get(directives.KeyDefault)) &&
			!slices.ContainsFunc(earlier.Cells, differs)
	})
}
