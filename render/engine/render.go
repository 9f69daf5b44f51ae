package engine

import (
	"cmp"
	"context"
	"errors"
	"io"
	"strconv"

	"tailor/internal/layout"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/load"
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
	// OutputDir overrides the output directory of the workspace.
	OutputDir string
	// Assets is `copy` or `none`, and overrides `render.assets`. Export copies none.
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
	// Brief saves memory; it does not affect what is written. The configs of the result then have no Config, Assets and
	// Dependencies. If [Render] compares a directory, they may have [bundle.Config.Content] in place of Text.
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
	overlaps bool // some of the inputs are in Dir
}

// Render renders the selected cells, and writes their configs with the files that they name. It writes nothing if a
// cell has an error.
func Render(ctx context.Context, o Options, options RenderOptions) (*Rendered, Diagnostics) {
	r := newRun(ctx, o)
	r.setRenderOptions(options)
	err := runSteps(
		r.open,         // read tailor.yaml and the image definitions
		r.planCells,    // select the cells, and find the layers of each
		r.useRenderDir, // the destination: out/, with the files that configs name
		r.merge,        // merge each config; for speed this also runs `checks:`, feeds the lints and prints the text
		r.check,        // report what the lints found
		r.findFiles,    // find the files that configs name, parents and digests
		r.compare,      // find out what differs in the directory
		r.write,        // lock the directory, and write and remove files

		r.noteUnabsorbedEdits,
		r.writeDepfile,
	)
	if errors.Is(err, errWaited) {
		r.cleanUp()
		return Render(ctx, o, options)
	}
	return finish(r, r.rendered, err)
}

// setRenderOptions stores the options, and reports wrong ones.
func (r *run) setRenderOptions(o RenderOptions) {
	r.renderOptions = o
	if o.Assets != "" && o.Assets != "copy" && o.Assets != "none" {
		r.usageError(r.Origin, "`Assets` cannot be `"+o.Assets+"`", "write `copy` or `none`")
	}
	if o.Mode > Piped {
		r.usageError(r.Origin, "`Mode` cannot be "+strconv.Itoa(int(o.Mode)), "use one of its constants")
	}
	r.checkDepfile()
	r.checkShard()
}

// useRenderDir makes the output directory of `tailor render` the destination.
func (r *run) useRenderDir() error {
	o := r.renderOptions
	w := r.workspace
	// If the configs only go to the disk, the cells can drop their params and the texts can be packed.
	r.plan.Lean = o.Brief && o.Mode != InMemory && o.Mode != Piped
	r.setOutputDir(layout.Render, bundle.Options{
		OutputDir:   cmp.Or(o.OutputDir, load.OutputDir(w)),
		NoAssets:    o.Assets == "none" || o.Assets == "" && w.Settings.NoAssets,
		WithParents: r.Selection().Partial,
		Trees:       !o.Brief, Brief: o.Brief, Packed: r.plan.Lean,
	})
	return r.checkOutputLink()
}
