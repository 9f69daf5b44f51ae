package engine

import (
	"context"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render/bundle"
	"tailor/render/internal/load"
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
	r := newRun(ctx, o)
	list, err := r.jobs(j)
	return finish(r, list, err)
}

// jobs has the steps of [Jobs].
func (r *run) jobs(j JobOptions) ([]jobs.Job, error) {
	r.checkShard()
	if err := runSteps(r.open, r.planCells); err != nil {
		return nil, err
	}
	list := jobs.Cells(r.plan, r.jobFlags())
	if j.Limit > 0 && len(list) > j.Limit && j.Shards == 0 {
		j.Shards = jobs.Spread(len(list), j.Limit)
		if r.Shard.Value != "" {
			r.usageError(r.Shard.Span,
				"the shard has "+diag.Count(len(list), "cell")+", but a matrix can have at most "+diag.Count(j.Limit, "job"),
				"remove `--shard` to get jobs of several cells, or make the shards smaller")
		}
	}
	if j.Limit > 0 {
		r.warnOfQuotes()
	}
	switch {
	case r.failed():
		return nil, errReported
	case j.Shards > 0:
		return r.shardJobs(list, j.Shards), r.ctx.Err()
	case j.Digests:
		return list, r.addDigests(list)
	}
	return list, nil
}

// shardJobs joins the jobs of single cells into a number of shards.
func (r *run) shardJobs(list []jobs.Job, shards int) []jobs.Job {
	parents := load.Parents(r.plan)
	for i := range list {
		list[i].Need(ancestors(parents[list[i].Slug]))
	}
	return jobs.Split(list, r.jobFlags(), shards, func(cells []jobs.Job) (string, bool) {
		return r.argsToSelect(cells, len(cells) == len(list))
	})
}

// addDigests renders the plan, and gives the job of each cell its digest, its file and its parents.
func (r *run) addDigests(list []jobs.Job) error {
	o := bundle.Options{OutputDir: load.OutputDir(r.workspace), NoAssets: true, Conversions: true}
	cells, err := load.Cells(r.plan, o)
	for i, cell := range cells {
		list[i].Need(ancestors(cell.Parents))
		list[i].Digest = cell.Digest
		if list[i].Operation != ic.Convert {
			list[i].File = cell.Path
		}
	}
	return err
}

// ancestors returns the slugs of some parents, and of theirs.
func ancestors(parents []bundle.Parent) (slugs []string) {
	for _, c := range (&bundle.Config{Parents: parents}).Ancestors() {
		slugs = append(slugs, c.Output.Slug)
	}
	return slugs
}
