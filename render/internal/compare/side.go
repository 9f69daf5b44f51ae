package compare

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/revision"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/internal/load"
)

// Side is one of two workspaces that are compared. It may have no workspace: then it has no cells.
type Side struct {
	diff.Side

	Place render.Place
	Plan  *render.Plan

	comparison *Comparison
	arg        render.Arg // a directory or a revision; "" is the working tree
	isOld      bool       // the earlier side, whose warnings are not printed

	isPositional bool // arg is not the value of a flag, so a directory must have a slash, or be `.` or `..`
	takesFiles   bool // arg could also have been a file

	printer         diag.Printer   // prints the paths of its files as if they were in the working tree
	tree            *revision.Tree // nil when it is on the disk
	prefix          string         // path of the workspace in the repository
	report          diag.Report
	selectionFaults diag.Report       // kept apart, because the other side may have what the selection names
	notes           []diag.Diagnostic // warnings that do not fail a strict run

	checkout *checkout // of a side on the disk that is compared with a revision
}

// newSide adds the side that an argument names to the run.
func (s *Comparison) newSide(arg render.Arg, past bool) *Side {
	d := &Side{comparison: s, arg: arg, isOld: past, printer: *s.Printer}
	s.sides = append(s.sides, d)
	return d
}

// locateAndLoad finds the workspace of the side and renders its selected cells.
func (d *Side) locateAndLoad(ctx context.Context) error {
	if err := d.locate(ctx); err != nil {
		return err
	}
	return d.load(ctx, nil)
}

// locate finds the workspace of the side. Errors in the argument go to the report of the run.
func (d *Side) locate(ctx context.Context) (err error) {
	d.Name = cmp.Or(d.arg.Value, diff.WorkingTree)
	d.Place, err = d.find(ctx)
	if d.comparison.Report.HasErrors() {
		d.Place = render.Place{}
	}
	return cmp.Or(err, ctx.Err())
}

// load renders the selected cells of the side. now is the working tree if the side is compared with that, or nil. A
// revision then also gets the files that git ignores there, and drops the images that a sparse checkout hides.
func (d *Side) load(ctx context.Context, now *checkout) error {
	switch {
	case d.Place.Dir == "":
		return nil
	case d.tree == nil:
		return d.render(ctx, nil, nil)
	}
	files := d.tree.AsCheckout(nil, nil)
	if now != nil {
		files = load.CheckedOut(now.w, now.tree, d.tree)
		d.tree.KeepLineEnds = true
	}
	err := d.render(ctx, files, files)
	if failure := d.tree.Err(); failure != nil {
		d.report = diag.Report{} // its errors only follow from this one
		d.revisionFault(failure)
		return ctx.Err()
	}
	d.warnOfSubmodules()
	if now != nil {
		isHidden := load.HiddenIn(ctx, now.w)
		d.Cells = slices.DeleteFunc(d.Cells, func(c diff.Cell) bool { return isHidden(c.Cell.Image.Path) })
	}
	return err
}

// render renders the side in a view, or on the disk if that is nil.
func (d *Side) render(ctx context.Context, files view.View, git bundle.Git) error {
	d.report = diag.Report{Strict: d.comparison.Report.Strict && !d.isOld, Off: map[diag.Code]bool{}}
	selection := d.comparison.Selection
	work.Begin(ctx, "reading")
	openOptions := render.OpenOptions{For: selection, View: files, Set: d.comparison.Set}
	w, err := render.OpenContext(ctx, d.Place, openOptions, &d.report)
	if err != nil {
		return err
	}
	defer w.Close()
	d.Path = d.printer.Path
	d.Source = w.File
	selection.Partial = true
	selection.Faults = &d.selectionFaults
	d.Plan = w.Plan(selection)
	if w.Settings.NoAssets { // as when it is rendered, there are no warnings about them
		for _, code := range []diag.Code{render.CodeAssetOutside, render.CodeAssetTooLarge, render.CodeAssetIrregular} {
			d.report.Off[code] = true
		}
	}
	o := bundle.Options{OutputDir: load.OutputDir(w), AllowMissing: true, Trees: true, Conversions: true, Git: git}
	if git == nil {
		d.report.Add(load.Unfinished(d.Place, d.printer)...)
		d.checkout = d.comparison.trackWorkTree(ctx, w, &o)
	}
	d.Cells, err = load.Cells(d.Plan, o)
	return cmp.Or(err, ctx.Err())
}

// find finds the workspace of the side. The place is the zero one when there is none.
func (d *Side) find(ctx context.Context) (render.Place, error) {
	name := d.arg.Value
	switch {
	case !d.isDir():
		place, err := load.FindAround(d.comparison.Workspace, &d.printer)
		if err == nil && name != "" {
			place = d.openRevision(ctx, place)
		}
		return place, err
	case d.isRevision(ctx):
		d.fault(codeAmbiguous, "`"+name+"` is a directory and a revision",
			"write `./"+name+"` for the directory, or `"+name+"~0` for the revision")
		return render.Place{}, nil
	}
	place, err := load.FindNamed(d.arg, &d.printer)
	if fault, ok := errors.AsType[*diag.Diagnostic](err); ok && fault.Code == render.CodeNoWorkspace {
		fault.Help = "name the directory of a workspace, or a git revision"
	}
	return place, err
}

// part returns the diagnostics of the side for printing.
func (d *Side) part() diag.Part {
	printer := d.printer
	all := d.report.All()
	if d.tree != nil {
		printer.Revision = d.arg.Value
		printer.Prefix = d.prefix
	}
	if d.isOld {
		all = slices.DeleteFunc(all, func(d diag.Diagnostic) bool { return d.Severity == diag.Warning })
	}
	for i := range all {
		at := all[i].Primary().Span
		if d.tree != nil && all[i].Severity == diag.Error && !at.IsZero() && !at.IsCommandLine() { // nobody can edit it
			all[i].Help = "`" + d.arg.Value + "` does not render, so compare with another revision"
		}
	}
	return diag.Part{Printer: printer, List: append(all, d.notes...)}
}

// isDir reports whether the side is another workspace.
func (d *Side) isDir() bool {
	isPath := strings.Contains(d.arg.Value, "/") || strings.Trim(d.arg.Value, ".") == ""
	return relpath.IsDir(d.arg.Value) && (!d.isPositional || isPath)
}
