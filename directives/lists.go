package directives

import (
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// list is the state of a list merge, to which the contributions are applied in order.
type list struct {
	m       *Merger
	at      *pathState
	layer   *Layer // of the current contribution
	items   []item
	removed []*yamltree.Node // the items that edits removed
	faults  []Fault
	// incomplete is true after a failed edit left items out. It suppresses the follow-up errors of later edits that
	// cannot find an item.
	incomplete bool

	// Caches that cover a prefix of items. They are extended lazily after an append, and reset after any other change.
	cachedFinder Finder
	cachedKeys   keyIndex
	cachedNode   *yamltree.Node
}

// item is an item of a list that is being merged.
type item struct {
	node   *yamltree.Node
	layer  *Layer     // the layer that added it
	merged *itemMerge // nil if the item is as its author wrote it
}

// itemMerge records how a list item was merged: at which path and from which contributions.
type itemMerge struct {
	at   *pathState
	from []Contribution
	// faults are the errors inside the item. They are reported once no later edit can change the item.
	faults []Fault
}

// contributions returns the contributions that the item was merged from.
func (it item) contributions() []Contribution {
	if it.merged != nil {
		return it.merged.from
	}
	return []Contribution{{Node: it.node, Layer: it.layer, Priority: Plain}}
}

// state returns the state of the path at which the item was merged. parent is the state of its list.
func (it item) state(parent *pathState) *pathState {
	if it.merged != nil {
		return it.merged.at
	}
	return parent.itemState(anyPosition)
}

// mergeLists merges lists and edits of lists.
func (m *Merger) mergeLists(at *pathState, from []Contribution) result {
	buf := m.itemBuf
	m.itemBuf = nil // nested lists must not reuse this buffer
	l := m.buildList(at, from, buf[:0])
	for i, it := range l.items {
		if it.merged != nil {
			l.reportItemFaults(it, i)
		}
	}
	m.itemBuf = l.items
	return result{node: l.node(from[0].Node), faults: l.faults}
}

// node returns the current items as a list node, with the source location of first, the list's first contribution.
func (l *list) node(first *yamltree.Node) *yamltree.Node {
	if l.cachedNode == nil {
		l.cachedNode = inheritVia(first, yamltree.NewList(l.nodes(), first.Span))
	} else {
		l.cachedNode = yamltree.ExtendList(l.cachedNode, l.nodes())
	}
	return l.cachedNode
}

// nodes returns the nodes of the current items.
func (l *list) nodes() []*yamltree.Node { return slices.Clip(l.finder().items) }

// invalidateCaches must be called after every change to l.items other than an append.
func (l *list) invalidateCaches() {
	l.cachedFinder = Finder{}
	l.cachedKeys = keyIndex{}
	l.cachedNode = nil
}

// buildList applies the contributions in from to an empty list. buf is an empty slice whose capacity is reused for the
// items; it may be nil.
func (m *Merger) buildList(at *pathState, from []Contribution, buf []item) *list {
	l := &list{m: m, at: at, items: buf}
	for _, c := range from {
		l.edit(c)
	}
	return l
}

// edit applies c, which is a plain list or a map of list directives. The directives run in the order of the [Table].
func (l *list) edit(c Contribution) {
	l.layer = c.Layer
	if c.Node.Kind == yamltree.List {
		l.report(l.addPlain(c.Node))
		return
	}
	for i := range l.m.table {
		if d := &l.m.table[i]; d.edit != nil {
			if value := c.Node.Get(d.Name); value != nil {
				l.report(d.edit(l, value))
			}
		}
	}
}

// report records d as a fault at the path of the list. It does nothing if d is nil.
func (l *list) report(d *diag.Diagnostic) {
	if d != nil {
		d.Path = l.at.path
		l.faults = append(l.faults, Fault{Diagnostic: *d})
	}
}

// addPlain merges the plain list n according to the list policy of the path. By default it appends the items.
func (l *list) addPlain(n *yamltree.Node) *diag.Diagnostic {
	switch l.at.listPolicy.List {
	case ListSet:
		return l.union(n)
	case ListKey:
		return l.mergeByPolicy(n)
	case ListReplace:
		l.removed = append(l.removed, l.nodes()...)
		l.items = nil
		l.invalidateCaches()
	case ListIndex:
		overlap := min(len(l.items), len(n.Items))
		d := l.mergeByIndex(n.Items[:overlap], 0)
		l.items = l.appendItems(l.items, n.Items[overlap:])
		return d
	}
	return l.append(n)
}

// append implements `$append`: it adds the items of n at the end. It always returns nil.
func (l *list) append(n *yamltree.Node) *diag.Diagnostic {
	l.items = l.appendItems(l.items, l.operandItems(n))
	return nil
}

// prepend implements `$prepend`: it adds the items of n at the start. It always returns nil.
func (l *list) prepend(n *yamltree.Node) *diag.Diagnostic {
	l.items = slices.Insert(l.items, 0, l.appendItems(nil, l.operandItems(n))...)
	l.invalidateCaches()
	return nil
}

// union appends the items that the list does not have.
func (l *list) union(n *yamltree.Node) *diag.Diagnostic {
	for _, n := range l.operandItems(n) {
		it := l.newItem(n, len(l.items))
		if it.node != nil && len(l.finder().findEqual(it.node)) == 0 {
			l.items = append(l.items, it)
		}
	}
	return nil
}

// sort sorts scalars by their text, as it is written.
func (l *list) sort(n *yamltree.Node) *diag.Diagnostic {
	for _, it := range l.items {
		if it.node.Kind != yamltree.Scalar {
			d := faultAt(CodeDirectiveValue, it.node, "`$sort` cannot sort a list that contains "+Shown(it.node),
				"sort lists of scalars only, or `$insert` the items where they belong")
			d.Labels = append(d.Labels, label(n, "sorted here"))
			return &d
		}
	}
	slices.SortStableFunc(l.items, func(a, b item) int { return strings.Compare(a.node.Value, b.node.Value) })
	l.invalidateCaches()
	return nil
}

// remove implements `$remove`: it removes every item that matches an item of n, and records it in l.removed. It always
// returns nil, even if nothing matches.
func (l *list) remove(n *yamltree.Node) *diag.Diagnostic {
	positions := l.findAll(l.operandItems(n))
	if len(positions) == 0 {
		return nil
	}
	kept := l.items[:0]
	next := 0
	for _, i := range positions {
		l.reportItemFaults(l.items[i], i)
		l.removed = append(l.removed, l.items[i].node)
		kept = append(kept, l.items[next:i]...)
		next = i + 1
	}
	l.items = slices.Delete(l.items, len(kept), next)
	l.invalidateCaches()
	return nil
}

// mergeItem merges the contributions in from into one item, which belongs to the layer of the first.
func (l *list) mergeItem(at *pathState, from []Contribution) item {
	r := l.m.merge(at, from)
	return item{r.node, from[0].Layer, &itemMerge{at, from, r.faults}}
}

// newItem makes an item from n, a node of the current contribution, applying the directives in n and the policies for
// position. The item's node is nil if nothing remains.
func (l *list) newItem(n *yamltree.Node, position int) item {
	// Most items need no merge. Without this shortcut long lists take twice the time.
	at := l.at.itemState(position)
	c := l.contribution(n)
	if c.needsNoMerge() && len(at.policies) == 0 {
		return item{node: n, layer: l.layer}
	}
	return l.mergeItem(at, []Contribution{c})
}

// appendItems makes an item from each of nodes, which belong to the current contribution, and appends them to items.
// len(items) is taken as the position of the first new item.
func (l *list) appendItems(items []item, nodes []*yamltree.Node) []item {
	items = slices.Grow(items, len(nodes))
	for _, n := range nodes {
		if it := l.newItem(n, len(items)); it.node != nil {
			items = append(items, it)
		}
	}
	return items
}

// contribution returns n as a contribution of the current layer, with plain priority.
func (l *list) contribution(n *yamltree.Node) Contribution {
	return Contribution{Node: n, Layer: l.layer, Priority: Plain}
}

// reportItemFaults reports the errors inside an item that no later edit can change. It replaces `[*]` in their paths
// and messages with index, the item's position.
func (l *list) reportItemFaults(it item, index int) {
	if it.merged == nil {
		return
	}
	wildcardPath := it.merged.at.path
	for _, f := range it.merged.faults {
		exact := l.at.path + "[" + strconv.Itoa(index) + "]"
		f.Path = strings.Replace(f.Path, wildcardPath, exact, 1)
		f.Message = strings.Replace(f.Message, "`"+wildcardPath, "`"+exact, 1)
		l.faults = append(l.faults, f)
	}
}

// operandItems returns the items of n, the value of a list directive. If n is itself a directive, it is evaluated on
// its own, without an inherited value.
func (l *list) operandItems(n *yamltree.Node) []*yamltree.Node {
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

// dataKey returns a map key that is the same for two nodes exactly if they are equal.
func dataKey(n *yamltree.Node) string {
	var buf [64]byte
	return string(yamltree.AppendData(buf[:0], n))
}

// isMatch reports whether n is a `$match` directive.
func isMatch(n *yamltree.Node) bool { return IsDirective(n) && n.Entries[0].Key.Name == KeyMatch }

// containsEntries reports whether n has all entries of subset. Nested maps are compared in the same way; all other
// values must be equal.
func containsEntries(n, subset *yamltree.Node) bool {
	if n.Kind != yamltree.Map || subset.Kind != yamltree.Map {
		return yamltree.Equal(n, subset)
	}
	return !slices.ContainsFunc(subset.Entries, func(e yamltree.Entry) bool {
		v := n.Get(e.Key.Name)
		return v == nil || !containsEntries(v, e.Value)
	})
}
