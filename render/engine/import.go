package engine

import (
	"context"
	"errors"
	"os"

	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/adopt"
	"tailor/render/internal/exported"
	"tailor/render/internal/load"
	"tailor/render/output"
)

// ImportOptions are the options of [Import].
type ImportOptions struct {
	// Paths name configs, and directories to search for them.
	Paths []render.Arg
	// FileName is a template for the names of the configs, such as `${edition}-${arch}`.
	FileName render.Arg
	// Image is the name of the image, if all configs are in one directory.
	Image render.Arg
	// IgnoreOrder has the paths of lists that may be sorted.
	IgnoreOrder []render.Arg
	// DryRun writes nothing.
	DryRun bool
}

// Import makes an image of the configs of each directory. It writes nothing unless each config comes out with the same
// data. The paths decide which workspace gets them, not [Options.Workspace].
func Import(ctx context.Context, o Options, im ImportOptions) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.importConfigs(im))
}

// importConfigs has the steps of [Import].
func (r *run) importConfigs(o ImportOptions) error {
	r.refuseSet()
	if len(o.Paths) == 0 {
		r.usageError(r.Origin, "there is nothing to import", "name the configs")
	}
	anyOrder := r.parseIgnoreOrder(o.IgnoreOrder)
	if r.failed() {
		return errReported
	}
	cwd, _ := os.Getwd()
	place := adopt.Root(o.Paths)
	r.printer.Prefix = relpath.FromCwd(place.Dir)
	r.printer.Dir = relpath.Local(place.Dir, cwd)
	if err := r.beginEditAt(place, o.DryRun); err != nil {
		return err
	}
	im := &adopt.Import{
		Paths: o.Paths, Name: o.Image, FileName: o.FileName, AnyOrder: anyOrder, IgnoreOrder: o.IgnoreOrder,
		Place: place, Set: r.sources, Report: &r.report,
	}
	if err := im.Plan(r.ctx); err != nil || r.failed() {
		return err
	}
	if len(im.Images) == 0 {
		r.usageError(im.Paths[0].Span, "none of these files is a config", "name the configs, not the files of a workspace")
		return errReported
	}
	if err := r.commit(o.DryRun, im.Summary(o.DryRun)); err != nil || o.DryRun {
		return err
	}
	if here, _ := render.Find("."); here != im.Place {
		r.Workspace = Word(r.printer.Prefix) // for the next commands
	}
	r.suggestNext(im.Next()...)
	return r.recordImport(im)
}

// recordImport notes in the manifest that the imported configs have the data of their sources, so that absorb can tell
// an edit. It changes no config. If the workspace cannot be exported, it leaves the error to the first export.
func (r *run) recordImport(im *adopt.Import) error {
	if !im.IsExported() {
		return nil
	}
	w, err := render.OpenContext(r.ctx, im.Place, render.OpenOptions{}, nil)
	if err != nil {
		return err
	}
	r.atEnd(w.Close)
	var images render.Selection
	for _, img := range im.Images {
		images.Names = append(images.Names, Word(img.Name))
	}
	o := exportOptions(w, "")
	b, err := load.Bundle(w.Plan(images), o)
	if b == nil {
		return err
	}
	r.atEnd(b.Close)
	r.destination = output.Want{Bundle: b, Dir: o.OutputDir, Command: string(layout.Export), Record: true}
	r.startReview(w, o, exported.ForRecord)
	r.findChanges()
	if r.ctx.Err() != nil || len(r.objections()) > 0 {
		return r.ctx.Err()
	}
	if err := r.applyChanges(); err != nil {
		return err
	}
	all := map[string]bool{}
	for _, c := range b.Configs {
		all[c.Path] = true
	}
	r.review.UpdateRecord(r.destination, r.changes, all)
	return nil
}

// parseIgnoreOrder returns the paths of --ignore-order.
func (r *run) parseIgnoreOrder(args []render.Arg) []yamltree.Path {
	paths := make([]yamltree.Path, 0, len(args))
	for _, arg := range args {
		steps, err := yamltree.ParsePattern(arg.Value)
		if bad, ok := errors.AsType[*yamltree.PathError](err); ok {
			r.usageError(arg.Part(bad.Start, bad.End), bad.Message, bad.Help)
		}
		paths = append(paths, steps.InConfig())
	}
	return paths
}
