package directives

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// merge applies a `$merge`, which merges items onto existing ones by `index` or by `key`.
func (l *list) merge(n *yamltree.Node) *diag.Diagnostic {
	items := l.operandItems(n.Get("items"))
	if index := n.Get("index"); index != nil {
		return l.mergeByIndex(items, parseIndex(index))
	}
	l.mergeByKey(items, keyNames(n.Get("key")))
	return nil
}

// mergeByIndex merges items[i] onto the list's item at start+i. It is an error if the list is too short.
func (l *list) mergeByIndex(items []*yamltree.Node, start int) *diag.Diagnostic {
	for i, n := range items {
		if start+i >= len(l.items) {
			if l.incomplete {
				return nil
			}
			d := faultAt(CodeItemPosition, n,
				fmt.Sprintf("the list has no position %d: it has %s", start+i, diag.Count(len(l.items), "item")),
				"positions start at 0; to add a new item, use `$append`")
			l.incomplete = true
			return &d
		}
		l.mergeAt(start+i, n)
	}
	return nil
}

// keyIndex indexes the items of a list by their values at the map keys in names.
type keyIndex struct {
	names     []string
	indexed   int              // number of leading items indexed so far
	positions map[string][]int // by itemKey
	unkeyed   []*yamltree.Node // the items that lack a key
}

// indexByKey returns an index of the current items by the map keys in names. It extends the cached index if that has
// the same names.
func (l *list) indexByKey(names []string) *keyIndex {
	k := &l.cachedKeys
	if k.positions == nil || !slices.Equal(k.names, names) {
		*k = keyIndex{names: names, positions: make(map[string][]int, len(l.items))}
	}
	for ; k.indexed < len(l.items); k.indexed++ {
		n := l.items[k.indexed].node
		if id, ok := itemKey(n, names); ok {
			k.positions[id] = append(k.positions[id], k.indexed)
		} else {
			k.unkeyed = append(k.unkeyed, n)
		}
	}
	return k
}

// mergeByKey merges each item onto the one with the same keys, or appends it when there is none.
func (l *list) mergeByKey(items []*yamltree.Node, names []string) {
	positions := l.indexByKey(names).positions
	for _, n := range items {
		id, _ := itemKey(n, names)
		switch at := positions[id]; len(at) {
		case 0:
			l.items = l.appendItems(l.items, []*yamltree.Node{n})
		case 1:
			l.mergeAt(at[0], n)
		default:
			d := faultAt(CodeItemKey, n, "the list has two items with this "+diag.List(names),
				"give each item of the list its own "+diag.List(names)+", or add another name to `key`")
			d.Labels = append(d.Labels, label(l.items[at[0]].node, ""), label(l.items[at[1]].node, ""))
			l.report(&d)
		}
	}
}

// mergeByPolicy merges the plain list n under a `key:` policy. Every item, old and new, must have the policy's keys.
func (l *list) mergeByPolicy(n *yamltree.Node) *diag.Diagnostic {
	r := l.at.listPolicy
	d := cmp.Or(missingKeyFault(l.indexByKey(r.Keys).unkeyed, r.Keys), missingKeyFault(n.Items, r.Keys),
		repeatedKeyFault(n.Items, r.Keys))
	if d == nil {
		l.mergeByKey(n.Items, r.Keys)
		return nil
	}
	d.Labels = append(d.Labels, diag.Label{Span: r.Span, Text: "merged by this policy"})
	l.incomplete = true
	return d
}

// missingKeyFault returns the error about the first item that lacks one of the keys, or nil.
func missingKeyFault(items []*yamltree.Node, keys []string) *diag.Diagnostic {
	for _, item := range items {
		if _, ok := itemKey(item, keys); !ok {
			names := diag.List(keys)
			d := faultAt(CodeUnkeyedItem, item,
				"this item must be a map with a scalar "+names+", because the list is merged by that key",
				"add "+names+", or edit the list with a directive such as `$append`")
			return &d
		}
	}
	return nil
}

// repeatedKeyFault returns an error if two of items have the same values at the keys in names, else nil.
func repeatedKeyFault(items []*yamltree.Node, names []string) *diag.Diagnostic {
	seen := map[string]*yamltree.Node{}
	for _, item := range items {
		id, ok := itemKey(item, names)
		if first := seen[id]; first != nil && ok {
			d := faultAt(CodeRepeatedKey, item, "two items have the same "+diag.List(names), "combine the two into one item")
			d.Labels = append(d.Labels, label(first, "first here"))
			return &d
		}
		seen[id] = item
	}
	return nil
}

// itemKey returns a string that is the same for maps with equal values at the keys in names. ok is false if names is
// empty, or if item lacks a scalar value for one of them.
func itemKey(item *yamltree.Node, names []string) (id string, ok bool) {
	var b strings.Builder
	for _, name := range names {
		v := item.Get(name)
		if IsDirective(item) || v == nil || v.Kind != yamltree.Scalar || IsUnset(v) {
			return "", false
		}
		b.WriteString(dataKey(v))
	}
	return b.String(), len(names) > 0
}

// mergeAt merges n, an item of the current contribution, onto item i. The key index is kept if the item's keys are
// unchanged.
func (l *list) mergeAt(i int, n *yamltree.Node) {
	old := l.items[i]
	index := l.cachedKeys
	l.items[i] = l.mergeItem(l.at.itemState(i), append(slices.Clip(old.contributions()), l.contribution(n)))
	l.invalidateCaches()
	differs := func(name string) bool { return old.node.Get(name) != l.items[i].node.Get(name) }
	if !slices.ContainsFunc(index.names, differs) {
		l.cachedKeys = index
	}
}
