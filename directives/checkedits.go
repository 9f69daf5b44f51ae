package directives

import (
	"slices"
	"strconv"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// checkMatch checks a `{ $match: MAP }`.
func (c *checker) checkMatch(e yamltree.Entry, a valueContext) {
	const help = "write `$match: { name: ... }` with the entries that identify the item"
	switch body := e.Value; {
	case !a.allowMatch && !a.inBadDirective:
		c.report(CodeMisplacedMatch, e.Key.Span, "`$match` cannot be used here",
			"use it as an item of `$remove`, or as `before` or `after` in `$insert`")
	case body.Kind != yamltree.Map:
		c.reportBadValue(body.Span, "the value of `$match` must be a map of plain entries, not "+shownOperand(body), help)
	case len(body.Entries) == 0:
		c.reportBadValue(body.Span, "the map of `$match` is empty", help)
	case body.Has(yamltree.HasDirective):
		c.reportBadValue(body.Span, "the map of `$match` must have plain entries, without directives", help)
	}
}

// checkEditFields checks that n, the value of the directive name, is a map with `items` and exactly one of the keys one
// and other. It returns the value of `items`; ok is false if it reported a fault.
func (c *checker) checkEditFields(
	n *yamltree.Node, a valueContext, name, one, other string,
) (items *yamltree.Node, ok bool) {
	keys := []string{one, other, "items"}
	example := map[string]string{KeyMerge: "$merge: { key: NAME, items: [...] }",
		KeyInsert: "$insert: { before: ITEM, items: [...] }"}[name]
	before := len(c.faults)
	if n.Kind != yamltree.Map {
		c.reportBadValue(n.Span, "the value of `"+name+"` must be a map, not "+shownOperand(n), "write `"+example+"`")
		return nil, false
	}
	for _, e := range n.Entries {
		if !slices.Contains(keys, e.Key.Name) {
			c.reportBadValue(e.Key.Span, "unknown key `"+e.Key.Name+"` in `"+name+"`",
				diag.Suggest(e.Key.Name, keys, "write `"+example+"`"))
		}
	}
	if items = n.Get("items"); items == nil && len(c.faults) == before {
		c.reportBadValue(n.Span, "`"+name+"` needs `items`", "write `"+example+"`")
	}
	if len(c.faults) > before {
		return nil, false
	}
	if (n.Get(one) == nil) == (n.Get(other) == nil) {
		c.reportBadValue(n.Span, "`"+name+"` needs either `"+one+"` or `"+other+"`", "write `"+example+"`")
		return nil, false
	}
	c.checkValue(items, valueContext{marker: a.marker, inList: true})
	if list := unwrapOperand(items); list.Kind != yamltree.List && len(c.faults) == before {
		c.reportBadValue(list.Span, "the `items` of `"+name+"` must be a list, not "+shownOperand(list),
			"write `items: [...]`")
	}
	return items, len(c.faults) == before
}

// checkMerge checks the value of a `$merge`: its `key` or `index`, and its items.
func (c *checker) checkMerge(n *yamltree.Node, a valueContext) {
	items, ok := c.checkEditFields(n, a, KeyMerge, "key", "index")
	if !ok {
		return
	}
	key := n.Get("key")
	index := n.Get("index")
	switch {
	case key != nil && len(keyNames(key)) == 0:
		c.reportBadValue(key.Span, "the `key` of `$merge` must be a name or a list of names, not "+shownOperand(key),
			"write `key: id`, or `key: [type, name]`")
		return
	case index != nil && parseIndex(index) < 0:
		c.reportBadValue(index.Span, "the `index` of `$merge` must be a position, not "+shownOperand(index),
			"write `index: 0` for the first item")
		return
	}
	names := keyNames(key)
	for _, item := range items.Items {
		if item.Kind != yamltree.Map || IsDirective(item) {
			c.fail(faultAt(CodeDirectiveValue, item, "an item of `$merge` must be a map, not "+shownOperand(item),
				"write the fields that change, or use `$append`"))
		} else if _, ok := itemKey(item, names); !ok && key != nil && !key.Has(yamltree.HasUnresolved) {
			c.fail(faultAt(CodeDirectiveValue, item, "this item needs a scalar value for "+diag.List(names),
				"add "+diag.List(names)+", with the same value as in the item that you want to change"))
		}
	}
	if d := repeatedKeyFault(items.Items, names); d != nil && !items.Has(yamltree.HasUnresolved) {
		c.fail(*d)
	}
}

// checkInsert checks the value of an `$insert`: one map, or a list of them.
func (c *checker) checkInsert(n *yamltree.Node, a valueContext) {
	for _, n := range insertsOf(n) {
		c.checkEditFields(n, a, KeyInsert, "before", "after")
		for _, name := range []string{"before", "after"} {
			if anchor := n.Get(name); anchor != nil {
				c.checkValue(anchor, valueContext{allowMatch: true, marker: a.marker, inList: true})
			}
		}
	}
}

// keyNames returns the names in the `key` of a `$merge`: one, or a list. It returns nil for anything else.
func keyNames(n *yamltree.Node) []string {
	switch {
	case n == nil:
		return nil
	case n.Kind == yamltree.Scalar && n.Type == yamltree.String && n.Value != "":
		return []string{n.Value}
	}
	var out []string
	for _, item := range n.Items {
		if item.Kind != yamltree.Scalar || item.Value == "" {
			return nil
		}
		out = append(out, item.Value)
	}
	return out
}

// parseIndex returns n as a list index. The result is negative unless n is a decimal integer from 0 to 99999, without a
// sign or leading zeros.
func parseIndex(n *yamltree.Node) int {
	const most = 99_999
	at, err := strconv.Atoi(n.Value)
	if n.Kind != yamltree.Scalar || n.Type != yamltree.Int || err != nil || strconv.Itoa(at) != n.Value || at > most {
		return -1
	}
	return at
}
