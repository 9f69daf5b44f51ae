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

// Trees are other trees for some files.
type Trees = map[string]*yamltree.Node

// Step is an edit that is proposed from outside.
type Step struct {
	Trees Trees
	// Cells are those that it is made for. With Changes they may get any config; all others must keep theirs.
	Cells   []*Cell
	Changes bool
	// Says is for the report, which else lists the changes. At is the value that it writes, or zero.
	Says string
	At   source.Span
}

// Take makes a step unless it causes an error or changes a config that must stay, and reports whether it did.
func (d *Draft) Take(s Step) bool {
	e, g := edit{trees: s.Trees}, &group{cells: s.Cells, comment: s.Says}
	for _, name := range slices.Sorted(maps.Keys(s.Trees)) {
		if s.Trees[name] != d.Tree(name) {
			g.marks = append(g.marks, mark{file: name, at: s.At})
		}
	}
	if s.Changes {
		e.unconstrained = s.Cells
	}
	outcomes := d.outcomes(g, e, false)
	if outcomes == nil {
		return false
	}
	if first := s.Cells[0]; s.Says != "" {
		d.done = append(d.done, g)
	} else if s.Changes {
		for _, ch := range missing(first.changes, outcomes[first].changes) {
			d.done = append(d.done, &group{first: ch, cells: s.Cells, marks: g.marks})
		}
	}
	d.accept(g, e, outcomes)
	for _, c := range e.unconstrained {
		c.marks = append(c.marks, g.marks...)
		for _, name := range c.view.included {
			if !slices.Contains(d.users[name], c) {
				d.users[name] = append(d.users[name], c)
			}
		}
	}
	return true
}

// Confined calls do. Meanwhile, edits may change only the files that no older cell uses.
func (d *Draft) Confined(isNew func(*Cell) bool, do func()) {
	d.isNew = isNew
	do()
	d.isNew = nil
}

// isOffLimits reports whether an edit must leave a file alone.
func (d *Draft) isOffLimits(name string) bool {
	isOld := func(c *Cell) bool { return !d.isNew(c) }
	return d.spared(name) || d.isNew != nil && slices.ContainsFunc(d.users[name], isOld)
}

// Original returns the data that a file had before the edits, or nil.
func (d *Draft) Original(name string) *yamltree.Node { return d.file(name, false).doc.Root }

// Merge returns what some layers give a cell, with other trees for some files. Its names are not filled in.
func (d *Draft) Merge(c *Cell, some []*Layer, trees Trees) *yamltree.Node {
	return d.evaluate(c, some, trees).raw
}

// Filled returns the config of a cell, with other trees for some files.
func (d *Draft) Filled(c *Cell, trees Trees) *yamltree.Node {
	return d.evaluate(c, c.Layers, trees).config
}

// Current returns the config of a cell before and after its names are filled in, and its params.
func (d *Draft) Current(c *Cell) (raw, config, params *yamltree.Node) {
	v := d.viewOf(c)
	return v.raw, v.config, v.names.Params
}

// Written returns the wanted config as a source must write it, with the names in the values that stay.
func (d *Draft) Written(c *Cell) *yamltree.Node {
	return spell.KeepingNames(d.viewOf(c).raw, c.view.config, c.Want)
}

// Included returns the data of the file that a directive names, once a cell has read it.
func (d *Draft) Included(name string) *yamltree.Node { return cmp.Or(d.files[name], &file{}).root }

// Comments returns the comments that a file had, and the maps of those that it will get and lose.
func (d *Draft) Comments(name string) (had, added, dropped yamledit.Comments) {
	f := d.file(name, false)
	return f.comments(), f.added, f.dropped
}
