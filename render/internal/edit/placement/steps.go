package placement

import (
	"cmp"
	"maps"
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// Trees maps file names to proposed trees, which take the place of those in the draft.
type Trees = map[string]*yamltree.Node

// Step is an edit that another package proposes; see [Draft.Apply].
type Step struct {
	Trees Trees
	// Cells are the cells that the step is for. If Changes is set, their configs may change in any way; all other cells
	// must keep theirs.
	Cells   []*Cell
	Changes bool
	// Says is the text for the report. If it is empty, the report lists the changes that the step makes. At is the span
	// of the value that the step writes, or zero.
	Says string
	At   source.Span
}

// Apply applies s, and reports whether it did. It refuses a step that adds an error, edits a file that is off limits,
// or changes a config that must not change.
func (d *Draft) Apply(s Step) bool {
	e := edit{trees: s.Trees}
	g := &group{cells: s.Cells, label: s.Says}
	for _, name := range slices.Sorted(maps.Keys(s.Trees)) {
		if s.Trees[name] != d.Tree(name) {
			g.records = append(g.records, editRecord{file: name, at: s.At})
		}
	}
	if s.Changes {
		e.unconstrained = s.Cells
	}
	outcomes := d.simulateAll(g, e, false)
	if outcomes == nil {
		return false
	}
	if s.Says != "" {
		d.done = append(d.done, g)
	} else if s.Changes {
		first := s.Cells[0]
		for _, ch := range subtractChanges(first.changes, outcomes[first].changes) {
			d.done = append(d.done, &group{first: ch, cells: s.Cells, records: g.records})
		}
	}
	d.accept(g, e, outcomes)
	for _, c := range e.unconstrained {
		c.records = append(c.records, g.records...)
		for _, name := range c.merged.included {
			if !slices.Contains(d.users[name], c) {
				d.users[name] = append(d.users[name], c)
			}
		}
	}
	return true
}

// ConfineToNewCells calls do. During that call, edits may change only files whose users are all new cells.
func (d *Draft) ConfineToNewCells(isNew func(*Cell) bool, do func()) {
	d.isNew = isNew
	do()
	d.isNew = nil
}

// isOffLimits reports whether an edit must leave a file alone.
func (d *Draft) isOffLimits(name string) bool {
	isOld := func(c *Cell) bool { return !d.isNew(c) }
	return d.isReadOnly(name) || d.isNew != nil && slices.ContainsFunc(d.users[name], isOld)
}

// Original returns the data that a file had before the edits, or nil.
func (d *Draft) Original(name string) *yamltree.Node { return d.file(name, false).doc.Root }

// Merge returns the config of c merged from the given layers only, with trees in place of the draft's. Its names are
// not filled in.
func (d *Draft) Merge(c *Cell, some []*Layer, trees Trees) *yamltree.Node {
	return d.evaluate(c, some, trees).raw
}

// Filled returns the config of a cell, with other trees for some files.
func (d *Draft) Filled(c *Cell, trees Trees) *yamltree.Node {
	return d.evaluate(c, c.Layers, trees).config
}

// Current returns the config of a cell before and after its names are filled in, and its params.
func (d *Draft) Current(c *Cell) (raw, config, params *yamltree.Node) {
	v := d.mergedOf(c)
	return v.raw, v.config, v.names.Params
}

// GoalAsSource returns the goal config of c as a source must write it: unchanged values keep their `${NAME}`s, and the
// others are escaped.
func (d *Draft) GoalAsSource(c *Cell) *yamltree.Node {
	return spell.KeepingNames(d.mergedOf(c).raw, c.merged.config, c.Want, spell.Literal)
}

// Included returns the data of the file that a directive names, once a cell has read it.
func (d *Draft) Included(name string) *yamltree.Node { return cmp.Or(d.files[name], &file{}).root }

// Comments returns the original comments of a file, and those that [Draft.Write] will add and delete. The caller may
// modify added and dropped.
func (d *Draft) Comments(name string) (had, added, dropped yamledit.Comments) {
	f := d.file(name, false)
	return f.comments(), f.added, f.dropped
}
