// Package absorb carries edits of exported configs back into the sources of a workspace.
//
// It first adds, renames and removes the cells of new and deleted configs. Then the packages placement and tidy edit
// the sources until each cell has its config. Last, package prove checks that no other image changes. The package
// writes nothing; the changes stay in a [changeset.Set].
//
// docs/reference/editing.md describes `tailor absorb`.
package absorb

import (
	"context"
	"errors"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/prove"
	"tailor/render/internal/edit/tidy"
	"tailor/render/internal/exported"
)

// The codes of absorb; docs/errors.md has an example of each.
const (
	CodeNoConfig diag.Code = "T0671" // a file that is no exported config, and cannot become one
	CodeNoCell   diag.Code = "T0672" // a new or deleted config whose cell cannot be added or removed
)

// File is a config that was edited, added or deleted.
type File struct {
	// Path is the path as the user knows it.
	Path string
	// Text is nil for a deleted config.
	Text []byte
	// Slug is "" for a new config. Images are the names of those to which it may belong.
	Slug   string
	Images []string

	merged []byte // Text with the changes of its sources, if they have any
	// added and dropped are the comments that were edited in the config of a cell.
	added, dropped []string
}

func (f File) fault(code diag.Code, message, help string) *diag.Diagnostic {
	d := diag.New(code, source.NewOutputPath(f.Path).Whole(), message, help)
	return &d
}

// Result says what was absorbed.
type Result struct {
	// Text has a line for each variant and each change.
	Text string
	// Slugs are those of the edited and new configs. Gone are those of the removed and renamed cells.
	Slugs, Gone map[string]bool
}

// run is the state of [Run].
type run struct {
	set         *changeset.Set
	before, now *state // the workspace before the run, and with the changes so far

	records []*record
	bySlug  map[string]*record // by newSlug
	// added are the records of the new configs, and doomed those of the deleted ones whose cells are still there.
	added, doomed []*record

	models        map[string]string // for each new value of an axis the old one that it starts from
	readOnlyFiles map[string]bool   // the proof has refused a change of these
	keepsOutputs  bool              // a config with another format does not change them
	out           strings.Builder
	notes         string // of the proof
}

// Run edits the sources in a set so that they give the configs in files. The error joins diagnostics, or is that of
// ctx. fromRoot turns the path of a file into one from the root of the workspace.
func Run(ctx context.Context, set *changeset.Set, files []File, fromRoot func(string) string) (*Result, error) {
	if len(files) == 0 {
		return &Result{Slugs: map[string]bool{}, Gone: map[string]bool{}}, nil
	}
	r, err := attempt(ctx, set, func(r *run) (err error) {
		for _, f := range files {
			err = errors.Join(err, r.read(f, fromRoot(f.Path)))
		}
		if err != nil {
			return err
		}
		if err := r.changeVariants(ctx); err != nil {
			return err
		}
		if err := r.changeFormats(ctx); err != nil {
			return err
		}
		return r.finish(ctx)
	})
	if err != nil {
		return nil, err
	}
	if len(set.Changes()) > 0 {
		r.out.WriteString(set.Summary("  ") + r.notes)
	}
	slugs := map[string]bool{}
	for slug, c := range r.bySlug {
		if c.want != nil {
			slugs[slug] = true
		}
	}
	return &Result{r.out.String(), slugs, r.removedSlugs()}, nil
}

func begin(ctx context.Context, set *changeset.Set) (*run, error) {
	s, err := open(ctx, set)
	if err != nil {
		return nil, err
	}
	return &run{set: set, before: s, now: s, bySlug: map[string]*record{}, models: map[string]string{}}, nil
}

// read parses a file. name is its path for diagnostics.
func (r *run) read(f File, name string) error {
	c := &record{File: f, oldSlug: f.Slug}
	if old, ok := r.before.bySlug[f.Slug]; ok {
		c.image, c.cell = old.Cell.Image.Name, old.Cell.Values
	}
	if f.Text == nil {
		c.fate, r.doomed = removed, append(r.doomed, c)
		r.track(c)
		return nil
	}
	if f.merged != nil {
		f.Text = f.merged
	}
	doc, faults := yamledit.Open(name, f.Text)
	if err := diag.Join(faults); err != nil {
		return err
	}
	if doc.Root == nil || doc.Root.Kind != yamltree.Map {
		return c.fault(CodeNoConfig, "`"+f.Path+"` is not a config: it has no keys",
			"to remove its variant, delete the file and name it")
	}
	c.want, c.comments = doc.Root, doc.Comments()
	for at, comment := range c.comments {
		c.comments[at] = comment.Without(exported.IsMachineComment)
	}
	if f.Slug == "" {
		c.fate, c.added, r.added = pending, doc.Notes(), append(r.added, c)
	}
	c.newSlug = f.Slug
	r.track(c)
	return nil
}

// finish places all changes, and proves the result.
func (r *run) finish(ctx context.Context) error {
	if err := r.dropMisfits(ctx); err != nil {
		return err
	}
	var goals []placement.Goal
	for _, c := range r.now.configs {
		g := placement.Goal{Rendering: c, Want: r.want(c), Deferred: r.fateOf(c.Cell.Image.Name, c.Cell.Values) == created}
		edit := r.editOf(c.Output.Slug)
		if edit != nil {
			g.Comments, g.Added, g.Dropped = edit.comments, edit.added, edit.dropped
		}
		if n := len(goals); n == 0 || goals[n-1].Cell != c.Cell {
			goals = append(goals, g)
		} else if edit != nil && !yamltree.Equal(g.Want, c.Config) {
			goals[n-1] = g
		}
	}
	draft := placement.Open(r.set, r.now.w, goals, r.readOnlyFiles)
	barriers, err := tidy.Reach(ctx, r.set, draft, r.earlier())
	if err != nil {
		return err
	}
	placed, err := draft.Write()
	if err := r.reopen(ctx, err); err != nil {
		return err
	}
	r.noteSetups()
	r.describe(placed)
	r.noteBarriers(barriers)
	r.keepPrivate(placed)
	return r.prove(ctx, prove.Intent{Goals: r.goals()})
}

// earlier returns what the run has changed before it places values.
func (r *run) earlier() (e tidy.Earlier) {
	if r.changedFormats() {
		e.Touched = append(e.Touched, yamledit.Keys("outputs"))
	}
	isRemoved := r.removedSlugs()
	for _, c := range r.before.configs {
		if isRemoved[c.Output.Slug] {
			e.Removed = append(e.Removed, c.Cell)
		}
	}
	return e
}

// keepPrivate tells the set from which configs the placed values come.
func (r *run) keepPrivate(placed []placement.Placed) {
	for _, p := range placed {
		for _, c := range p.Cells {
			edit := r.editOf(c.Outputs[0].Slug)
			for _, place := range p.Places {
				if edit != nil && (place.Line > 0 || r.before.w.File(place.File) == nil) {
					r.set.MadeFrom(place.File, edit.Path)
				}
			}
		}
	}
}

// want returns the data that a config must have.
func (r *run) want(c render.Rendering) *yamltree.Node {
	if edit := r.editOf(c.Output.Slug); edit != nil {
		return edit.want
	}
	if old, ok := r.before.bySlug[r.oldSlugOf(c.Output.Slug)]; ok {
		return old.Config
	}
	return c.Config
}

func stem(c *render.Cell) string { return matrix.Stem(c.Image.Name, c.Values) }
