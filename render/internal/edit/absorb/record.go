package absorb

import (
	"cmp"
	"slices"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// fate says what a run does with the cell of a config.
type fate int

const (
	kept    fate = iota // the cell exists before and after, though its config or its slug may change
	pending             // the config is new, and has no cell yet
	created             // the config is new, and has got a new cell
	renamed             // the config is new, and has taken over the cell of a deleted one
	removed             // the config is deleted
)

// record is all that a run knows about the config of one cell. A config that is neither edited nor gets another slug
// has no record.
type record struct {
	// File is the edited, new or deleted config. It is the zero File if only the slug changes.
	File

	fate fate
	// oldSlug is the slug before the run, and "" for a new config. newSlug is the one in the sources as they are now,
	// and "" for a pending or removed config.
	oldSlug, newSlug string
	image            string
	cell             matrix.Cell // follows the matrix when that gets an axis or a renamed value
	hasNewFormat     bool        // the run has changed `outputs` for it

	want        *yamltree.Node    // the data that the cell must render, or nil if that stays as it is
	comments    yamledit.Comments // of want
	renamedFrom *render.Rendering // the deleted config that this one resembles, or nil
}

// isNew reports whether the config is a new one that has got its cell.
func (c *record) isNew() bool { return c.fate == created || c.fate == renamed }

// track adds a record to the run.
func (r *run) track(c *record) {
	r.records = append(r.records, c)
	if c.newSlug != "" {
		r.bySlug[c.newSlug] = c
	}
}

// setSlug notes the slug that the cell of a record has now.
func (r *run) setSlug(c *record, slug string) {
	delete(r.bySlug, c.newSlug)
	c.newSlug = slug
	r.bySlug[slug] = c
}

// changeSlug notes that the cell with the slug old has got another one, and returns its record.
func (r *run) changeSlug(old, slug string) *record {
	if r.bySlug[old] == nil {
		r.track(&record{oldSlug: old, newSlug: old})
	}
	c := r.bySlug[old]
	r.setSlug(c, slug)
	return c
}

// editOf returns the record of the edited or new config with a current slug, or nil if that config is neither.
func (r *run) editOf(slug string) *record {
	if c := r.bySlug[slug]; c != nil && c.want != nil {
		return c
	}
	return nil
}

// oldSlugOf returns the slug that a config had before the run. For a new config it returns slug.
func (r *run) oldSlugOf(slug string) string {
	if c := r.bySlug[slug]; c != nil {
		return cmp.Or(c.oldSlug, slug)
	}
	return slug
}

// fateOf returns created or renamed if a new config has got the cell, and else kept. It goes by the cell and not by the
// slug, because the cell may have other outputs than that config.
func (r *run) fateOf(image string, cell matrix.Cell) fate {
	for _, c := range r.added {
		if c.isNew() && c.image == image && slices.Equal(c.cell, cell) {
			return c.fate
		}
	}
	return kept
}

// isNewCell reports whether the run has created or renamed a cell.
func (r *run) isNewCell(c *render.Cell) bool { return r.fateOf(c.Image.Name, c.Values) != kept }

// changedFormats reports whether the run has changed `outputs` for any config.
func (r *run) changedFormats() bool {
	return slices.ContainsFunc(r.records, func(c *record) bool { return c.hasNewFormat })
}

// removedSlugs returns the old slugs of the deleted configs, including those that were renamed.
func (r *run) removedSlugs() map[string]bool {
	slugs := map[string]bool{}
	for _, c := range r.records {
		if c.fate == removed {
			slugs[c.oldSlug] = true
		}
	}
	return slugs
}
