package directives

import (
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// list is a list that contributions edit, one after the other.
type list struct {
	m      *Merger
	at     *place
	layer  *Layer // of the current contribution
	items  []item
	gone   []*yamltree.Node // the items that edits removed
	faults []Fault
	// incomplete is true after an edit failed and left items out. That later edits miss an item is then no news.
	incomplete bool

	// These are about the first items. They grow with the list, and start again after any other change.
	found Finder
	keyed keyed
	last  *yamltree.Node
}

// item is an item of a list.
type item struct {
	node  *yamltree.Node
	layer *Layer
	made  *made // nil if the item is as its author wrote it
}

// made has the contributions that were merged into an item.
type made struct {
	at   *place
	from []Contribution
	// faults are the errors inside the item. They are reported when the item is complete.
	faults []Fault
}

// from returns the contributions that made the item.
func (it item) from() []Contribution {
	if it.made != nil {
		return it.made.from
	}
	return []Contribution{{Node: it.node, Layer: it.layer, Priority: Plain}}
}

// place returns where the item was merged. list is the place of its list.
func (it item) place(list *place) *place {
	if it.made != nil {
		return it.made.at
	}
	return list.item(anyPosition)
}

// lists merges lists and edits of lists.
func (m *Merger) lists(at *place, from []Contribution) result {
	room := m.items
	m.items = nil // lists in the items need their own
	l := m.list(at, from, room[:0])
	for i, it := range l.items {
		if it.made != nil {
			l.keepFaults(it, i)
		}
	}
	m.items = l.items
	return result{node: l.node(from[0].Node), faults: l.faults}
}

// node returns the list as a value, at the place of its first contribution.
func (l *list) node(first *yamltree.Node) *yamltree.Node {
	if l.last == nil {
		l.last = like(first, yamltree.NewList(l.nodes(), first.Span))
	} else {
		l.last = yamltree.Longer(l.last, l.nodes())
	}
	return l.last
}

func (l *list) nodes() []*yamltree.Node { return slices.Clip(l.finder().items) }

// changed must follow each change of the items other than an append.
func (l *list) changed() { l.found, l.keyed, l.last = Finder{}, keyed{}, nil }

// list applies contributions to an empty list, which may have room for items.
func (m *Merger) list(at *place, from []Contribution, empty []item) *list {
	l := &list{m: m, at: at, items: empty}
	for _, c := range from {
		l.edit(c)
	}
	return l
}

// edit applies a contribution.
func (l *list) edit(c Contribution) {
	l.layer = c.Layer
	if c.Node.Kind == yamltree.List {
		l.check(l.plain(c.Node))
		return
	}
	for i := range l.m.table {
		if d := &l.m.table[i]; d.edit != nil {
			if value := c.Node.Get(d.Name); value != nil {
				l.check(d.edit(l, value))
			}
		}
	}
}

// check keeps the error of an edit, if there is one.
func (l *list) check(d *diag.Diagnostic) {
	if d != nil {
		d.Path = l.at.path
		l.faults = append(l.faults, Fault{Diagnostic: *d})
	}
}

// plain adds a plain list as the policy of the path says.
func (l *list) plain(n *yamltree.Node) *diag.Diagnostic {
	switch l.at.list.List {
	case ListSet:
		return l.union(n)
	case ListKey:
		return l.mergeByPolicy(n)
	case ListReplace:
		l.gone, l.items = append(l.gone, l.nodes()...), nil
		l.changed()
	case ListIndex:
		there := min(len(l.items), len(n.Items))
		d := l.mergeFrom(n.Items[:there], 0)
		l.items = l.add(l.items, n.Items[there:])
		return d
	}
	return l.append(n)
}

func (l *list) append(n *yamltree.Node) *diag.Diagnostic {
	l.items = l.add(l.items, l.body(n))
	return nil
}

func (l *list) prepend(n *yamltree.Node) *diag.Diagnostic {
	l.items = slices.Insert(l.items, 0, l.add(nil, l.body(n))...)
	l.changed()
	return nil
}

// union appends the items that the list does not have.
func (l *list) union(n *yamltree.Node) *diag.Diagnostic {
	for _, n := range l.body(n) {
		it := l.newItem(n, len(l.items))
		if it.node != nil && len(l.finder().equal(it.node)) == 0 {
			l.items = append(l.items, it)
		}
	}
	return nil
}

// sort sorts scalars by their text, as it is written.
func (l *list) sort(n *yamltree.Node) *diag.Diagnostic {
	for _, it := range l.items {
		if it.node.Kind != yamltree.Scalar {
			d := faultAt(CodeDirectiveValue, it.node, "`$sort` cannot sort "+Shown(it.node),
				"sort lists of scalars only, or `$insert` the items where they belong")
			d.Labels = append(d.Labels, label(n, "sorted here"))
			return &d
		}
	}
	slices.SortStableFunc(l.items, func(a, b item) int { return strings.Compare(a.node.Value, b.node.Value) })
	l.changed()
	return nil
}

func (l *list) remove(n *yamltree.Node) *diag.Diagnostic {
	gone := l.positions(l.body(n))
	if len(gone) == 0 {
		return nil
	}
	kept, next := l.items[:0], 0
	for _, i := range gone {
		l.keepFaults(l.items[i], i)
		l.gone = append(l.gone, l.items[i].node)
		kept, next = append(kept, l.items[next:i]...), i+1
	}
	l.items = slices.Delete(l.items, len(kept), next)
	l.changed()
	return nil
}

func (l *list) item(at *place, from []Contribution) item {
	r := l.m.merge(at, from)
	return item{r.node, from[0].Layer, &made{at, from, r.faults}}
}

// newItem makes an item of the current contribution for a position.
func (l *list) newItem(n *yamltree.Node, position int) item {
	// Most items are final. Without this shortcut long lists take twice the time.
	at, c := l.at.item(position), l.contribution(n)
	if c.isFinal() && len(at.policies) == 0 {
		return item{node: n, layer: l.layer}
	}
	return l.item(at, []Contribution{c})
}

// add appends items of the current contribution to the first items of the list.
func (l *list) add(items []item, nodes []*yamltree.Node) []item {
	items = slices.Grow(items, len(nodes))
	for _, n := range nodes {
		if it := l.newItem(n, len(items)); it.node != nil {
			items = append(items, it)
		}
	}
	return items
}

func (l *list) contribution(n *yamltree.Node) Contribution {
	return Contribution{Node: n, Layer: l.layer, Priority: Plain}
}

// keepFaults reports the errors inside an item that no later edit can change. at is its position.
func (l *list) keepFaults(it item, at int) {
	if it.made == nil {
		return
	}
	general := it.made.at.path
	for _, f := range it.made.faults {
		exact := l.at.path + "[" + strconv.Itoa(at) + "]"
		f.Path = strings.Replace(f.Path, general, exact, 1)
		f.Message = strings.Replace(f.Message, "`"+general, "`"+exact, 1)
		l.faults = append(l.faults, f)
	}
}

// body returns the items in the value of a directive. Directives in that value have nothing to change.
func (l *list) body(n *yamltree.Node) []*yamltree.Node {
	if !IsDirective(n) {
		return n.Items
	}
	r := l.m.merge(l.at, []Contribution{l.contribution(n)})
	l.faults = append(l.faults, r.faults...)
	if r.node == nil {
		return nil
	}
	return r.node.Items
}

// data returns a text that is the same for equal nodes.
func data(n *yamltree.Node) string {
	var room [64]byte
	return string(yamltree.AppendData(room[:0], n))
}

func isMatch(n *yamltree.Node) bool { return IsDirective(n) && n.Entries[0].Key.Name == KeyMatch }

// contains reports whether a map has all entries of another one: maps inside likewise, everything else equal.
func contains(n, part *yamltree.Node) bool {
	if n.Kind != yamltree.Map || part.Kind != yamltree.Map {
		return yamltree.Equal(n, part)
	}
	return !slices.ContainsFunc(part.Entries, func(e yamltree.Entry) bool {
		v := n.Get(e.Key.Name)
		return v == nil || !contains(v, e.Value)
	})
}
