package tidy

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// reuseLayoutFile makes group include the layout file of another cell, and reports whether one fits. The file may
// differ from the goal in params and sizes; with exact, only in params.
func (t *tidier) reuseLayoutFile(group []*cell, exact bool) bool {
	first := group[0]
	seen := map[string]bool{"": true, t.layoutFile(first): true}
	for _, other := range first.Layers[0].Cells {
		said := t.writtenAt(t.lastLayerWith(other, "config", ic.LayoutKey), nil, "config", ic.LayoutKey)
		if said == nil || other.Deferred {
			continue
		}
		file := includedFile(first.Cell.Image, directives.Body(said))
		if seen[file] || !t.hasWantedLayout(other) {
			continue
		}
		seen[file] = true
		differing, isAlike := scalarDiffs(nil, t.Tree(file), wantedLayout(first))
		fixed := filter(differing, func(at yamltree.Path) bool { return paramAt(t.Tree(file), at) == "" })
		if isAlike && canBecomeParams(fixed, false) && (!exact || len(fixed) == 0 && !t.isNamedByAxis(first)) &&
			t.changeByParams(group, file, t.layoutUsers(file), differing, t.treesIncluding(group, file)) {
			return true
		}
	}
	return false
}

// isNamedByAxis reports whether the file of a cell's layout has a name such as `layouts/${edition}.yaml`.
func (t *tidier) isNamedByAxis(c *cell) bool {
	said := t.writtenAt(t.lastLayerWith(c, "config", ic.LayoutKey), nil, "config", ic.LayoutKey)
	return said != nil && directives.Body(said).Get(directives.KeyInclude).Has(yamltree.HasTemplate)
}

// newLayout writes the layout that group wants to a new file, and makes group include it. It does nothing if group has
// all cells of the image.
func (t *tidier) newLayout(group []*cell) {
	first := group[0]
	if len(group) == len(first.Layers[0].Cells) {
		return // it belongs into the definition
	}
	file := t.freeLayoutPath(first)
	trees := t.treesIncluding(group, file)
	trees[file] = t.GoalAsSource(first).Get(ic.LayoutKey)
	if first.Deferred {
		trees[file] = spell.Literal(wantedLayout(first))
	}
	if t.Apply(placement.Step{Trees: trees, Cells: group, Changes: true, Says: layoutStepLabel(first)}) {
		t.copyConfigComments(first, file)
	}
}

// layoutStepLabel returns the text that reports a change of the layout of c. It is "" for an existing cell, so that the
// report lists the single changes.
func layoutStepLabel(c *cell) string {
	if c.Deferred {
		return "its disk layout"
	}
	return ""
}

// freeLayoutPath returns a free name for the layout of a cell, beside the other layouts of its image.
func (t *tidier) freeLayoutPath(c *cell) string {
	img := c.Cell.Image
	dir := path.Join(img.Dir, "layouts")
	for _, other := range c.Layers[0].Cells {
		if there := path.Dir(t.layoutFile(other)); path.Dir(there) == img.Dir && strings.HasSuffix(there, "layouts") {
			dir = there
		}
	}
	values := filter(c.Cell.Values, func(p matrix.Pair) bool { return p.Value != matrix.DefaultArch })
	stem := cmp.Or(strings.ReplaceAll(strings.TrimPrefix(matrix.Stem("", values), "_"), "_", "-"), matrix.DefaultArch)
	for name, n := stem, 2; ; name, n = stem+"-"+strconv.Itoa(n), n+1 {
		file := path.Join(dir, name+".yaml")
		if there, _ := t.set.Read(file); there == nil && t.Included(file) == nil {
			return file
		}
	}
}

// treesIncluding returns the edited trees in which the cells of group include file as their layout.
func (t *tidier) treesIncluding(group []*cell, file string) placement.Trees {
	trees := placement.Trees{}
	for _, l := range t.layoutLayers(group) {
		include := includeOf(group[0], file)
		if old := t.writtenAt(l, nil, "config", ic.LayoutKey); old.Get(directives.KeyInclude) != nil &&
			len(old.Entries) == 1 {
			include = yamledit.InPlaceOf(old, include)
		}
		if t.inherited(l.Cells[0], l, nil).Get(ic.LayoutKey) != nil {
			include = yamledit.Map(directives.KeySet, include)
		}
		t.setWritten(l, trees, include, "config", ic.LayoutKey)
	}
	return trees
}

func includeOf(c *cell, file string) *node {
	name, _ := filepath.Rel(c.Cell.Image.Dir, file) // both start at the root
	return spell.Directive(directives.KeyInclude, yamledit.String(name))
}

// layoutLayers returns the layers in which to write the layout of group, or its params, without affecting other cells.
// It prefers the layers that already set the layout for these cells alone.
func (t *tidier) layoutLayers(group []*cell) []*layer {
	floor := func(c *cell) *layer { return t.lastLayerWith(c, "config", ic.LayoutKey) }
	if c := group[0]; c.Deferred {
		return []*layer{t.exclusiveLayer(c, t.lastLayerWith(c, "config"))}
	}
	var homes []*layer
	rest := filter(group, func(c *cell) bool {
		l := floor(c)
		isShared := slices.ContainsFunc(l.Cells, func(c *cell) bool { return floor(c) == l && !slices.Contains(group, c) })
		isShared = isShared || t.writtenAt(l, nil, "config", ic.LayoutKey) == nil
		if !isShared && !slices.Contains(homes, l) {
			homes = append(homes, l)
		}
		return isShared
	})
	if len(rest) > 0 {
		homes = append(homes, t.coveringLayers(rest, floor)...)
	}
	return homes
}
