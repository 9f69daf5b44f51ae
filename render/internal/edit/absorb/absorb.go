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
	// Slug is "" for a new config. Images names the images that a new config may belong to.
	Slug   string
	Images []string

	merged []byte // Text merged with the changes made in the sources, or nil if there are none
	// added and dropped are the comments that the user added to the config and removed from it.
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
	// Slugs is the set of slugs of the edited and new configs. Gone has the old slugs of the removed and renamed cells.
	Slugs, Gone map[string]bool
}

// run is the state of [Run].
type run struct {
	set         *changeset.Set
	before, now *state // the workspace before the run, and with the changes so far

	records []*record
	bySlug  map[string]*record // by newSlug
	// added are the records of the new configs, and toRemove those of the deleted configs whose cells have not been
	// removed yet.
	added, toRemove []*record

	modelValues   map[string]string // maps "IMAGE AXIS=NEW" to the existing value that the new one is modeled on
	readOnlyFiles map[string]bool   // sources that the proof refused to change in an earlier attempt
	keepsOutputs  bool              // do not edit `outputs`, even if a config is written for another format
	out           strings.Builder
	notes         string // returned by prove.Check
}

// Run edits the sources in a set so that they give the configs in files. The error joins diagnostics, or is that of
// ctx. fromRoot turns the path of a file into one from the root of the workspace.
func Run(ctx context.Context, set *changeset.Set, files []File, fromRoot func(string) string) (*Result, error) {
	if len(files) == 0 {
		return &Result{Slugs: map[string]bool{}, Gone: map[string]bool{}}, nil
	}
	r, err := runWithRetries(ctx, set, func(r *run) (err error) {
		for _, f := range files {
			err = errors.Join(err, r.addFile(f, fromRoot(f.Path)))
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
		return r.placeAndProve(ctx)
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

func newRun(ctx context.Context, set *changeset.Set) (*run, error) {
	s, err := renderState(ctx, set)
	if err != nil {
		return nil, err
	}
	return &run{set: set, before: s, now: s, bySlug: map[string]*record{}, modelValues: map[string]string{}}, nil
}

// addFile parses f, unless it is a deleted config, and adds a record for it. name is its path in diagnostics.
func (r *run) addFile(f File, name string) error {
	c := &record{File: f, oldSlug: f.Slug}
	if old, ok := r.before.bySlug[f.Slug]; ok {
		c.image = old.Cell.Image.Name
		c.cell = old.Cell.Values
	}
	if f.Text == nil {
		c.fate = removed
		r.toRemove = append(r.toRemove, c)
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
			"to remove its variant, delete the file and name it on the command line")
	}
	c.want = doc.Root
	c.comments = doc.Comments()
	for at, comment := range c.comments {
		c.comments[at] = comment.Without(exported.IsMachineComment)
	}
	if f.Slug == "" {
		c.fate = pending
		c.added = doc.Notes()
		r.added = append(r.added, c)
	}
	c.newSlug = f.Slug
	r.track(c)
	return nil
}

// placeAndProve edits the sources until every cell renders the wanted config, prints where each change was written, and
// runs the proof.
func (r *run) placeAndProve(ctx context.Context) error {
	if err := r.dropUnmergeable(ctx); err != nil {
		return err
	}
	var goals []placement.Goal
	for _, c := range r.now.configs {
		g := placement.Goal{
			Rendering: c, Want: r.wantedConfig(c), Deferred: r.fateOf(c.Cell.Image.Name, c.Cell.Values) == created,
		}
		edit := r.editOf(c.Output.Slug)
		if edit != nil {
			g.Comments = edit.comments
			g.Added = edit.added
			g.Dropped = edit.dropped
		}
		if n := len(goals); n == 0 || goals[n-1].Cell != c.Cell {
			goals = append(goals, g)
		} else if edit != nil && !yamltree.Equal(g.Want, c.Config) {
			goals[n-1] = g
		}
	}
	draft := placement.Open(r.set, r.now.w, goals, r.readOnlyFiles)
	barriers, err := tidy.Reach(ctx, r.set, draft, r.earlierChanges())
	if err != nil {
		return err
	}
	placed, err := draft.Write()
	if err := r.reopen(ctx, err); err != nil {
		return err
	}
	r.noteBuildChanges()
	r.printPlacements(placed)
	r.noteBarriers(barriers)
	r.recordProvenance(placed)
	return r.prove(ctx, prove.Intent{Goals: r.goals()})
}

// earlierChanges returns what package tidy must know about the preceding steps: whether they edited `outputs`, and
// which cells they removed.
func (r *run) earlierChanges() (e tidy.Earlier) {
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

// recordProvenance tells the set which edited config each changed source takes values from, so that values from a
// private config do not silently become readable. See [changeset.Set.MadeFrom].
func (r *run) recordProvenance(placed []placement.Placed) {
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

// wantedConfig returns the data that c must have after the run: the user's edit if there is one, else its data before
// the run, else its current data.
func (r *run) wantedConfig(c render.Rendering) *yamltree.Node {
	if edit := r.editOf(c.Output.Slug); edit != nil {
		return edit.want
	}
	if old, ok := r.before.bySlug[r.oldSlugOf(c.Output.Slug)]; ok {
		return old.Config
	}
	return c.Config
}

// cellStem returns the image name and the axis values of c as one string, which identifies the cell.
func cellStem(c *render.Cell) string { return matrix.Stem(c.Image.Name, c.Values) }
