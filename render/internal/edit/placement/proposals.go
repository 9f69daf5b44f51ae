package placement

import (
	"iter"
	"slices"

	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render/internal/edit/cover"
)

// undoOverride proposes to delete the override that has given the cell its old value.
func (d *Draft) undoOverride(_ *group, ch *change) []edit {
	return d.overrideRemovals(ch, d.sites(ch.cell, ch.at))
}

// hasOrigin reports whether the change is to something that a source has: an old value, or the list item around it.
func (ch *change) hasOrigin() bool { return ch.old != nil || ch.isInItem() }

// editAtOrigin proposes to edit the lines that the old value comes from.
func (d *Draft) editAtOrigin(_ *group, ch *change) []edit {
	if !ch.hasOrigin() {
		return nil
	}
	return d.inPlaceEdits(ch, d.sites(ch.cell, ch.at))
}

// addAtOrigin proposes to write a new key or item into the files that have the map or list around it.
func (d *Draft) addAtOrigin(_ *group, ch *change) []edit {
	if ch.hasOrigin() {
		return nil
	}
	return d.inPlaceEdits(ch, d.sites(ch.cell, ch.at))
}

// editWithAnchors is [Draft.withAnchors] for a change of an old value.
func (d *Draft) editWithAnchors(g *group, ch *change) []edit {
	if ch.old == nil {
		return nil
	}
	return d.withAnchors(g, ch)
}

// addWithAnchors is [Draft.withAnchors] for an addition.
func (d *Draft) addWithAnchors(g *group, ch *change) []edit {
	if ch.old != nil {
		return nil
	}
	return d.withAnchors(g, ch)
}

// inExactLayer proposes overrides in the existing layers that apply to exactly the cells that need the change.
func (d *Draft) inExactLayer(g *group, ch *change) (edits []edit) {
	for _, l := range ch.cell.Layers {
		if len(l.Cells) == len(g.pending) && d.existsWithinGroup(l, g) {
			edits = append(edits, d.overrides(ch, l)...)
		}
	}
	return edits
}

// inExactFragment proposes overrides in a new fragment, if one path can name exactly the cells that need the change.
func (d *Draft) inExactFragment(g *group, ch *change) []edit {
	if layers := d.exactLayers(g); len(layers) == 1 {
		return d.overrides(ch, layers[0])
	}
	return nil
}

// existsWithinGroup reports whether the file of l exists, and all cells of l still need the change of g.
func (d *Draft) existsWithinGroup(l *Layer, g *group) bool {
	exists := d.Tree(l.File) != nil || d.w.File(l.File) != nil
	return exists && !slices.ContainsFunc(l.Cells, func(c *Cell) bool { return g.pending[c] == nil })
}

// inPartialLayers proposes to repeat the change in an existing file that serves a part of its cells, and no other cell.
func (d *Draft) inPartialLayers(g *group, ch *change) (edits []edit) {
	if ch.old == nil {
		edits = d.inPlaceEdits(ch, d.sites(ch.cell, ch.at))
	}
	for _, l := range ch.cell.Layers {
		if d.existsWithinGroup(l, g) {
			edits = append(edits, d.overrides(ch, l)...)
		}
	}
	return edits
}

// firstOfEachFragment divides the cells that still need the change among fragments, and yields the change of the first
// cell of each, in the order of the merge. It sets g.newFragment before it yields.
func (d *Draft) firstOfEachFragment(g *group) iter.Seq[*change] {
	return func(yield func(*change) bool) {
		if len(g.pending) == 0 {
			return
		}
		for _, g.newFragment = range d.exactLayers(g) {
			if ch := g.pending[g.newFragment.Cells[0]]; ch != nil && !yield(ch) {
				return
			}
		}
	}
}

// inNewFragment proposes overrides in the fragment that [Draft.firstOfEachFragment] has chosen.
func (d *Draft) inNewFragment(g *group, ch *change) []edit { return d.overrides(ch, g.newFragment) }

// exactLayers returns layers, new or existing, that together apply to exactly the cells that still need the change.
func (d *Draft) exactLayers(g *group) []*Layer {
	img := g.first.cell.image
	some := make([]matrix.Cell, 0, len(g.pending))
	for ch := range g.eachPending {
		some = append(some, ch.cell.Cell.Values)
	}
	var out []*Layer
	for _, f := range cover.Fragments(img.Matrix, some, img.Cells, len(yamltree.Lines(g.first.goal))) {
		if l := d.LayerFor(g.first.cell, f); l != nil {
			out = append(out, l)
		}
	}
	return out
}
