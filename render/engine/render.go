package engine

import (
	"cmp"
	"context"
	"io"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/task"
	"tailor/render/output"
)

// Mode says what happens with rendered configs.
type Mode uint8

// The modes. Only Write changes the output directory.
const (
	// Write brings the output directory up to date.
	Write Mode = iota
	// Check finds out whether the output directory is up to date.
	Check
	// DryRun finds out what Write would do.
	DryRun
	// InMemory only returns the configs.
	InMemory
	// Piped is InMemory for a build step that passes the configs on: it also writes Stamp and Depfile.
	Piped
)

// RenderOptions are the options of [Render], [Export] and [Watch]. The zero value writes where the workspace says.
type RenderOptions struct {
	Mode Mode
	// OutputDir takes the place of the output directory of the workspace.
	OutputDir string
	// Assets is `copy` or `none`, and takes the place of `render.assets`. Export copies none.
	Assets string
	// Force overwrites files that tailor did not write, and edits that `export.edits: keep` protects.
	Force bool
	// Sync flushes each file to the disk before it is renamed.
	Sync bool
	// Stamp is a file to touch after success. Depfile is a file for make and ninja with the inputs of Stamp.
	// DryRun and InMemory write neither.
	Stamp, Depfile render.Arg
	// Diffs, if set, gets the differences that Check finds.
	Diffs io.Writer
	// Brief saves memory: the configs of the result then have no Config, Assets and Dependencies. Where [Render]
	// looks at a directory, they may have [bundle.Config.Content] in place of Text.
	Brief bool
}

// Rendered is the result of [Render] and [Export].
type Rendered struct {
	// Dir is the output directory.
	Dir string
	// Configs are in the order of the images and their matrices. [bundle.Config.Inputs] has their files.
	Configs []bundle.Config
	// Changes say what was done, or would be done, with each file. They are nil if no directory was compared, and after an
	// error.
	Changes *output.Changes
	// Differs is true if Check found a difference.
	Differs bool
	// Drifts are the configs that a Check of [Export] found not to be in sync.
	Drifts []output.Drift

	inputs   inputs
	overlaps bool // some of them are in Dir
}

// Render renders the selected cells, and writes their configs with the files that they name. It writes nothing if a
// cell has an error.
func Render(ctx context.Context, o Options, r RenderOptions) (*Rendered, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) (*Rendered, error) {
		d := s.newDelivery("render", r)
		return withPlan(ctx, s, func(w *render.Workspace, plan *render.Plan) (*Rendered, error) {
			if !d.checkOutputLink(w) {
				return nil, nil
			}
			return d.deliver(ctx, w, plan, bundle.Options{
				OutputDir:   cmp.Or(r.OutputDir, task.OutputDir(w)),
				NoAssets:    r.Assets == "none" || r.Assets == "" && w.Settings.NoAssets,
				WithParents: s.Selection().Partial,
			})
		})
	})
}

// checkOutputLink reports a default output directory that is a link to a place where tailor must not write unasked.
func (s delivery) checkOutputLink(w *render.Workspace) bool {
	limit := w.Beyond(layout.DefaultOutput)
	if s.OutputDir+w.Settings.OutputDir != "" || limit == "" {
		return true
	}
	s.Report.Add(diag.New(output.CodeInTheWay, source.NewOutputPath(task.OutputDir(w)).Whole(),
		"the link `"+layout.DefaultOutput+"` leads out of "+limit,
		"if you made it, write `--output-dir "+task.OutputDir(w)+"`"))
	return false
}
