package engine

import (
	"context"

	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/internal/compare"
)

// CompareOptions name the two workspaces of a comparison. Without any, [Options.Names] may also have revisions, a range
// of them and directories, as the arguments of `tailor diff` do.
type CompareOptions struct {
	// From is a revision or a directory, by default HEAD.
	From render.Arg
	// To is a revision or a directory, by default the working tree.
	To render.Arg
	// Public says that the result of [Diff] will be published, as in a pull request. Diff then warns of included files
	// that git ignores.
	Public bool
}

// openOtherSides sets r.otherSides, which renders other revisions and directories with the selection of the run.
func (r *run) openOtherSides() *compare.Comparison {
	r.otherSides = &compare.Comparison{Options: compare.Options{
		Workspace: r.Workspace, Set: r.Set, Selection: r.Selection(), Origin: r.Origin,
		Report: &r.report, Printer: &r.printer,
	}}
	return r.otherSides
}

// Diff says how the selected cells differ between two workspaces. If the selection is two slugs and nothing else, it
// compares these.
func Diff(ctx context.Context, o Options, c CompareOptions) (*diff.Result, Diagnostics) {
	r := newRun(ctx, o)
	result, err := r.diff(c)
	return finish(r, result, err)
}

// diff has the steps of [Diff].
func (r *run) diff(c CompareOptions) (*diff.Result, error) {
	result, err := r.openOtherSides().Diff(r.ctx, compare.Range{From: c.From, To: c.To})
	if result == nil {
		return nil, err
	}
	if c.Public && !result.None() {
		r.otherSides.WarnOfIgnored(r.ctx, "this diff")
		if r.failed() {
			return nil, errReported
		}
	}
	if now := r.otherSides.WorkingTree(); now != nil {
		r.noteEdits(now.Plan.Workspace(), len(now.Cells), func(i int) *bundle.Config { return &now.Cells[i].Config })
	}
	return result, err
}

// Effect is the result of [Affected].
type Effect struct {
	// Slugs are the cells that are new or have other inputs, and Removed those that are gone.
	Slugs, Removed []string
	// OfFiles is true if files were named. Slugs are then the cells that use them, and Removed those that used a
	// deleted one and are gone.
	OfFiles bool
}

// Affected says which images must be built again. [Options.Names] may also have files in place of revisions.
func Affected(ctx context.Context, o Options, c CompareOptions) (*Effect, Diagnostics) {
	r := newRun(ctx, o)
	effect, err := r.affected(c)
	return finish(r, effect, err)
}

// affected is the only step of [Affected].
func (r *run) affected(c CompareOptions) (*Effect, error) {
	effect, err := r.openOtherSides().Affected(r.ctx, compare.Range{From: c.From, To: c.To})
	return (*Effect)(effect), err
}
