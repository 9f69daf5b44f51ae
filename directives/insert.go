package directives

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// insert applies an `$insert`, which puts items before or after an anchor item. All anchors are looked up before
// anything is inserted.
func (l *list) insert(n *yamltree.Node) *diag.Diagnostic {
	inserts := insertsOf(n)
	gaps := map[int][]*yamltree.Node{} // key 2*i is before item i, 2*i+1 after it, 2*len(l.items) the end
	finder := l.finder()
	for i, anchor := range Anchors(n) {
		at, d := l.findAnchor(anchor, finder)
		gap := 2 * at
		if at < 0 { // append the items anyway, because later edits may refer to them
			l.report(d)
			gap = 2 * len(l.items)
		} else if inserts[i].Get("before") == nil {
			gap++
		}
		gaps[gap] = append(gaps[gap], l.operandItems(inserts[i].Get("items"))...)
	}
	out := make([]item, 0, len(l.items)+len(gaps))
	next := 0
	for _, gap := range slices.Sorted(maps.Keys(gaps)) {
		before := (gap + 1) / 2
		out = l.appendItems(append(out, l.items[next:before]...), gaps[gap])
		next = before
	}
	out = append(out, l.items[next:]...)
	l.items = out
	l.invalidateCaches()
	return nil
}

// insertsOf returns the items of n if it is a list, else n alone: the value of `$insert` is one map or a list of maps.
func insertsOf(n *yamltree.Node) []*yamltree.Node {
	if n.Kind == yamltree.List {
		return n.Items
	}
	return []*yamltree.Node{n}
}

// Anchors returns the `before` or `after` value of each insertion in n, the value of an `$insert`. It returns nil if n
// is nil.
func Anchors(n *yamltree.Node) []*yamltree.Node {
	if n == nil {
		return nil
	}
	var out []*yamltree.Node
	for _, n := range insertsOf(n) {
		out = append(out, cmp.Or(n.Get("before"), n.Get("after")))
	}
	return out
}

// findAnchor returns the position of the only item that anchor matches. If none or several match, it returns -1 and an
// error; the error is nil if none matches and the list is incomplete.
func (l *list) findAnchor(anchor *yamltree.Node, finder *Finder) (int, *diag.Diagnostic) {
	found := finder.Find(l.normalize(anchor))
	if len(found) == 1 {
		return found[0], nil
	}
	if len(found) == 0 && l.incomplete {
		return -1, nil
	}
	d := faultAt(CodeAnchor, anchor, "no list item matches this `before` or `after`",
		"write the whole item, or `{ $match: { ... } }` with entries that only this item has")
	if near := finder.Respelled(anchor); near != nil && len(found) == 0 {
		d.Help = Meant(near)
		d.Labels = append(d.Labels, label(near, "written like this in the list"))
	} else if near := finder.Near(anchor); near != "" && len(found) == 0 {
		d.Help = "did you mean `" + near + "`?"
	}
	if len(found) > 1 {
		d.Message = strconv.Itoa(len(found)) + " list items match this `before` or `after`"
		d.Help = "write the whole item, or more of its entries, so that only one matches"
	}
	for _, i := range found[:min(len(found), 2)] {
		d.Labels = append(d.Labels, label(l.items[i].node, "fits"))
	}
	return -1, &d
}
