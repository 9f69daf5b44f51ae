package report

import (
	"encoding/json"
	"slices"
	"strconv"

	"tailor/internal/yamltree"
	"tailor/render"
)

// place is a path that some cells of an image have.
type place struct {
	label

	step    string         // its key, or the name of its item
	first   *yamltree.Node // the value of the first cell that has one
	cells   int            // how many have one
	mixed   bool           // they have values of several kinds
	differs bool           // they have different scalars
	below   []*place       // each where the first cell has it that does
	byName  map[string]*place

	there, value *filler // the rows for whether an item is there, and for a value; may be nil

	list     *yamltree.Node // the last list, and the places of its items
	items    []*place
	position int // of an item in the list of the current cell, or -1
}

// filler is a Row that grows.
type filler struct {
	*Row

	known map[Value]int
	names string // of the template in the first cell
}

// differences returns the rows of an image. It goes through the cells twice: to find the paths that differ, and to fill
// in their values. each is called for a cell before that, while its history is at hand.
func (g *gatherer) differences(renderings []render.Rendering, each func(int, render.Rendering)) []*Row {
	root := &place{}
	for _, r := range renderings {
		root.add(r.Config)
	}
	rows := root.rows([]*Row{}, len(renderings), len(renderings))
	for i, r := range renderings {
		each(i, r)
		column{g, r, i}.fill(root, make(yamltree.Path, 0, 16), r.Config)
	}
	return rows
}

// add notes the value of one more cell.
func (p *place) add(n *yamltree.Node) {
	p.cells++
	if p.first == nil {
		p.first = n
	}
	p.mixed = p.mixed || n.Kind != p.first.Kind
	p.differs = p.differs || p.mixed || n != p.first && n.Kind == yamltree.Scalar && shown(n) != shown(p.first)
	for _, e := range n.Entries {
		p.child(e.Key.Name, label.key).add(e.Value)
	}
	for i, item := range p.itemsOf(n) {
		item.add(n.Items[i])
	}
}

func (p *place) child(name string, below func(label, string) label) *place {
	if known := p.byName[name]; known != nil {
		return known
	}
	if p.byName == nil {
		p.byName = map[string]*place{}
	}
	p.byName[name] = &place{label: below(p.label, name), step: name, position: -1}
	p.below = append(p.below, p.byName[name])
	return p.byName[name]
}

// itemsOf returns the place of each item of a list.
func (p *place) itemsOf(list *yamltree.Node) []*place {
	if list != p.list {
		p.list = list
		p.items = p.items[:0]
		for _, name := range itemNames(list) {
			p.items = append(p.items, p.child(name, label.below))
		}
	}
	return p.items
}

// rows appends empty rows for the place and those below it, and forgets the places without any. Of all cells, only
// those count that have the item around the place.
func (p *place) rows(rows []*Row, around, all int) []*Row {
	newRow := func(at label, item bool) *filler {
		rows = append(rows, &Row{
			Path: at.path, Name: at.path[at.name:], Item: item, Filled: !item,
			Values: []Value{{Story: -1}}, Cells: make([]int, all),
		})
		return &filler{Row: rows[len(rows)-1], known: map[Value]int{}}
	}
	if p.differs || p.first.Kind == yamltree.Scalar && p.cells < around {
		p.value = newRow(p.label, false)
		p.below = nil
	}
	p.below = slices.DeleteFunc(p.below, func(below *place) bool {
		before := len(rows)
		cells := around
		if p.first.Kind == yamltree.List && below.cells < around {
			below.there = newRow(below.label, true)
			cells = below.cells
		}
		rows = below.rows(rows, cells, all)
		return len(rows) == before
	})
	return rows
}

// column is the cell whose values are put into the rows.
type column struct {
	*gatherer

	rendering render.Rendering
	cell      int
}

// fill fills the rows of a place and of those below it. The value is nil if the cell has none.
func (c column) fill(p *place, steps yamltree.Path, n *yamltree.Node) {
	switch {
	case p.value != nil:
		p.value.Filled = p.value.Filled && c.hasTemplate(p, n)
		p.value.set(c.cell, Value{shown(n), c.story(c.rendering, steps, n)})
	case p.first.Kind == yamltree.List:
		c.fillItems(p, steps, n)
	default:
		for _, below := range p.below {
			c.fill(below, append(steps, yamltree.Step{Key: below.step, Index: -1}), n.Get(below.step))
		}
	}
}

func (c column) fillItems(p *place, steps yamltree.Path, list *yamltree.Node) {
	for i, item := range p.itemsOf(list) {
		item.position = i
	}
	removals := c.removals(c.rendering, steps)
	for _, item := range p.below {
		if item.position < 0 {
			item.there.set(c.cell, Value{Story: removals.of(item.first)})
			continue
		}
		at := steps.Item(item.position)
		n := list.Items[item.position]
		if item.there != nil {
			item.there.set(c.cell, Value{"✓", c.story(c.rendering, at, n)}) // what is in it has rows of its own
		}
		c.fill(item, at, n)
		item.position = -1
	}
}

// hasTemplate reports whether a value has the template of the first cell, with params that were set at the same places.
func (c column) hasTemplate(p *place, n *yamltree.Node) bool {
	if !isFilled(n) || n.Span != p.first.Span {
		return false
	}
	names := namesOf(c.rendering.Names().Uses(n), false)
	if len(p.value.known) == 0 {
		p.value.names = names
	}
	return names == p.value.names
}

func (f *filler) set(cell int, v Value) {
	if f.Cells[cell] = number(f.known, v); f.Cells[cell] == len(f.Values) {
		f.Values = append(f.Values, v)
	}
}

// shown is a value as it stands in a row, "" for none. A string that reads like something else has quotes.
func shown(n *yamltree.Node) string {
	switch {
	case n == nil:
		return ""
	case n.Kind != yamltree.Scalar:
		return string(yamltree.AppendJSON(nil, n))
	case n.Value == "" || n.Type == yamltree.String && json.Valid([]byte(n.Value)):
		return strconv.Quote(n.Value)
	}
	return n.Value
}
