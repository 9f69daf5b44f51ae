package placement

import (
	"maps"
	"slices"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// edit is a proposed change of the sources: new trees for some files.
type edit struct {
	trees         map[string]*yamltree.Node
	at            source.Span // of the value that it writes, or zero
	main          string      // if it changes several files, the one that has the value
	unconstrained []*Cell     // the cells whose configs this edit may change in any way
	isRun         bool        // it adds or removes a run of items; see [Draft.placeRuns]
}

// editRecord says where an edit was made: the file, the span of the written value, and the node of the goal config that
// it provides.
type editRecord struct {
	file string
	at   source.Span
	goal *yamltree.Node
}

// outcome is what an edit does to a cell.
type outcome struct {
	merged  *mergedCell
	changes []*change // that are left
	closer  bool      // there are fewer, or the one of the group is made
}

// try applies the first of edits that brings the cell of ch closer to its goal and harms no other cell, and reports
// whether there was one. With serveAll, the edit must make the change in all pending cells of g.
func (d *Draft) try(g *group, ch *change, serveAll bool, edits []edit) bool {
	for _, e := range edits {
		if o, ok := d.simulate(ch.cell, ch, e); !ok || !o.closer {
			continue
		}
		if outcomes := d.simulateAll(g, e, serveAll); outcomes != nil {
			d.accept(g, e, outcomes)
			return true
		}
	}
	return false
}

// simulateAll returns the outcome of e for each cell that uses one of its files. It returns nil if e changes a file
// that is off limits, harms a cell or, with serveAll, misses a pending cell of g.
func (d *Draft) simulateAll(g *group, e edit, serveAll bool) map[*Cell]outcome {
	if slices.ContainsFunc(slices.Collect(maps.Keys(e.trees)), d.isOffLimits) {
		return nil
	}
	out := map[*Cell]outcome{}
	served := 0
	for _, inGroup := range []bool{false, true} { // most edits fail at the first cell that must not change
		for name := range e.trees {
			users := d.users[name]
			f := d.files[name]
			for range users {
				c := users[f.nextUser%len(users)]
				f.nextUser++
				if (g.pending[c] != nil) != inGroup || out[c].merged != nil {
					continue
				}
				o, ok := d.simulate(c, g.pending[c], e)
				if !ok {
					f.nextUser--
					return nil
				}
				out[c] = o
				if inGroup && o.closer {
					served++
				}
			}
		}
	}
	if serveAll && served < len(g.pending) {
		return nil
	}
	return out
}

// simulate merges c with e applied. ok is false if e adds a fault, changes the setup of c, or changes its config
// without bringing it closer to the goal. ch is the change that e is meant to make in c, or nil.
func (d *Draft) simulate(c *Cell, ch *change, e edit) (_ outcome, ok bool) {
	old := d.mergedOf(c)
	v := d.evaluate(c, c.Layers, e.trees)
	switch {
	case v.faults > old.faults || !slices.EqualFunc(v.setup[:], old.setup[:], identical):
		return outcome{}, false
	case slices.Contains(e.unconstrained, c) || c.Deferred:
		return outcome{merged: v, changes: c.compare(v.config)}, true
	case identical(v.config, old.config):
		return outcome{merged: v, changes: c.changes}, true
	case len(c.changes) == 0:
		return outcome{merged: v}, yamltree.Equal(v.config, old.config)
	}
	left := c.compare(v.config)
	if ch != nil && ch.isOnlyChangeIn(v.config) {
		return outcome{v, left, true}, true
	}
	closer := len(left) < len(c.changes) && len(subtractChanges(left, c.changes)) == 0
	return outcome{v, left, closer}, closer || yamltree.Equal(v.config, old.config)
}

// subtractChanges returns changes without those in others. Equal changes cancel out one for one.
func subtractChanges(changes, others []*change) []*change {
	id := func(ch *change) string { return ch.key + items.DataKey(ch.old) }
	count := map[string]int{}
	for _, ch := range others {
		count[id(ch)]++
	}
	return slices.DeleteFunc(slices.Clone(changes), func(ch *change) bool {
		count[id(ch)]--
		return count[id(ch)] >= 0
	})
}

// accept applies e to the draft, records where it made each change, and updates the cells from outcomes.
func (d *Draft) accept(g *group, e edit, outcomes map[*Cell]outcome) {
	names := slices.Sorted(maps.Keys(e.trees))
	if i := slices.Index(names, e.main); i > 0 {
		names = slices.Concat(names[i:i+1], names[:i], names[i+1:])
	}
	for _, name := range names {
		d.files[name].root = e.trees[name]
		for _, c := range d.users[name] {
			for _, ch := range c.changesMadeBy(g.pending[c], outcomes[c]) {
				m := editRecord{name, e.at, ch.goal}
				if e.isRun && ch.goal != nil {
					m.at = ch.sourceValue().Span
				}
				c.records = append(c.records, m)
				if d.byKey[ch.key] != nil {
					d.byKey[ch.key].records = append(d.byKey[ch.key].records, m)
				}
			}
		}
	}
	for c, o := range outcomes {
		c.merged = o.merged
		c.changes = o.changes
		if o.closer {
			delete(g.pending, c)
		}
	}
}

// changesMadeBy returns the changes of c that are done in outcome o. ch is the one that was tried, or nil.
func (c *Cell) changesMadeBy(ch *change, o outcome) []*change {
	switch {
	case !o.closer:
		return nil
	case ch != nil && len(subtractChanges(o.changes, c.changes)) > 0: // the other items of its list pair differently now
		return []*change{ch}
	}
	return subtractChanges(c.changes, o.changes)
}
