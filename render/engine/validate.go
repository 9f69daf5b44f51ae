package engine

import (
	"context"
	"slices"

	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/calls"
	"tailor/render/internal/checkwith"
	"tailor/render/internal/load"
)

// ValidateOptions are the options of [Validate].
type ValidateOptions struct {
	// With, if set, is a command to run on every config. Exit code 0 accepts the config.
	With render.Arg
}

// Validate renders the selected cells and writes nothing. It returns their images, each with the number of its slugs
// that were checked.
func Validate(ctx context.Context, o Options, v ValidateOptions) ([]ImageInfo, Diagnostics) {
	r := newRun(ctx, o)
	images, err := r.validate(v)
	return finish(r, images, err)
}

// validate has the steps of [Validate].
func (r *run) validate(v ValidateOptions) ([]ImageInfo, error) {
	checker := checkwith.Parse(v.With, &r.report)
	r.checkShard()
	if err := runSteps(r.open, r.planCells); err != nil {
		return nil, err
	}
	w := r.workspace
	hasChecker := checker != nil
	r.bundleOptions = bundle.Options{
		OutputDir: load.OutputDir(w), NoAssets: w.Settings.NoAssets, CheckOnly: !hasChecker, Trees: hasChecker,
		Brief: true, Conversions: !hasChecker && slices.ContainsFunc(r.plan.Cells, convertsCell),
	}
	warnOfCalls := calls.Check(w, r.plan) // it watches the merge
	if err := runSteps(r.merge, r.check, r.findFiles); err != nil {
		return nil, err
	}
	warnOfCalls(r.bundle, &r.report)
	if hasChecker && !r.failed() {
		if err := checkwith.Run(r.ctx, r.bundle, checker, v.With.Span, &r.report); err != nil {
			return nil, err
		}
	}
	if r.failed() {
		return nil, errReported
	}
	return infosOf(w, countSelected(r.plan)), nil
}

// convertsCell reports whether a cell is a conversion that names other cells, which must then exist.
func convertsCell(c *render.Cell) bool {
	return c.Image.Converts() && (c.ResolvedBase().Cell != "" || c.References() != nil)
}
