// Package placement edits the sources of a workspace until its cells have wanted configs.
//
// # Example
//
// An image has the editions home, pro and lab, and these sources:
//
//	# image.yaml                        # by-edition/pro.yaml
//	config:                             config:
//	  hostname: box-${edition}            packages: [audit]
//	  packages: [curl, nano]
//
// In the exported configs, somebody writes `hub` for `box` in all three, adds `strace` to pro, and takes `nano` out of
// lab. [Draft.Reach] makes this of the sources:
//
//	# image.yaml                        # by-edition/pro.yaml           # by-edition/lab.yaml
//	config:                             config:                         config:
//	  hostname: hub-${edition}            packages: [audit, strace]       packages:
//	  packages: [curl, nano]                                                $remove:
//	                                                                          - nano
//
// # Method
//
// The differences are taken apart into changes of one key or item (change.go). Cells with the same change form a group,
// and large groups go first. For each group, the table in rules.go proposes edits, the most natural first: undo an
// override (remove.go), edit the line that the value comes from (inplace.go, names.go, anchors.go), override it in a
// fragment of just these cells, and at last replace the whole list or map in the fragment of one cell (override.go).
//
// No rule reasons about what its edit does; with priorities, policies and includes that would be a second merge.
// try.go merges each cell that uses an edited file, and keeps the first edit that brings its cell closer to its goal
// and moves no cell further away. So a proposal may be wrong, and a new directive needs no rule. Above, the hostnames
// are three groups: the edit for the first also serves the others, which then have nothing left to do. Deleting `nano`
// from image.yaml is proposed too, and fails at home.
//
// # Limits
//
//   - The search is greedy. It never undoes an edit, and leaves overrides that package tidy may remove.
//   - An edit can make the other items of a list pair differently, so the changes are grouped again in rounds. After
//     [mostRounds] only whole values are replaced, which always ends.
//   - Each trial merges whole cells, so the time is the number of changes times the size of their configs.
//   - A `$force`, or a feature that applies after the last fragment of a cell, can leave no place: [CodeNoPlace].
//   - It sees configs, not images. A file that it edits may be the script of another cell. Package prove finds that,
//     and the caller tries again with that file read-only.
package placement

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// CodeNoPlace is a change that no source can make.
const CodeNoPlace diag.Code = "T0674"

// Goal is a cell, by one of its renderings, and the config that it must have.
type Goal struct {
	render.Rendering

	Want *yamltree.Node
	// Deferred marks a new cell. Trials ignore its config until [Draft.Admit], when its fragment is written.
	Deferred bool
	// Comments are those of Want. Added are their new lines, and Dropped the lines that the config has lost.
	Comments       yamledit.Comments
	Added, Dropped []string
}

// Placed is a change that was made.
type Placed struct {
	// Change says what it is, as in `os.packages.install: +strace`.
	Change string
	// Cells belong to one image.
	Cells  []*render.Cell
	Places []Place
}

// Place is a line of a source. Line is 0 if something was taken out of the file.
type Place struct {
	File string
	Line int
}

// Reach edits the sources until each cell that is not deferred has its goal config.
func (d *Draft) Reach(ctx context.Context) error {
	for _, c := range d.Cells {
		c.findTemplates()
	}
	return d.applyChanges(ctx, func(*change) bool { return true })
}

// Admit ends the deferral of the new cell c. It then makes only the changes that can be made in a param, or in an
// included file that c alone uses.
func (d *Draft) Admit(ctx context.Context, c *Cell) error {
	c.Deferred = false
	c.changes = c.compare(d.mergedOf(c).config)
	isOwn := func(name string) bool { return len(d.users[name]) == 1 && c.image.byPath[name] == nil }
	hasOwn := slices.ContainsFunc(slices.Collect(maps.Values(c.merged.included)), isOwn)
	return d.applyChanges(ctx, func(ch *change) bool {
		return len(d.paramAssignments(ch)) > 0 ||
			hasOwn && slices.ContainsFunc(d.sites(ch.cell, ch.at), func(s site) bool { return isOwn(s.file) && s.depth > 0 })
	})
}

