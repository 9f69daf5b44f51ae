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

// joinLayout lets cells include the layout of another cell that differs at most in sizes, or with exact in params.
func (t *tidier) joinLayout(group []*cell, exact bool) bool {
	first := group[0]
	seen := map[string]bool{"": true, t.layoutFile(first): true}
	for _, other := range first.Layers[0].Cells {
		said := t.section(t.lastWith(other, "config", ic.LayoutKey), nil, "config", ic.LayoutKey)
		if said == nil || other.Deferred {
			continue
		}
		file := fileOf(first.Cell.Image, directives.Body(said))
		if seen[file] || !t.hasLayout(other) {
			continue
		}
		seen[file] = true
		differing, isAlike := differences(nil, t.Tree(file), wantedLayout(first))
		fixed := filter(differing, func(at yamltree.Path) bool { return paramAt(t.Tree(file), at) == "" })
		if isAlike && fitForParams(fixed, false) && (!exact || len(fixed) == 0 && !t.isNamedByAxis(first)) &&
			t.withParams(group, file, t.usersOf(file), differing, t.including(group, file)) {
			return true
		}
	}
	return false
}

// isNamedByAxis reports whether the file of a cell's layout has a name such as `layouts/${edition}.yaml`.
func (t *tidier) isNamedByAxis(c *cell) bool {
	said := t.section(t.lastWith(c, "config", ic.LayoutKey), nil, "config", ic.LayoutKey)
	return said != nil && directives.Body(said).Get(directives.KeyInclude).Has(yamltree.HasTemplate)
}

// newLayout gives cells a new file with the layout that they want.
func (t *tidier) newLayout(group []*cell) {
	first := group[0]
	if len(group) == len(first.Layers[0].Cells) {
		return // it belongs into the definition
	}
	file := t.newLayoutFile(first)
	trees := t.including(group, file)
	if trees[file] = t.Written(first).Get(ic.LayoutKey); first.Deferred {
		trees[file] = spell.Literal(wantedLayout(first))
	}
	if t.Take(placement.Step{Trees: trees, Cells: group, Changes: true, Says: layoutSays(first)}) {
		t.giveComments(first, file)
	}
}

func layoutSays(c *cell) string {
	if c.Deferred {
		return "its disk layout"
	}
	return ""
}

// newLayoutFile returns a free name for the layout of a cell, beside the other layouts of its image.
func (t *tidier) newLayoutFile(c *cell) string {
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

// including returns the trees in which some cells include a file as their layout.
func (t *tidier) including(group []*cell, file string) placement.Trees {
	trees := placement.Trees{}
	for _, l := range t.layoutHomes(group) {
		said := includeOf(group[0], file)
		if old := t.section(l, nil, "config", ic.LayoutKey); old.Get(directives.KeyInclude) != nil && len(old.Entries) == 1 {
			said = yamledit.InPlaceOf(old, said)
		}
		if t.inherited(l.Cells[0], l, nil).Get(ic.LayoutKey) != nil {
			said = yamledit.Map(directives.KeySet, said)
		}
		t.put(l, trees, said, "config", ic.LayoutKey)
	}
	return trees
}

func includeOf(c *cell, file string) *node {
	name, _ := filepath.Rel(c.Cell.Image.Dir, file) // both start at the root
	return spell.Directive(directives.KeyInclude, yamledit.String(name))
}

// layoutHomes returns the layers in which some cells say something about their layout, and no other cell does.
func (t *tidier) layoutHomes(group []*cell) []*layer {
	floor := func(c *cell) *layer { return t.lastWith(c, "config", ic.LayoutKey) }
	if c := group[0]; c.Deferred {
		return []*layer{t.own(c, t.lastWith(c, "config"))}
	}
	var homes []*layer
	rest := filter(group, func(c *cell) bool {
		l := floor(c)
		isShared := slices.ContainsFunc(l.Cells, func(c *cell) bool { return floor(c) == l && !slices.Contains(group, c) })
		if isShared = isShared || t.section(l, nil, "config", ic.LayoutKey) == nil; !isShared && !slices.Contains(homes, l) {
			homes = append(homes, l)
		}
		return isShared
	})
	if len(rest) > 0 {
		homes = append(homes, t.coveringLayers(rest, floor)...)
	}
	return homes
}
