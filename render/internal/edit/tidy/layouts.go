package tidy

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// changeLayouts gives cells the disk layouts that they want, where that would otherwise take an override.
func (t *tidier) changeLayouts(cells []*cell) {
	cells = filter(cells, func(c *cell) bool { return ic.IsLayout(wantedLayout(c)) && !t.hasWantedLayout(c) })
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

func (t *tidier) hasWantedLayout(c *cell) bool {
	_, filled := t.layout(c)
	return yamltree.Equal(filled, wantedLayout(c))
}

// layoutFile returns the file that defines the disk layout of c: a layer, or the file that a layer includes. It returns
// "" if c has no layout, or if a person has composed it in another way.
func (t *tidier) layoutFile(c *cell) string {
	for _, l := range slices.Backward(c.Layers) {
		said := t.writtenAt(l, nil, "config", ic.LayoutKey)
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

// layoutUsers returns the cells that have their layouts from a file.
func (t *tidier) layoutUsers(file string) []*cell {
	return filter(t.Cells, func(c *cell) bool { return t.layoutFile(c) == file })
}

// layoutChange says how the disk layout that some cells want differs from the one that they have.
type layoutChange int

const (
	// leftToPlacement needs no rule of this file: all values that differ are params already, or a person has built the
	// layout from directives. Package placement makes the change.
	leftToPlacement layoutChange = iota
	// allUsersAgree is wanted by every cell that uses the file, as when all of them get another partition.
	allUsersAgree
	// sizesOnly has the same partitions, and differs in values that can become params, such as `size: 8G`.
	sizesOnly
	// otherValues has the same partitions, and differs in more, such as in their ids.
	otherValues
	// otherShape has other partitions or keys.
	otherShape
)

// layoutEdit describes the change of the layout of a group of cells.
type layoutEdit struct {
	kind   layoutChange
	file   string          // that has the layout, or ""
	others []*cell         // use that file too, and are not in the group
	paths  []yamltree.Path // of the scalars that differ
}

// classifyLayout compares the layout that a group wants with the one that it has. It changes nothing.
func (t *tidier) classifyLayout(group []*cell) layoutEdit {
	first := group[0]
	e := layoutEdit{file: t.layoutFile(first)}
	raw, filled := t.layout(first)
	if e.file == "" && ic.IsLayout(raw) && !first.Deferred {
		return e
	}
	e.others = filter(t.layoutUsers(e.file), func(c *cell) bool { return !slices.Contains(group, c) && !c.Deferred })
	var sameShape bool
	e.paths, sameShape = scalarDiffs(nil, filled, wantedLayout(first))
	literals := filter(e.paths, func(at yamltree.Path) bool { return paramAt(raw, at) == "" })
	switch {
	case sameShape && len(literals) == 0:
		e.kind = leftToPlacement
	case e.file != "" && t.othersAgree(first, e.others, literals, sameShape):
		e.kind = allUsersAgree
	case sameShape && canBecomeParams(literals, !first.Deferred):
		e.kind = sizesOnly
	case sameShape:
		e.kind = otherValues
	default:
		e.kind = otherShape
	}
	return e
}

// changeLayout changes the layout of a group of cells, which have it from one file and want the same. What it leaves
// undone, package placement does.
func (t *tidier) changeLayout(group []*cell) {
	switch e := t.classifyLayout(group); e.kind {
	case leftToPlacement:
		return
	case allUsersAgree: // if no other file has that layout already, placement edits this one
		t.reuseLayoutFile(group, true)
	case sizesOnly:
		if !t.changeByParams(group, e.file, e.others, e.paths, nil) {
			t.switchLayoutFile(group, true)
		}
	case otherValues:
		t.switchLayoutFile(group, true)
	case otherShape:
		t.switchLayoutFile(group, false)
	}
}

// switchLayoutFile gives a group the layout file of another cell if one fits, and else a new file. A new cell whose
// layout has the same shape as the inherited one gets no file: that copy would miss later edits of the original.
func (t *tidier) switchLayoutFile(group []*cell, sameShape bool) {
	if t.reuseLayoutFile(group, false) || group[0].Deferred && sameShape {
		return
	}
	t.newLayout(group)
}

// othersAgree reports whether all of others also change their layout, to the one that c wants apart from sizes. With
// sameShape, they must also want the same values as c at the paths in literals, which are not params.
func (t *tidier) othersAgree(c *cell, others []*cell, literals []yamltree.Path, sameShape bool) bool {
	return !slices.ContainsFunc(others, func(other *cell) bool {
		differing, agrees := scalarDiffs(nil, wantedLayout(other), wantedLayout(c))
		return !agrees || t.hasWantedLayout(other) || !canBecomeParams(differing, false) ||
			sameShape && slices.ContainsFunc(literals, func(at yamltree.Path) bool {
				return !yamltree.Equal(wantedLayout(other).At(at), wantedLayout(c).At(at))
			})
	})
}

// scalarDiffs returns the paths of the scalars in which a and b differ, each prefixed with at. sameShape is false if
// they also differ in their keys, their kinds or the length of a list.
func scalarDiffs(at yamltree.Path, a, b *node) (paths []yamltree.Path, sameShape bool) {
	if a == nil || b == nil || a.Kind != b.Kind || len(a.Items) != len(b.Items) || a.IsNull() != b.IsNull() {
		return nil, false
	}
	if a.Kind == yamltree.Scalar && !yamltree.Equal(a, b) {
		return []yamltree.Path{at}, true
	}
	sameShape = true
	add := func(more []yamltree.Path, ok bool) {
		paths = append(paths, more...)
		sameShape = sameShape && ok
	}
	for _, e := range items.PairEntries(a, b) {
		add(scalarDiffs(at.Key(e.Key), e.Old, e.New))
	}
	for i, item := range a.Items {
		add(scalarDiffs(at.Item(i), item, b.Items[i]))
	}
	return paths, sameShape
}

// canBecomeParams reports whether all paths of a layout are sizes or offsets. With isEdit, for an existing cell, one
// path may be any key that does not end in "id", so that a small edit stays small.
func canBecomeParams(paths []yamltree.Path, isEdit bool) bool {
	others := filter(paths, func(at yamltree.Path) bool { return !ic.IsSize(ic.LayoutKey + "." + at.General().String()) })
	if !isEdit || len(others) != 1 {
		return len(others) == 0
	}
	key := others[0][len(others[0])-1].Key
	return key != "" && !strings.HasSuffix(strings.ToLower(key), "id")
}

// paramAt returns the first `${NAME}` in the value at a path of layout, without the braces, or "".
func paramAt(layout *node, at yamltree.Path) string {
	return append(template.Names(cmp.Or(layout.At(at), &node{}).Value), "")[0]
}