// applyChanges makes the selected changes, group by group and in rounds, until none is left.
func (d *Draft) applyChanges(ctx context.Context, selected func(*change) bool) error {
	for round := 0; d.err == nil; round++ {
		groups := slices.DeleteFunc(d.groups(), func(g *group) bool { return !selected(g.first) })
		if len(groups) == 0 {
			break
		}
		for _, g := range groups {
			if err := d.applyChange(g, round); err != nil || ctx.Err() != nil {
				return cmp.Or(ctx.Err(), d.err, err)
			}
		}
		d.done = append(d.done, groups...)
	}
	return d.err
}

// Write writes the edited files and their comments to the change set, and returns a report of the changes.
func (d *Draft) Write() ([]Placed, error) {
	commented := d.placeComments()
	d.write()
	if d.err != nil {
		return nil, d.err
	}
	return d.report(append(d.done, commented...)), nil
}

// group is the same change in some cells of an image.
type group struct {
	first   *change
	cells   []*Cell
	pending map[*Cell]*change // the change of each cell that still needs it
	records []editRecord      // where the edits for this change were made

	newFragment *Layer // see [Draft.firstOfEachFragment]

	label string // the text of the report if first is nil: for a comment or a [Step]
}

func (g *group) add(c *Cell) {
	if len(g.cells) == 0 || g.cells[len(g.cells)-1] != c {
		g.cells = append(g.cells, c)
	}
}

// groups returns the changes that are left, those of many cells first.
func (d *Draft) groups() []*group {
	var out []*group
	d.byKey = map[string]*group{}
	for _, c := range d.Cells {
		for _, ch := range c.changes {
			g := d.byKey[ch.key]
			if g == nil {
				g = &group{first: ch}
				d.byKey[ch.key] = g
				out = append(out, g)
			}
			g.add(c)
		}
	}
	slices.SortStableFunc(out, func(a, b *group) int {
		return cmp.Or(a.first.sortOrder()-b.first.sortOrder(), len(b.cells)-len(a.cells))
	})
	return out
}

// eachPending yields the change of each cell that still needs it.
func (g *group) eachPending(yield func(*change) bool) {
	for _, c := range g.cells {
		if ch := g.pending[c]; ch != nil && !yield(ch) {
			return
		}
	}
}

// report describes the groups that were placed. The files are written by now.
func (d *Draft) report(groups []*group) []Placed {
	written := map[string]*yamltree.Node{}
	isChanged := map[string]bool{}
	for _, c := range d.set.Changes() {
		isChanged[c.Path] = true
	}
	var out []Placed
	for _, g := range groups {
		p := Placed{Change: g.label}
		if g.first != nil {
			p.Change = g.first.String()
		}
		for _, c := range g.cells {
			p.Cells = append(p.Cells, c.Cell)
		}
		seen := map[Place]bool{}
		for _, m := range g.records {
			m = d.followMove(m, g.cells[0])
			place := Place{File: m.file}
			if at, ok := yamledit.PathOf(d.files[m.file].root, m.at); ok && !m.at.IsZero() && len(at) > 0 {
				if written[m.file] == nil {
					doc, _ := d.set.Document(m.file) // Rewrite has parsed it
					written[m.file] = doc.Root
				}
				place.Line = lineOf(written[m.file], at)
			}
			if !seen[place] && isChanged[m.file] {
				seen[place] = true
				p.Places = append(p.Places, place)
			}
		}
		if len(p.Places) > 0 || g.first != nil && len(g.records) > 0 {
			out = append(out, p)
		}
	}
	return out
}

// followMove returns m with the file that has its value now, which may be another layer of c. It returns m unchanged if
// the value is not found.
func (d *Draft) followMove(m editRecord, c *Cell) editRecord {
	for i, name := 0, m.file; !m.at.IsZero(); i, name = i+1, c.Layers[i].File {
		if _, ok := yamledit.PathOf(d.Tree(name), m.at); ok {
			return editRecord{name, m.at, m.goal}
		} else if i == len(c.Layers) {
			break
		}
	}
	return m
}

// lineOf returns the line of the key or the item at a path.
func lineOf(root *yamltree.Node, at yamltree.Path) int {
	span := root.At(at).Span
	if m := root.At(parent(at)); m.Kind == yamltree.Map {
		span = m.Entries[m.Index(last(at).Key)].Key.Span
	}
	line, _ := span.Position()
	return line
}

func parent(p yamltree.Path) yamltree.Path { return p[:len(p)-1] }

func last(p yamltree.Path) yamltree.Step { return p[len(p)-1] }
