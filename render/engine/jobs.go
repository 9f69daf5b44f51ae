package engine

import (
	"context"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/task"
	"tailor/render/jobs"
)

// JobOptions are the options of [Jobs].
type JobOptions struct {
	// Limit is the most jobs that the CI system allows, or 0. More cells than that share jobs.
	Limit int
	// Shards, if not 0, is the number of jobs that the cells share. Each architecture gets at least one.
	Shards int
	// Digests renders the cells, so that a job of one cell has its digest, its file and its parents.
	Digests bool
}

// Jobs returns a job for each selected cell, or for each shard of them.
func Jobs(ctx context.Context, o Options, j JobOptions) ([]jobs.Job, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) ([]jobs.Job, error) {
		return withPlan(ctx, s, func(w *render.Workspace, plan *render.Plan) ([]jobs.Job, error) {
			list := jobs.Cells(plan, s.jobFlags())
			if j.Limit > 0 && len(list) > j.Limit && j.Shards == 0 {
				j.Shards = jobs.Spread(len(list), j.Limit)
				if s.Shard.Value != "" {
					s.Misuse(s.Shard.Span,
						"the shard has "+diag.Count(len(list), "cell")+", and a matrix at most "+diag.Count(j.Limit, "job"),
						"remove `--shard` to get jobs of several cells, or make the shards smaller")
				}
			}
			if j.Limit > 0 {
				s.warnOfQuotes()
			}
			switch {
			case !s.OK():
				return nil, nil
			case j.Shards > 0:
				parents := s.Parents(ctx)
				for i := range list {
					list[i].Need(ancestors(parents[list[i].Slug]))
				}
				return jobs.Split(list, s.jobFlags(), j.Shards, func(cells []jobs.Job) (string, bool) {
					return s.selecting(ctx, cells, len(cells) == len(list))
				}), ctx.Err()
			case !j.Digests:
				return list, nil
			}
			cells, err := task.CellsOf(w, plan, bundle.Options{OutputDir: task.OutputDir(w), NoAssets: true, Conversions: true})
			for i, cell := range cells {
				list[i].Need(ancestors(cell.Parents))
				if list[i].Digest = cell.Digest; list[i].Operation != ic.Convert {
					list[i].File = cell.Path
				}
			}
			return list, err
		})
	})
}

// ancestors returns the slugs of some parents, and of theirs.
func ancestors(parents []bundle.Parent) (slugs []string) {
	for _, c := range (&bundle.Config{Parents: parents}).Ancestors() {
		slugs = append(slugs, c.Output.Slug)
	}
	return slugs
}
