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
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// changeLayouts gives cells the disk layouts that they want, where that would otherwise take an override.
func (t *tidier) changeLayouts(cells []*cell) {
	cells = filter(cells, func(c *cell) bool { return ic.IsLayout(wantedLayout(c)) && !t.hasLayout(c) })
	for len(cells) > 0 {
		first := cells[0]
		agrees := func(c *cell) bool {
			return c.Cell.Image == first.Cell.Image && yamltree.Equal(wantedLayout(c), wantedLayout(first)) &&
				t.layoutFile(c) == t.layoutFile(first)
		}
		group := filter(cells, agrees)
		cells = slices.DeleteFunc(cells, agrees)
		t.changeLayout(group)
	}
}

func wantedLayout(c *cell) *node { return c.Want.Get(ic.LayoutKey) }

// layout returns the layout of a cell before and after its names are filled in.
func (t *tidier) layout(c *cell) (raw, filled *node) {
	raw, filled, _ = t.Current(c)
	return raw.Get(ic.LayoutKey), filled.Get(ic.LayoutKey)
}

func (t *tidier) hasLayout(c *cell) bool {
	_, filled := t.layout(c)
	return yamltree.Equal(filled, wantedLayout(c))
}

// layoutFile returns the file that gives a cell its layout: a layer, or the file that a layer includes. It is "" if
// the cell has none, or if it is made in another way, which is the user's.
func (t *tidier) layoutFile(c *cell) string {
	for _, l := range slices.Backward(c.Layers) {
		said := t.section(l, nil, "config", ic.LayoutKey)
		if said == nil {
			continue
		}
		body := directives.Body(said)
		if name := cmp.Or(body.Get(directives.KeyInclude), body.Get(directives.KeyUse)); name != nil {
			if name, _ = c.Names().Fill(name, ""); name != nil && name.Kind == yamltree.Scalar {
				return path.Join(c.Cell.Image.Dir, name.Value)
			}
			return ""
		}
		if len(body.Get(ic.DisksKey).List()) > 0 || ic.IsLayout(body) && t.inherited(c, l, nil).Get(ic.LayoutKey) == nil {
			return l.File
		}
	}
	return ""
}

// usersOf returns the cells that have their layouts from a file.
func (t *tidier) usersOf(file string) []*cell {
	return filter(t.Cells, func(c *cell) bool { return t.layoutFile(c) == file })
}

// changeLayout changes the layout of cells that have the same file and want the same.
func (t *tidier) changeLayout(group []*cell) {
	first := group[0]
	file, want := t.layoutFile(first), wantedLayout(first)
	raw, filled := t.layout(first)
	if file == "" && ic.IsLayout(raw) && !first.Waits {
		return
	}
	others := filter(t.usersOf(file), func(c *cell) bool { return !slices.Contains(group, c) && !c.Waits })
	differing, isAlike := differences(nil, filled, want)
	fixed := filter(differing, func(at yamltree.Path) bool { return paramAt(raw, at) == "" })
	switch {
	case isAlike && len(fixed) == 0: // its params are for that
	case file != "" && t.changeAlike(first, others, fixed, isAlike):
		t.joinLayout(group, true) // else the file is edited
	case isAlike && fitForParams(fixed, !first.Waits) && t.withParams(group, file, others, differing, nil):
	case !t.joinLayout(group, false) && (!first.Waits || !isAlike): // else a copy would miss edits of the inherited one
		t.newLayout(group)
	}
}

// changeAlike reports whether the other users of a layout want the changes of a cell too, apart from params.
func (t *tidier) changeAlike(c *cell, others []*cell, fixed []yamltree.Path, isAlike bool) bool {
	return !slices.ContainsFunc(others, func(other *cell) bool {
		differing, agrees := differences(nil, wantedLayout(other), wantedLayout(c))
		return !agrees || t.hasLayout(other) || !fitForParams(differing, false) ||
			isAlike && slices.ContainsFunc(fixed, func(at yamltree.Path) bool {
				return !yamltree.Equal(wantedLayout(other).At(at), wantedLayout(c).At(at))
			})
	})
}

// differences returns the paths of the scalars in which two values differ, and false if they differ in more.
func differences(at yamltree.Path, a, b *node) (paths []yamltree.Path, isAlike bool) {
	if a == nil || b == nil || a.Kind != b.Kind || len(a.Items) != len(b.Items) || a.IsNull() != b.IsNull() {
		return nil, false
	}
	if a.Kind == yamltree.Scalar && !yamltree.Equal(a, b) {
		return []yamltree.Path{at}, true
	}
	isAlike = true
	add := func(more []yamltree.Path, ok bool) { paths, isAlike = append(paths, more...), isAlike && ok }
	for _, e := range items.PairEntries(a, b) {
		add(differences(at.Key(e.Key), e.Old, e.New))
	}
	for i, item := range a.Items {
		add(differences(at.Item(i), item, b.Items[i]))
	}
	return paths, isAlike
}

// fitForParams reports whether the values at some paths of a layout are sizes. In an edit, one of them may be any value
// that names nothing, so that it stays a small edit.
func fitForParams(paths []yamltree.Path, isEdit bool) bool {
	others := filter(paths, func(at yamltree.Path) bool { return !ic.IsSize(ic.LayoutKey + "." + at.General().String()) })
	if !isEdit || len(others) != 1 {
		return len(others) == 0
	}
	key := others[0][len(others[0])-1].Key
	return key != "" && !strings.HasSuffix(strings.ToLower(key), "id")
}

// paramAt returns the first name in the value at a path of a layout, or "".
func paramAt(layout *node, at yamltree.Path) string {
	return append(template.Names(cmp.Or(layout.At(at), &node{}).Value), "")[0]
}

// joinLayout lets cells include the layout of another cell that differs at most in sizes, or with exact in params.
func (t *tidier) joinLayout(group []*cell, exact bool) bool {
	first := group[0]
	seen := map[string]bool{"": true, t.layoutFile(first): true}
	for _, other := range first.Layers[0].Cells {
		said := t.section(t.lastWith(other, "config", ic.LayoutKey), nil, "config", ic.LayoutKey)
		if said == nil || other.Waits {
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
	if trees[file] = t.Written(first).Get(ic.LayoutKey); first.Waits {
		trees[file] = spell.Literal(wantedLayout(first))
	}
	if t.Take(placement.Step{Trees: trees, Cells: group, Changes: true, Says: layoutSays(first)}) {
		t.giveComments(first, file)
	}
}

func layoutSays(c *cell) string {
	if c.Waits {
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
	if c := group[0]; c.Waits {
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
		homes = append(homes, t.homes(rest, floor)...)
	}
	return homes
}
