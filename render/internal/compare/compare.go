// Package compare renders the two sides of a comparison: revisions, directories, or the working tree. It finds them in
// the arguments of a command, and package diff says how their cells differ.
package compare

import (
	"context"
	"maps"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/internal/load"
	"tailor/render/internal/problem"
)

// Options say which workspace and cells a [Comparison] is about, and where its problems go.
type Options struct {
	// Workspace is the value of --manifest, and Set has the values of --set.
	Workspace render.Arg
	Set       []render.Arg
	// Selection selects the cells. Its Names may also be revisions, directories and files.
	Selection render.Selection
	// Origin is the place for errors about the call as a whole.
	Origin source.Span
	// Report gets the errors in the arguments. Each side has a report of its own, which [Comparison.Close] returns.
	Report *diag.Report
	// Printer prints Report. It is set up once the workspace is found.
	Printer *diag.Printer
}

// Comparison has the sides that one command has rendered. Close it at the end.
type Comparison struct {
	Options

	sides []*Side
	repo  *revision.Repository // around the workspace, once it is needed
}

// Range names the two sides. If both are empty, the sides may be given among the names of the selection.
type Range struct{ From, To render.Arg }

// Failed reports whether the arguments or one of the sides have errors.
func (s *Comparison) Failed() bool {
	return s.Report.HasErrors() || slices.ContainsFunc(s.sides, func(d *Side) bool { return d.report.HasErrors() })
}

// Close releases the revisions, and returns the diagnostics of each side.
func (s *Comparison) Close() []diag.Part {
	parts := make([]diag.Part, len(s.sides))
	for i, d := range s.sides {
		parts[i] = d.part()
		if d.tree != nil {
			d.tree.Close()
		}
	}
	return parts
}

// Diff compares the selected cells of two sides, or two slugs if the selection has nothing else.
func (s *Comparison) Diff(ctx context.Context, c Range) (*diff.Result, error) {
	w := s.classifyArgs(ctx, c, false)
	if w.slugs == 2 && len(s.Selection.Names) == 2 && len(w.sides)+len(s.Selection.Select)+len(s.Selection.Slugs) == 0 {
		d := s.newSide(c.To, false)
		err := d.locateAndLoad(ctx)
		s.Report.Add(d.selectionFaults.All()...)
		if err != nil || s.Failed() {
			return nil, err
		}
		return diff.Two(d.Side, s.Selection.Names[0].Value, s.Selection.Names[1].Value), nil
	}
	from, to, err := s.loadSides(ctx, c, w)
	if err != nil || s.Failed() {
		return nil, err
	}
	return work.Await(ctx, "comparing", func() *diff.Result { return diff.Compare(from.Side, to.Side) })
}

// Effect is the result of [Comparison.Affected]. engine.Effect, to which it is converted, documents the fields.
type Effect struct {
	Slugs, Removed []string
	OfFiles        bool
}

// Affected returns the cells that differ between two sides, or that use the named files.
func (s *Comparison) Affected(ctx context.Context, c Range) (*Effect, error) {
	w := s.classifyArgs(ctx, c, true)
	if len(w.files) > 0 {
		return s.affectedByFiles(ctx, w)
	}
	from, to, err := s.loadSides(ctx, c, w)
	if err != nil || s.Failed() {
		return nil, err
	}
	slugs, removed := affectedSince(from, to)
	return &Effect{Slugs: slugs, Removed: removed}, nil
}

// Since renders past, a revision or a directory, and the working tree, and returns them as the two sides.
func (s *Comparison) Since(ctx context.Context, past render.Arg) (from, to *Side, err error) {
	return s.loadSides(ctx, Range{From: past}, positionalArgs{})
}

// affectedByFiles returns the selected cells that use the named files.
func (s *Comparison) affectedByFiles(ctx context.Context, w positionalArgs) (*Effect, error) {
	for _, word := range w.sides {
		s.Report.Add(problem.Usage(word.Span, "`"+word.Value+"` is not a file, but other arguments are",
			"name only files, or only revisions to compare with"))
	}
	d := s.newSide(render.Arg{}, false)
	err := d.locateAndLoad(ctx)
	s.Report.Add(w.rewordUnknown(d.selectionFaults.All())...)
	if err != nil || s.Failed() {
		return nil, err
	}
	reached := d.reached(d.Place, w.files)
	for _, last := range slices.Sorted(maps.Keys(w.deleted)) {
		earlier, err := s.usersIn(ctx, last, w.deleted[last], d)
		if err != nil || s.Failed() {
			return nil, err
		}
		reached = append(reached, earlier...)
	}
	isReached := load.SlugSet(reached)
	slugs := slices.DeleteFunc(slugsOf(d.Cells), func(slug string) bool { return !isReached(slug) })
	removed := slices.Compact(slices.Sorted(slices.Values(slices.DeleteFunc(reached, load.SlugSet(slugs)))))
	return &Effect{Slugs: slugs, Removed: removed, OfFiles: true}, nil
}

// usersIn returns the cells that used files in the revision last, before the files were deleted. If that revision does
// not render, it returns all cells of now.
func (s *Comparison) usersIn(ctx context.Context, last string, files []string, now *Side) ([]string, error) {
	past := s.newSide(render.Arg{Value: last, Span: s.Origin.File.Whole()}, true)
	if err := past.locate(ctx); err != nil {
		return nil, err
	}
	err := past.load(ctx, now.checkout)
	past.ignoreBrokenRevision(&now.report)
	if past.Plan == nil {
		return slugsOf(now.Cells), err
	}
	return past.reached(now.Place, files), err
}

