package diff

import (
	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/explain"
)

// document is the config or the inputs of a cell, indexed so that each of many edits finds its lines and causes fast.
type document struct {
	render.Rendering

	lines    []explain.Line
	ranges   map[child]*lineRange
	removers map[string]map[string][]*yamltree.Node // by the path of a list and the data of a removed item
}

// lineRange has the lines of a value.
type lineRange struct{ start, end int }

// child is a value below another one, which is nil for the root.
type child struct {
	of   *lineRange
	step yamltree.Step
}

func newDocument(c Cell, tree *yamltree.Node) *document {
	return &document{
		Rendering: c.Rendering, lines: explain.Blame(tree),
		ranges: map[child]*lineRange{}, removers: map[string]map[string][]*yamltree.Node{},
	}
}

// linesOf returns the lines of the value at a path.
func (d *document) linesOf(value *yamltree.Node, steps yamltree.Path) []explain.Line {
	if value == nil {
		return nil
	}
	var at *lineRange
	start, end := 0, len(d.lines)
	for depth, step := range steps {
		if d.ranges[child{at, step}] == nil {
			d.split(at, start, end, depth)
		}
		at = d.ranges[child{at, step}]
		start, end = at.start, at.end
	}
	return d.lines[start:end]
}

// split finds the lines of each entry or item of a value.
func (d *document) split(value *lineRange, start, end, depth int) {
	var last *lineRange
	for i := start; i < end; i++ {
		steps := d.lines[i].Steps
		if len(steps) <= depth {
			continue
		}
		if last == nil || steps[depth] != d.lines[i-1].Steps[depth] {
			last = &lineRange{start: i}
			d.ranges[child{value, steps[depth]}] = last
		}
		last.end = i + 1
	}
}

// takenAway returns the directives that removed a path which another config has: an `$unset`, a `$remove`, or a `$set`
// or `$replace` around it.
func (d *document) takenAway(other *document, steps yamltree.Path) []*yamltree.Node {
	var out []*yamltree.Node
	for ; len(steps) > 0; steps = steps[:len(steps)-1] {
		last := len(steps) - 1
		switch {
		case steps[last].Index >= 0:
			if removers := d.removersAt(steps[:last]); len(removers) > 0 {
				if there := other.Cell.History("config", steps); len(there) > 0 {
					out = append(out, removers[items.DataKey(there[len(there)-1].After)]...)
				}
			}
		case d.Config.At(steps) == nil:
			if events := d.Cell.History("config", steps); len(events) > 0 {
				out = append(out, directives.Visible(events[len(events)-1].Node))
			}
		}
	}
	return out
}

// removersAt returns what removed items from a list, by their data.
func (d *document) removersAt(list yamltree.Path) map[string][]*yamltree.Node {
	path := list.String()
	if d.removers[path] == nil {
		found := map[string][]*yamltree.Node{}
		for _, e := range d.Cell.History("config", list) {
			for i, by := range e.Removers() {
				data := items.DataKey(e.Gone[i])
				found[data] = append(found[data], by)
			}
		}
		d.removers[path] = found
	}
	return d.removers[path]
}
