package absorb

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/axes"
)

// changeVariants gives each new config a cell, and then removes the cells of deleted ones.
func (r *run) changeVariants(ctx context.Context) error {
	isRemoved := r.removedSlugs()
	for _, c := range r.toRemove {
		for _, o := range r.before.bySlug[c.oldSlug].Cell.Outputs {
			if !isRemoved[o.Slug] {
				return c.fault(CodeNoCell, "the cell of `"+c.Path+"` also produces `"+o.File+"`",
					"delete that config too and name it on the command line, or remove the format from `outputs`")
			}
		}
	}
	for _, c := range r.added {
		if err := r.assignCell(ctx, c); err != nil {
			return err
		}
	}
	for len(r.toRemove) > 0 {
		if err := r.reopen(ctx, r.removeDeletedCells(r.toRemove[0].image)); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) editor(image string) axes.Editor {
	return axes.Editor{Set: r.set, Workspace: r.now.w, Image: r.now.w.Image(image)}
}

// printFor adds a line to the output, prefixed with the path of the config c.
func (r *run) printFor(c *record, format string, args ...any) {
	fmt.Fprintln(&r.out, diag.Clean(c.Path+": "+fmt.Sprintf(format, args...)))
}

// removeDeletedCells removes the cells of the deleted configs of an image.
func (r *run) removeDeletedCells(image string) error {
	e := r.editor(image)
	first := r.toRemove[0]
	var cells []matrix.Cell
	distinct := map[string]bool{}
	r.toRemove = slices.DeleteFunc(r.toRemove, func(c *record) bool {
		if c.image == image {
			cells = append(cells, c.cell)
			distinct[c.cell.String()] = true
			r.printFor(c, "removed the cell %s", cmp.Or(c.cell.String(), image))
		}
		return c.image == image
	})
	if len(distinct) == len(e.Image.Cells) {
		if e.CanRemoveImage() {
			return e.RemoveImage()
		}
		return first.fault(CodeNoCell, "`"+image+"` would have no cell left",
			"remove the image manually; it is defined in `"+r.set.Shown(e.Image.Path)+"`")
	}
	return e.RemoveCells(cells)
}

// deletedConfigOf returns the record of a deleted config of the cell if the cell has not been removed yet, or nil.
func (r *run) deletedConfigOf(image string, cell matrix.Cell) *record {
	for _, c := range r.toRemove {
		if c.image == image && slices.Equal(c.cell, cell) {
			return c
		}
	}
	return nil
}

// assignCell gives a new config a cell: that of a similar deleted one, or a new one.
func (r *run) assignCell(ctx context.Context, c *record) error {
	g, err := r.findCell(ctx, c)
	if err != nil {
		return err
	}
	c.image = g.like.Cell.Image.Name
	c.cell = g.cell
	e := r.editor(c.image)
	name := matrix.Stem(c.image, c.cell)
	outcome := renamed
	switch axis := r.renamedAxis(g); {
	case r.fateOf(c.image, c.cell) != kept: // a config of another format has got this cell
		outcome = r.fateOf(c.image, c.cell)
	case r.deletedConfigOf(c.image, c.cell) != nil: // the cell exists already
	case axis >= 0:
		old, now := g.like.Cell.Values[axis], c.cell[axis]
		for _, d := range r.toRemove {
			if d.image == c.image && d.cell[axis] == old {
				d.cell = slices.Replace(slices.Clone(d.cell), axis, axis+1, now)
			}
		}
		err = r.reopen(ctx, e.RenameValue(old.Axis, old.Value, now.Value))
	default:
		r.printFor(c, "new cell %s", c.cell)
		r.noteBase(c, g.like)
		outcome = created
		err = r.reopen(ctx, e.AddCell(r.addition(c, g.like)))
	}
	if err != nil {
		return err
	}
	if old := r.deletedConfigOf(c.image, c.cell); old != nil {
		r.printFor(c, "renamed from %s, now the cell %s", old.Path, cmp.Or(c.cell.String(), c.image))
		r.toRemove = slices.DeleteFunc(r.toRemove, func(d *record) bool { return matrix.Stem(d.image, d.cell) == name })
	}
	c.fate = outcome
	if g.renames {
		c.renamedFrom = &g.like
	}
	return r.bindToOutput(ctx, c, g.like.Cell.Values)
}

// renamedAxis returns the index of the axis whose value a new config renames, or -1. The similar config must differ in
// that new value alone, and all configs with the old value must be deleted.
func (r *run) renamedAxis(g cellGuess) int {
	img := g.like.Cell.Image
	old := g.like.Cell.Values
	for i, p := range g.cell {
		stays := func(c matrix.Cell) bool { return c[i] == old[i] && r.deletedConfigOf(img.Name, c) == nil }
		if g.renames && g.distance == 1 && p.Axis != matrix.ArchAxis &&
			!slices.Contains(img.Matrix[i].Values, p.Value) && !slices.ContainsFunc(img.Cells, stays) {
			return i
		}
	}
	return -1
}

// addition describes the cell to add for c, modeled on like. A new axis value is modeled on the same existing value in
// all of its cells.
func (r *run) addition(c *record, like render.Rendering) axes.Addition {
	twin := slices.Clone(c.cell)
	for i, p := range c.cell {
		value := c.image + " " + p.String()
		// The base of another architecture would be wrong.
		if !slices.Contains(like.Cell.Image.Matrix[i].Values, p.Value) && p.Axis != matrix.ArchAxis {
			r.modelValues[value] = like.Cell.Values[i].Value
		}
		twin[i].Value = cmp.Or(r.modelValues[value], p.Value)
	}
	a := axes.Addition{Cell: c.cell, Twin: twin, Like: like.Cell}
	a.Name, _ = fileParam(like.Cell.Image)
	if len(like.Cell.Outputs) == 1 && r.intendedFormat(like, r.now.dataAt) == like.Output.Format &&
		!fileNameHasFormat(like.Cell.Image) { // the format of each comes from its content
		a.Leaves = []string{"outputs"}
	}
	return a
}

// noteBase prints where the base image of a new cell comes from, because a config does not specify it.
func (r *run) noteBase(c *record, like render.Rendering) {
	if arch, ok := c.cell.Value(matrix.ArchAxis); like.Base != nil && ok && arch != like.Cell.Arch {
		r.printFor(c, "check that its `base:` is suitable for %s", arch)
	} else if like.Base != nil && !like.Base.Span.IsZero() && layout.IsFragment(like.Base.Span.File.Path) {
		r.printFor(c, "its `base:` is derived from that of %s", like.Output.File)
	}
}

// noteBuildChanges prints a line for each renamed config whose build settings, such as `base`, differ from what it had
// under its old name.
func (r *run) noteBuildChanges() {
	for _, slug := range slices.Sorted(maps.Keys(r.bySlug)) {
		c := r.bySlug[slug]
		now := r.now.bySlug[slug]
		if c.renamedFrom == nil {
			continue
		}
		tell := func(section string, was, now *yamltree.Node) {
			if !yamltree.Equal(was, now) {
				r.printFor(c, "its `%s:` is now %s", section, yamledit.Flow(cmp.Or(now, yamledit.String("none"))))
			}
		}
		tell("base", c.renamedFrom.Base, now.Base)
		tell("rpmSources", c.renamedFrom.RPMSources, now.RPMSources)
		tell("extraDependencies", c.renamedFrom.ExtraDependencies, now.ExtraDependencies)
		tell("extraParams", c.renamedFrom.ExtraParams, now.ExtraParams)
	}
}
