package engine

import (
	"slices"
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
	r.destination = output.Want{
		Dir: o.OutputDir, Command: string(owner),
		Full: !r.plan.Partial, Spared: r.plan.Skipped, Hidden: load.HiddenIn(r.ctx, r.workspace),
	}
}

// findChanges compares r.destination with its directory once, and sets r.changes and r.obstacles. If the configs are
// exported ones, r.review judges those that differ.
func (r *run) findChanges() {
	compareDir := output.CompareContext
	if r.review != nil {
		compareDir = r.review.Compare
	}
	r.changes, r.obstacles, _ = compareDir(r.ctx, r.destination) // the callers ask the context
}

// objections returns the obstacles, and the errors and warnings about what the changes would overwrite.
func (r *run) objections() []diag.Diagnostic {
	return slices.Concat(r.obstacles, r.changes.Objections())
}

// compareReadOnly compares for `--check` and `--dry-run`. If another run is writing to the directory, it tries again
// for half a second, and then takes what it sees.
func (r *run) compareReadOnly() error {
	const retries = 5
	r.findChanges()
	for i := 0; i < retries && !r.changes.Current() && r.ctx.Err() == nil; i++ {
		time.Sleep(100 * time.Millisecond)
		r.findChanges()
	}
	if r.renderOptions.Mode == DryRun {
		r.report.Add(r.objections()...)
	} else { // a check prints the edited files as differences
		r.report.Add(r.obstacles...)
	}
	return r.stopIfFailed()
}

// compareForWriting compares before applyChanges, and reports the objections. If another run is writing, its files may
// look like obstacles, so that is left to applyChanges, which holds the lock.
func (r *run) compareForWriting() error {
	r.findChanges()
	if objections := r.objections(); len(objections) > 0 && r.changes.Current() {
		r.report.Add(objections...)
	}
	return r.stopIfFailed()
}

// applyChanges writes r.changes. It locks the directory only if there is something to do, and compares again if another
// run has written in the meantime.
func (r *run) applyChanges() error {
	if len(r.objections()) == 0 && r.changes.Idle() {
		return nil
	}
	unlock, err := output.Lock(r.ctx, r.destination.Dir, func() {
		work.Begin(r.ctx, "waiting")
		r.Notify("waiting for another tailor process that is writing to `" + shownPath(r.destination.Dir) + "`")
	})
	if err != nil {
		return err
	}
	defer unlock()
	if !r.changes.Unchanged() {
		r.findChanges()
	}
	r.report.Add(r.objections()...)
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
		"the link `"+layout.DefaultOutput+"` points outside "+limit,
		"if that is intended, add `--output-dir "+load.OutputDir(w)+"`"))
}