func slugsOf(cells []diff.Cell) []string {
	slugs := make([]string, len(cells))
	for i, c := range cells {
		slugs[i] = c.Output.Slug
	}
	return slugs
}

// loadSides renders the sides that the options or words name, by default HEAD and the working tree.
func (s *Comparison) loadSides(ctx context.Context, c Range, w positionalArgs) (from, to *Side, err error) {
	from = s.newSide(c.From, true)
	to = s.newSide(c.To, false)
	w.setSides(from, to)
	if from.arg.Value == "" {
		from.arg = render.Arg{Value: "HEAD", Span: s.Origin.File.Find("HEAD")}
	}
	if s.Workspace.Value != "" && from.isDir() && to.isDir() {
		s.Report.Add(problem.Usage(s.Workspace.Span, "`--manifest` has no effect when two directories are compared",
			"remove it from the command"))
	}
	if s.Failed() {
		return nil, nil, nil
	}
	if err := from.locate(ctx); err != nil {
		return nil, nil, err
	}
	if err := to.locateAndLoad(ctx); err != nil {
		return nil, nil, err
	}
	var now *checkout
	if to.arg.Value == "" { // it is the working tree
		now = to.checkout
	}
	err = from.load(ctx, now)
	from.ignoreBrokenRevision(&to.report)
	s.Report.Add(w.rewordUnknown(commonFaults(from, to))...)
	return from, to, err
}

// commonFaults returns the errors about the selection that both sides have. An image or a cell that only one side has
// was added or removed, which is no error.
func commonFaults(from, to *Side) []diag.Diagnostic {
	a := from.selectionFaults.All()
	b := to.selectionFaults.All()
	if from.Plan == nil || to.Plan == nil {
		return append(a, b...)
	}
	word := func(f diag.Diagnostic) source.Span { // where the argument begins
		at := f.Primary().Span
		if at.IsZero() || at.File.Kind != source.CommandLine {
			return source.Span{}
		}
		return at.File.Span(strings.LastIndexByte(at.File.Text[:at.Start], ' '), 0)
	}
	var both []diag.Diagnostic
	for _, f := range b {
		i := slices.IndexFunc(a, func(g diag.Diagnostic) bool { return word(f) == word(g) })
		if i < 0 {
			continue
		}
		if a[i].Primary().Span.Start > f.Primary().Span.Start {
			f = a[i] // a value says more than its axis
		}
		both = append(both, f)
	}
	if len(both)+len(from.Plan.Cells)+len(to.Plan.Cells) == 0 {
		return slices.DeleteFunc(append(b, a...), func(f diag.Diagnostic) bool { return f.Code != render.CodeEmptySelection })
	}
	return both
}

// KeepChanged leaves only the cells in a plan that are affected since a revision or a directory.
func (s *Comparison) KeepChanged(ctx context.Context, plan *render.Plan, since render.Arg) error {
	w := plan.Workspace()
	from := s.newSide(since, true)
	if err := from.locate(ctx); err != nil {
		return err
	}
	o := bundle.Options{OutputDir: load.OutputDir(w), NoAssets: true, Trees: true, Conversions: true}
	now := s.trackWorkTree(ctx, w, &o)
	cells, err := load.Cells(plan, o)
	if err == nil {
		err = from.load(ctx, now)
	}
	from.ignoreBrokenRevision(s.Report)
	if err != nil || s.Failed() {
		return err
	}
	affected, _ := affectedSince(from, &Side{Side: diff.Side{Cells: cells}, Plan: plan, checkout: now})
	plan.Keep(load.SlugSet(affected))
	return nil
}

// WorkingTree returns the side that is the working tree, if it was rendered.
func (s *Comparison) WorkingTree() *Side {
	for _, d := range s.sides {
		if d.arg.Value == "" && d.Plan != nil {
			return d
		}
	}
	return nil
}

// WarnOfIgnored calls [load.IgnoredIncludes] for all sides. A revision gets ignored files from the working tree, so
// the change that stops using a secret shows it as the old value.
func (s *Comparison) WarnOfIgnored(ctx context.Context, output string) {
	warned := map[string]bool{}
	off := false
	for _, d := range slices.Backward(s.sides) { // the newest side first
		if d.Plan == nil {
			continue
		}
		off = off || d.report.Off[render.CodeIgnoredInclude]
		for _, warning := range load.IgnoredIncludes(ctx, d.Plan, output) {
			switch {
			case off || warned[warning.Message]:
			case d.isOld:
				d.warnOfOldSecret(warning)
			default:
				d.report.Add(warning)
			}
			warned[warning.Message] = true
		}
	}
}

// warnOfOldSecret reports an ignored file that only the earlier side includes. Unlike the other warnings of that side,
// it fails a strict run: the output would still have the secret.
func (d *Side) warnOfOldSecret(warning diag.Diagnostic) {
	warning.Notes = nil
	warning.Help = "the file is no longer included, but its content appears as the old value, so do not " +
		"publish this output"
	if d.comparison.Report.Strict {
		warning.Severity = diag.Error
		d.report.Add(warning)
		return
	}
	d.notes = append(d.notes, warning)
}
