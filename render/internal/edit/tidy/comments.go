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

// holdComments notes where the comments of some layers are. The function that it returns gives each comment whose value
// has left its place to the same value in its new one.
func (t *tidier) holdComments(layers []*layer) (carry func()) {
	before, cells := map[*layer]*node{}, []*cell{}
	for _, l := range layers {
		if before[l] = t.section(l, nil); l.Fragment == nil {
			cells = append(cells, l.Cells...)
		}
	}
	return func() {
		places := map[*layer]map[string]source.Span{}
		for _, l := range layersOf(cells) {
			places[l] = placesIn(t.section(l, nil))
		}
		for _, l := range layers {
			if before[l] != t.section(l, nil) {
				t.carryComments(l, placesIn(before[l]), places)
			}
		}
	}
}

// carryComments moves the comments of a layer from their old places.
func (t *tidier) carryComments(l *layer, old map[string]source.Span, places map[*layer]map[string]source.Span) {
	had, _, dropped := t.Comments(l.File)
	stays := map[source.Span]bool{}
	walk(t.Tree(l.File), func(n *node) { stays[n.Span] = true })
	give := func(file string, at, from source.Span) {
		_, added, _ := t.Comments(file)
		added[at], dropped[from] = added[at].Plus(had[from]), had[from]
	}
	for _, key := range slices.Sorted(maps.Keys(old)) {
		from, name := old[key], strings.TrimRight(key, wrapped)
		if len(had[from].Lines()) == 0 || stays[from] {
			continue
		}
		if at, ok := places[l][name]; ok {
			give(l.File, at, from)
			continue
		}
		for _, m := range layersOf(l.Cells) {
			if at, ok := places[m][name]; ok && (t.moved[m.File] || compare(m, l) < 0) {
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

// wrapped ends the name of a value inside a directive.
const wrapped = "\x01"

// placesIn returns the places of the values in the sections of a layer, by names that are the same in each layer that
// says the same.
func placesIn(own *node) map[string]source.Span {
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
				visit(name, wraps+strings.Repeat(wrapped, i+1), o.Node)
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

// giveComments gives a file the comments of the values that it has from the config of a cell. Placement would search
// for the place of each.
func (t *tidier) giveComments(c *cell, file string) {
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
