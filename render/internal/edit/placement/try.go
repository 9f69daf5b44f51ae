package placement

import (
	"maps"
	"slices"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// edit is a proposal: other trees for some files.
type edit struct {
	trees         map[string]*yamltree.Node
	at            source.Span // of the value that it writes, or zero
	main          string      // of several files, the one that has the value
	unconstrained []*Cell     // the cells whose configs this edit may change in any way
	isRun         bool        // it writes the value of each change that it makes
}

// mark is where an edit was made, and for which value of a wanted config.
type mark struct {
	file string
	at   source.Span
	of   *yamltree.Node
}

// outcome is what an edit does to a cell.
type outcome struct {
	view    *view
	changes []*change // that are left
	closer  bool      // there are fewer, or the one of the group is made
}

// try makes the first edit that brings the cell of a change closer to its goal, and harms no cell. With whole, it must
// serve all cells of the group that need the change.
func (d *Draft) try(g *group, ch *change, whole bool, edits []edit) bool {
	for _, e := range edits {
		if o, ok := d.outcome(ch.cell, ch, e); !ok || !o.closer {
			continue
		}
		if outcomes := d.outcomes(g, e, whole); outcomes != nil {
			d.accept(g, e, outcomes)
			return true
		}
	}
	return false
}

// outcomes returns what an edit does to the cells that use its files, or nil if that is not acceptable.
func (d *Draft) outcomes(g *group, e edit, whole bool) map[*Cell]outcome {
	if slices.ContainsFunc(slices.Collect(maps.Keys(e.trees)), d.isOffLimits) {
		return nil
	}
	out := map[*Cell]outcome{}
	served := 0
	for _, inGroup := range []bool{false, true} { // most edits fail at the first cell that must stay
		for name := range e.trees {
			users, f := d.users[name], d.files[name]
			for range users {
				c := users[f.next%len(users)]
				f.next++
				if (g.open[c] != nil) != inGroup || out[c].view != nil {
					continue
				}
				o, ok := d.outcome(c, g.open[c], e)
				if !ok {
					f.next--
					return nil
				}
				if out[c] = o; inGroup && o.closer {
					served++
				}
			}
		}
	}
	if whole && served < len(g.open) {
		return nil
	}
	return out
}

// outcome merges a cell with an edit. ok is false if that does something that is not wanted. ch may be nil.
func (d *Draft) outcome(c *Cell, ch *change, e edit) (_ outcome, ok bool) {
	old, v := d.viewOf(c), d.evaluate(c, c.Layers, e.trees)
	switch {
	case v.faults > old.faults || !slices.EqualFunc(v.setup[:], old.setup[:], identical):
		return outcome{}, false
	case slices.Contains(e.unconstrained, c) || c.Deferred:
		return outcome{view: v, changes: c.compare(v.config)}, true
	case identical(v.config, old.config):
		return outcome{view: v, changes: c.changes}, true
	case len(c.changes) == 0:
		return outcome{view: v}, yamltree.Equal(v.config, old.config)
	}
	left := c.compare(v.config)
	if ch != nil && ch.gives(v.config) {
		return outcome{v, left, true}, true
	}
	closer := len(left) < len(c.changes) && len(missing(left, c.changes)) == 0
	return outcome{v, left, closer}, closer || yamltree.Equal(v.config, old.config)
}

// missing returns the changes that are not among some others.
func missing(changes, among []*change) []*change {
	id := func(ch *change) string { return ch.key + items.DataKey(ch.old) }
	count := map[string]int{}
	for _, ch := range among {
		count[id(ch)]++
	}
	return slices.DeleteFunc(slices.Clone(changes), func(ch *change) bool {
		count[id(ch)]--
		return count[id(ch)] >= 0
	})
}

func (d *Draft) accept(g *group, e edit, outcomes map[*Cell]outcome) {
	names := slices.Sorted(maps.Keys(e.trees))
	if i := slices.Index(names, e.main); i > 0 {
		names = slices.Concat(names[i:i+1], names[:i], names[i+1:])
	}
	for _, name := range names {
		d.files[name].root = e.trees[name]
		for _, c := range d.users[name] {
			for _, ch := range c.made(g.open[c], outcomes[c]) {
				m := mark{name, e.at, ch.now}
				if e.isRun && ch.now != nil {
					m.at = ch.value().Span
				}
				if c.marks = append(c.marks, m); d.byKey[ch.key] != nil {
					d.byKey[ch.key].marks = append(d.byKey[ch.key].marks, m)
				}
			}
		}
	}
	for c, o := range outcomes {
		if c.view, c.changes = o.view, o.changes; o.closer {
			delete(g.open, c)
		}
	}
}

// made returns the changes that an outcome makes. ch is the one that was tried, or nil.
func (c *Cell) made(ch *change, o outcome) []*change {
	switch {
	case !o.closer:
		return nil
	case ch != nil && len(missing(o.changes, c.changes)) > 0: // the other items of its list pair differently now
		return []*change{ch}
	}
	return missing(c.changes, o.changes)
}
