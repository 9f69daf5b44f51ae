package tidy

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamledit"
)

// trackComments records what layers contain before they are rewritten. Calling carry afterwards moves the comment of
// each value that was moved or rewritten to the new position of that value.
func (t *tidier) trackComments(layers []*layer) (carry func()) {
	before := map[*layer]*node{}
	cells := []*cell{}
	for _, l := range layers {
		before[l] = t.writtenAt(l, nil)
		if l.Fragment == nil {
			cells = append(cells, l.Cells...)
		}
	}
	return func() {
		spans := map[*layer]map[string]source.Span{}
		for _, l := range layersOf(cells) {
			spans[l] = valueSpans(t.writtenAt(l, nil))
		}
		for _, l := range layers {
			if before[l] != t.writtenAt(l, nil) {
				t.carryComments(l, valueSpans(before[l]), spans)
			}
		}
	}
}

// carryComments moves the comments of the values that are no longer in the file of l to their new positions. old is the
// [valueSpans] of l before the rewrite, and spans has those of each layer after it.
func (t *tidier) carryComments(l *layer, old map[string]source.Span, spans map[*layer]map[string]source.Span) {
	had, _, dropped := t.Comments(l.File)
	stays := map[source.Span]bool{}
	walk(t.Tree(l.File), func(n *node) { stays[n.Span] = true })
	give := func(file string, at, from source.Span) {
		_, added, _ := t.Comments(file)
		added[at] = added[at].Plus(had[from])
		dropped[from] = had[from]
	}
	for _, key := range slices.Sorted(maps.Keys(old)) {
		from := old[key]
		name := strings.TrimRight(key, operandSuffix)
		if len(had[from].Lines()) == 0 || stays[from] {
			continue
		}
		if at, ok := spans[l][name]; ok {
			give(l.File, at, from)
			continue
		}
		for _, m := range layersOf(l.Cells) {
			if at, ok := spans[m][name]; ok && (t.moved[m.File] || compareLayers(m, l) < 0) {
				give(m.File, at, from)
			}
		}
		for file := range t.moved { // a layout that got a file
			if below, _ := yamledit.PathOf(t.Tree(file), from); len(below) > 0 && len(dropped[from].Lines()) == 0 {
				give(file, from, from)
			}
		}
	}
}

// operandSuffix is appended to the key of a value inside a directive, to tell it from the directive itself.
const operandSuffix = "\x01"

// valueSpans returns the span of each value in the `params` and `config` of a layer. The keys consist of path and data,
// as in `config.os.hostname=box`, so equal values have the same key in every layer.
func valueSpans(own *node) map[string]source.Span {
	places := map[string]source.Span{}
	var visit func(name, wraps string, n *node)
	visit = func(name, wraps string, n *node) {
		places[name+"="+directives.Body(n).Value+wraps] = n.Span
		for _, item := range n.Items {
			visit(name+"["+items.DataKey(item)+"]", "", item)
		}
		for _, e := range n.Entries {
			if !strings.HasPrefix(e.Key.Name, "$") {
				visit(name+"."+e.Key.Name, "", e.Value)
			}
		}
		for i, o := range directives.Operands(n) {
			if o.Role == directives.WholeValue || o.Role == directives.NewItems {
				visit(name, wraps+strings.Repeat(operandSuffix, i+1), o.Node)
			}
		}
	}
	for _, section := range []string{"params", "config"} {
		for _, e := range cmp.Or(own.Get(section), &node{}).Entries {
			visit(section+"."+e.Key.Name, "", e.Value)
		}
	}
	return places
}

// copyConfigComments copies the comments of the goal config of c to the values that file has taken from it. That saves
// package placement a search for the position of each one.
func (t *tidier) copyConfigComments(c *cell, file string) {
	_, added, _ := t.Comments(file)
	for _, e := range cmp.Or(t.Tree(file), &node{}).Entries {
		e.Value.Walk(func(n *node) {
			if comment, ok := c.Comments[n.Span]; ok {
				added[n.Span] = comment
				if t.isNew[c] {
					delete(c.Comments, n.Span)
				}
			}
		})
	}
}
