package engine

import (
	"time"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render/bundle"
	"tailor/render/internal/load"
	"tailor/render/output"
)

// setOutputDir says that the command renders the plan for a directory that belongs to owner. o says what to collect.
func (r *run) setOutputDir(owner layout.Owner, o bundle.Options) {
	r.bundleOptions = o
	r.want = output.Want{
		Dir: o.OutputDir, Command: string(owner),
		Full: !r.plan.Partial, Spared: r.plan.Skipped, Hidden: load.HiddenIn(r.ctx, r.workspace),
	}
}

// findChanges compares r.want with its directory once. It sets r.changes, and r.objections to the reasons why the
// directory cannot be written. withOverwrites adds what would be lost: edited files, and those of others.
func (r *run) findChanges(withOverwrites bool) {
	compareDir := output.CompareContext
	if r.review != nil {
		compareDir = r.review.Compare
	}
	r.changes, r.objections, _ = compareDir(r.ctx, r.want) // the callers ask the context
	if withOverwrites {
		r.objections = append(r.objections, r.changes.Objections()...)
	}
}

// compareReadOnly compares for `--check` and `--dry-run`. While another run writes to the directory, it retries.
func (r *run) compareReadOnly() error {
	const retries = 5
	isDryRun := r.renderOptions.Mode == DryRun
	r.findChanges(isDryRun)
	for i := 0; i < retries && !r.changes.Current() && r.ctx.Err() == nil; i++ {
		time.Sleep(100 * time.Millisecond)
		r.findChanges(isDryRun)
	}
	r.report.Add(r.objections...)
	return r.stopIfFailed()
}

// compareForWriting compares before applyChanges. If another run is writing, its files may look like obstacles, so the
// objections are reported only later, under the lock.
func (r *run) compareForWriting() error {
	r.findChanges(true)
	if len(r.objections) > 0 && r.changes.Current() {
		r.report.Add(r.objections...)
	}
	return r.stopIfFailed()
}

// applyChanges writes r.changes. It locks the directory only if there is something to do, and compares again if another
// run has written in the meantime.
func (r *run) applyChanges() error {
	if len(r.objections) == 0 && r.changes.Idle() {
		return nil
	}
	unlock, err := output.Lock(r.ctx, r.want.Dir, func() {
		work.Begin(r.ctx, "waiting")
		r.Notify("waiting for another tailor that writes to `" + shownPath(r.want.Dir) + "`")
	})
	if err != nil {
		return err
	}
	defer unlock()
	if !r.changes.Unchanged() {
		r.findChanges(true)
	}
	r.report.Add(r.objections...)
	if err := r.stopIfFailed(); err != nil {
		return err
	}
	return r.changes.Apply(r.ctx, work.Begin(r.ctx, "writing"))
}

// checkOutputLink refuses a default output directory that is a link to a place where tailor must not write unasked.
func (r *run) checkOutputLink() error {
	w := r.workspace
	limit := w.Beyond(layout.DefaultOutput)
	if r.renderOptions.OutputDir+w.Settings.OutputDir != "" || limit == "" {
		return nil
	}
	return new(diag.New(output.CodeInTheWay, source.NewOutputPath(load.OutputDir(w)).Whole(),
		"the link `"+layout.DefaultOutput+"` leads out of "+limit,
		"if you made it, write `--output-dir "+load.OutputDir(w)+"`"))
}
