package tidy

import (
	"cmp"
	"strconv"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Barrier is a new override that hides an inherited list, so that later edits of the list do not reach some cells.
type Barrier struct {
	File, Directive string
	// Path is that of the hidden list in the config, or of the value around it.
	Path string
}

// newBarriers returns the overrides that this run has written in the layers of some cells, and that hide a list.
func (t *tidier) newBarriers(edited []*cell) (all []Barrier) {
	for _, l := range filter(t.affectedLayers(edited), func(l *layer) bool {
		return t.Tree(l.File) != t.Original(l.File)
	}) {
		written := t.writtenAt(l, nil, "config")
		if countOverrides(written) == 0 {
			continue
		}
		known := map[string]bool{}
		for _, c := range l.Cells {
			inherited := t.inherited(c, l, nil)
			eachBarrier("", t.Original(l.File).At(l.At).Get("config"), inherited, func(b Barrier) { known[b.Path] = true })
			eachBarrier("", written, inherited, func(b Barrier) {
				if !known[b.Path] {
					known[b.Path] = true
					b.File = l.File
					all = append(all, b)
				}
			})
		}
	}
	return all
}

// eachBarrier calls visit for each override in written that hides a list in inherited, also inside the items of a
// `$merge`. name is the config path of both.
func eachBarrier(name string, written, inherited *node, visit func(Barrier)) {
	switch merge := written.Get(directives.KeyMerge); {
	case written == nil || !hasList(inherited):
	case directives.Displaces(written):
		visit(Barrier{Directive: append(written.Keys(), written.Value)[0], Path: cmp.Or(name, "config")})
	case merge != nil:
		for _, item := range merge.Get("items").List() {
			key := merge.Get("key")
			for i, old := range inherited.Items {
				if key != nil && yamltree.Equal(old.Get(key.Value), item.Get(key.Value)) ||
					yamltree.Equal(merge.Get("index"), yamledit.Value(strconv.Itoa(i))) {
					eachBarrier(name+"["+cmp.Or(items.Name(old), strconv.Itoa(i))+"]", item, old, visit)
				}
			}
		}
	default:
		for _, e := range written.Entries {
			eachBarrier(yamltree.Path{}.Key(e.Key.Name)[0].Below(name), e.Value, inherited.Get(e.Key.Name), visit)
		}
	}
}

func hasList(value *node) (has bool) {
	walk(value, func(n *node) { has = has || n.Kind == yamltree.List })
	return has
}
