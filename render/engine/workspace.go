package engine

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/internal/task"
)

// Inspect opens the workspace and calls do, also if the workspace has errors. It is for questions that no other
// function of this package answers. The workspace is closed afterwards.
func Inspect(ctx context.Context, o Options, do func(*render.Workspace)) Diagnostics {
	o.Names, o.Cells = nil, nil // all images get their cells
	_, found := call(ctx, o, func(ctx context.Context, s *run) (bool, error) {
		return inWorkspace(ctx, s, func(w *render.Workspace) (bool, error) {
			do(w)
			return true, nil
		})
	})
	return found
}

// Selection returns the selection of the options, for [render.Workspace.Plan].
func (o Options) Selection() render.Selection { return task.Options(o).Selection() }

// inWorkspace opens the workspace and calls do, which must look at the report.
func inWorkspace[T any](ctx context.Context, s *run, do func(*render.Workspace) (T, error)) (none T, err error) {
	if !s.OK() {
		return none, nil
	}
	place, err := s.Find()
	if err != nil {
		return none, err
	}
	w, err := s.Open(ctx, place, nil, &s.Report)
	if err != nil {
		return none, err
	}
	defer w.Close()
	s.Report.Add(task.Unfinished(place, s.Printer)...)
	return do(w)
}

// withPlan opens the workspace, plans the selected cells and calls do, which must look at the report.
func withPlan[T any](ctx context.Context, s *run, do func(*render.Workspace, *render.Plan) (T, error)) (T, error) {
	s.shard() // a wrong one is reported alone
	return inWorkspace(ctx, s, func(w *render.Workspace) (none T, _ error) {
		plan, err := s.plan(ctx, w)
		if plan == nil {
			return none, err
		}
		return do(w, plan)
	})
}

// plan plans the cells that all options select. It returns nil if they are not known.
func (s *run) plan(ctx context.Context, w *render.Workspace) (*render.Plan, error) {
	plan := w.Plan(s.Selection())
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if s.ChangedSince.Value != "" {
		if err := s.sides.KeepChanged(ctx, w, plan); err != nil || !s.OK() {
			return nil, err
		}
	}
	if s.onlyArch != "" {
		s.keepArch(w, plan)
	}
	if k, n := s.shard(); n > 0 {
		all := plan.Shard(k, n)
		if len(plan.Cells) == 0 && s.OK() { // not an error: there may be more shards than cells
			s.Notify(fmt.Sprintf("shard %d/%d is empty: the selection has %s", k, n, diag.Count(all, "cell")))
		}
	}
	return plan, nil
}

// shard reads --shard. It returns 0, 0 if it is missing or wrong.
func (s *run) shard() (k, n int) {
	shard := s.Shard
	if shard.Value == "" {
		return 0, 0
	}
	first, second, _ := strings.Cut(shard.Value, "/")
	part, errK := strconv.ParseUint(first, 10, 31)
	parts, errN := strconv.ParseUint(second, 10, 31)
	if errK == nil && errN == nil && 1 <= part && part <= parts {
		return int(part), int(parts)
	}
	s.Misuse(shard.Span, "`--shard` cannot be `"+shard.Value+"`",
		"write `--shard K/N`, from `--shard 1/4` for the first of four parts to `--shard 4/4` for the last")
	return 0, 0
}
