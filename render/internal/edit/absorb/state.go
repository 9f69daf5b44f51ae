package absorb

import (
	"context"
	"slices"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
)

// state is a rendered workspace, including the cells that `skip` leaves out.
type state struct {
	w       *render.Workspace
	configs []render.Rendering
	all     []render.Rendering // also the conversions
	bySlug  map[string]render.Rendering
	byPath  map[string]render.Rendering
	faults  []diag.Diagnostic // of the cells that are not skipped
	err     error             // the errors among them
}

// renderState renders the workspace of a set. The caller closes it.
func renderState(ctx context.Context, set *changeset.Set) (*state, error) {
	w, err := set.Open(ctx, nil)
	if err != nil {
		return nil, err
	}
	faults := func() []diag.Diagnostic {
		all := w.Report().All()
		for i := 0; i < len(all) && len(set.Changes()) > 0; i++ {
			all[i].Notes = append(slices.Clip(all[i].Notes), prove.UnwrittenNote)
		}
		return all
	}
	if err := diag.Join(faults()); err != nil {
		w.Close()
		return nil, err
	}
	s := &state{w: w, bySlug: map[string]render.Rendering{}, byPath: map[string]render.Rendering{}}
	plan := w.Plan(render.Selection{})
	s.add(plan)
	s.faults = faults()
	s.err = diag.Join(s.faults)
	plan.Cells = prove.Skipped(plan)
	s.add(plan)
	if ctx.Err() != nil {
		w.Close()
		return nil, ctx.Err()
	}
	return s, nil
}

func (s *state) add(plan *render.Plan) {
	configs := slices.DeleteFunc(plan.Render(), func(r render.Rendering) bool { return r.Cell == nil })
	s.configs = append(s.configs, configs...)
	s.all = slices.Concat(s.all, configs, plan.Conversions())
	for _, r := range s.all {
		s.bySlug[r.Output.Slug] = r
		s.byPath[r.Path()] = r
	}
}

// reopen renders the workspace again after a step has changed the set. step is the error of that step; if it is not
// nil, reopen only returns it.
func (r *run) reopen(ctx context.Context, step error) error {
	if step != nil {
		return step
	}
	now, err := renderState(ctx, r.set)
	if err == nil {
		r.now.w.Close()
		r.now = now
	}
	return err
}
