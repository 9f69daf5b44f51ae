package absorb

import (
	"cmp"
	"context"
	"errors"
	"maps"

	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
)

// runWithRetries calls edit with a new run. If the proof refuses changes to some files, it resets set and retries with
// those files read-only. If a run fails after changing `outputs`, it retries without changing them. If no attempt
// succeeds, it returns the last refusal, or else the last error.
func runWithRetries(ctx context.Context, set *changeset.Set, edit func(*run) error) (*run, error) {
	var refused error
	for readOnly, isRetry := map[string]bool{}, false; ; isRetry = true {
		r, err := newRun(ctx, set)
		if err != nil {
			return nil, err
		}
		r.readOnlyFiles = maps.Clone(readOnly)
		r.keepsOutputs = isRetry
		err = edit(r)
		r.now.w.Close()
		if err == nil {
			return r, nil
		}
		if refusal, ok := errors.AsType[*prove.Refusal](err); ok && !r.changedFormats() {
			refused = err
			for _, name := range refusal.Files {
				readOnly[name] = true
			}
		}
		if len(readOnly) == len(r.readOnlyFiles) && !r.changedFormats() {
			return nil, cmp.Or(refused, err)
		}
		set.Reset()
	}
}

// goals returns the cells that the run means to change.
func (r *run) goals() map[string]prove.Goal {
	goals := map[string]prove.Goal{}
	for _, c := range r.now.all {
		slug := c.Output.Slug
		rec := r.bySlug[c.Output.Slug]
		var g prove.Goal
		if !r.isNewCell(c.Cell) {
			g.Was = r.oldSlugOf(slug)
		}
		if rec != nil {
			g.Config = rec.want
			g.File = rec.Path
			g.NewFormat = rec.hasNewFormat
		}
		if g.Was != slug || g.Config != nil {
			goals[slug] = g
		}
	}
	return goals
}

// prove completes in with the removed cells and runs [prove.Check]. Files that removed, renamed or edited cells
// included are candidates for deletion.
func (r *run) prove(ctx context.Context, in prove.Intent) (err error) {
	if r.before.err != nil && r.now.err != nil {
		return r.before.err
	}
	unused := map[string]bool{}
	for _, c := range r.before.all {
		if _, stays := r.now.bySlug[c.Output.Slug]; !stays || r.editOf(c.Output.Slug) != nil {
			for name, isOwn := range axes.Included(c.Cell) {
				unused[name] = unused[name] || isOwn
			}
		}
	}
	in.Gone = r.removedSlugs()
	in.Unused = unused
	r.notes, err = prove.Check(ctx, r.set, in)
	return err
}
