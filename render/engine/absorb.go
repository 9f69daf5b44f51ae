package engine

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/internal/edit/absorb"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/exported"
	"tailor/render/internal/load"
	"tailor/render/output"
)

// AbsorbOptions are the options of [Absorb].
type AbsorbOptions struct {
	// Files are edited, new and deleted configs. Without any, the exported configs that were edited are taken.
	Files []render.Arg
	// OutputDir is the directory of the configs, as for [Export].
	OutputDir string
	// DryRun writes nothing. The summary then ends with the diff of the sources.
	DryRun bool
	// Force lets Files override their sources where both have changed the same value, or where that cannot be
	// determined.
	Force bool
}

// Absorb carries edits of exported configs back into the sources. It writes them only if they then give the edited
// data, and no other config changes. It looks at all cells, whatever the options select.
func Absorb(ctx context.Context, o Options, a AbsorbOptions) (*Summary, Diagnostics) {
	o.Names, o.Cells, o.Select = nil, nil, nil
	r := newRun(ctx, o)
	return r.finishEdit(r.absorb(a))
}

// absorb has the steps of [Absorb].
func (r *run) absorb(o AbsorbOptions) error {
	if o.Force && len(o.Files) == 0 {
		r.usageError(r.Origin,
			"`--force` needs the configs that should win over their sources", "write `tailor absorb --force FILE`")
	}
	if err := r.beginEdit(o.DryRun); err != nil {
		return err
	}
	export, err := r.reviewExport(o)
	if err != nil {
		return err
	}
	choice, err := export.Choose(o.Files)
	if err := errors.Join(err, r.sources.GuardInputs(export.Workspace)); err != nil {
		return err
	}
	result, err := absorb.Run(r.ctx, r.sources, choice.Files, export.FromRoot)
	if err != nil {
		return err
	}
	addUnchanged(export, &choice, result)
	if _, err := r.renderExport(o, result); err != nil {
		return err
	}
	r.report.Add(checkUnmodified(choice.Files)...)
	if r.failed() {
		return errReported
	}
	r.suggestForRemaining(o, choice)
	if err := r.writeSources(o, result); err != nil || len(r.destination.Configs)+len(result.Gone) == 0 {
		return err
	}
	return r.writeConfigs(o, choice)
}

// reviewExport renders the current sources, and determines for each exported config whether the file, its sources or
// both have changed.
func (r *run) reviewExport(o AbsorbOptions) (export absorb.Export, _ error) {
	w, err := r.renderExport(o, nil)
	if err != nil {
		return export, err
	}
	r.startReview(w, exportOptions(w, o.OutputDir), exported.ForAbsorb)
	r.findChanges()
	r.report.Add(r.obstacles...)
	if err := r.stopIfFailed(); err != nil {
		return export, err
	}
	return absorb.Export{
		Workspace: w, Dir: r.destination.Dir, Drifts: r.changes.Drifts(), Review: r.review, Force: o.Force,
	}, nil
}

// addUnchanged adds to choice and result what the manifest must record although this run did not absorb it: the configs
// that match their sources, which a killed run may have absorbed, and the deleted configs whose cells are already gone.
func addUnchanged(export absorb.Export, choice *absorb.Choice, result *absorb.Result) {
	for _, d := range export.Drifts {
		if d.State == output.InSync {
			result.Slugs[d.Slug] = true
			choice.Files = append(choice.Files, absorb.File{Path: filepath.Join(export.Dir, d.Path), Text: d.Text})
		}
	}
	for _, slug := range choice.Forgotten {
		result.Gone[slug] = true
	}
}

// renderExport renders the export of r.sources, with the pending changes, and replaces r.destination. If absorbed is
// not nil, it renders only the configs of that result, to be recorded in the manifest.
func (r *run) renderExport(o AbsorbOptions, absorbed *absorb.Result) (*render.Workspace, error) {
	w, err := r.sources.Open(r.ctx, nil)
	if err != nil {
		return nil, err
	}
	r.atEnd(w.Close)
	plan := w.Plan(render.Selection{})
	options := exportOptions(w, o.OutputDir)
	addSkipped(plan, o.Files)
	r.keepExported(plan)
	r.destination = output.Want{
		Dir: options.OutputDir, Command: string(layout.Export),
		Full: true, Spared: plan.Skipped, Hidden: load.HiddenIn(r.ctx, w),
	}
	if absorbed != nil {
		plan.Keep(func(slug string) bool { return absorbed.Slugs[slug] })
		r.destination.Record = true
		r.destination.Spared = func(slug string) bool { return !absorbed.Gone[slug] }
	}
	if r.destination.Bundle, err = load.Bundle(plan, options); r.destination.Bundle == nil {
		for _, d := range w.Report().All() {
			r.report.Add(r.sources.OnDisk(d))
		}
		return nil, cmp.Or(err, errReported)
	}
	r.atEnd(r.destination.Close)
	return w, nil
}

// addSkipped adds to a plan the skipped cells whose configs are among files, as an export does for named cells.
func addSkipped(plan *render.Plan, files []render.Arg) {
	isNamed := map[string]bool{}
	for _, arg := range files {
		isNamed[filepath.Base(arg.Value)] = true
	}
	isWanted := func(o render.Output) bool { return isNamed[o.File] && plan.Skipped(o.Slug) }
	for _, img := range plan.Workspace().Images {
		cells := slices.Clone(plan.AllCells(img))
		if img.Skip && len(isNamed) > 0 {
			all, _ := plan.Workspace().RenderAll(img) // its errors stop no other config
			for _, r := range all {
				cells = append(cells, r.Cell)
			}
		}
		for _, c := range slices.Compact(cells) {
			if slices.ContainsFunc(c.Outputs, isWanted) {
				plan.Cells = append(plan.Cells, c)
			}
		}
	}
}

// checkUnmodified returns an error diagnostic for each of files whose content has changed since it was read.
func checkUnmodified(files []absorb.File) (faults []diag.Diagnostic) {
	for _, f := range files {
		if text, _ := os.ReadFile(f.Path); !bytes.Equal(text, f.Text) {
			faults = append(faults, diag.New(changeset.CodeUneditable, source.NewOutputPath(f.Path).Whole(),
				"`"+f.Path+"` changed while tailor was running", "nothing was written; run the command again"))
		}
	}
	return faults
}

// writeSources commits r.sources. With Force, or in a git checkout, where git may have confused the review of who
// changed what, it first backs up each file that would lose a line which HEAD does not have.
func (r *run) writeSources(o AbsorbOptions, result *absorb.Result) error {
	var text strings.Builder
	text.WriteString(cmp.Or(result.Text, "nothing to absorb\n"))
	if o.DryRun && result.Text != "" {
		text.WriteString("\n" + r.sources.Diff())
	}
	for _, c := range r.sources.Changes() {
		file := r.sources.Absolute(c.Path)
		if !o.DryRun && (o.Force || r.review.InGit()) && r.review.LosesUncommitted(file, c.Before, c.After) {
			if err := output.KeepCopy(r.destination.Dir, file); err != nil {
				return err
			}
			text.WriteString(exported.BackupRemark(r.destination.Dir, r.sources.Shown(c.Path), c.Before) + "\n")
		}
	}
	return r.commit(o.DryRun, text.String())
}

// writeConfigs updates the absorbed configs with the changes made in their sources, and records that configs and
// sources are in sync.
func (r *run) writeConfigs(o AbsorbOptions, c absorb.Choice) error {
	r.review.SourcesWritten(c.Merged)
	if o.DryRun {
		r.findChanges() // only for the remarks
	} else {
		if err := runSteps(r.compareForWriting, r.applyChanges); err != nil {
			return err
		}
		r.review.UpdateRecord(r.destination, r.changes, c.Examined)
	}
	if remarks := r.review.Remarks(o.DryRun); len(remarks) > 0 {
		r.summary.Text += "\nfrom the sources:\n" + strings.Join(remarks, "\n") + "\n"
	}
	return nil
}

// suggestForRemaining suggests commands for the configs that differ and were not absorbed.
func (r *run) suggestForRemaining(o AbsorbOptions, c absorb.Choice) {
	command := func(words ...string) string {
		if o.OutputDir != "" {
			words = append(words, "-o", o.OutputDir)
		}
		return "tailor " + shell.Join(words)
	}
	r.summary.Hint = c.Hint
	if len(c.Others) > 0 {
		r.suggestNext([]string{command(append([]string{"absorb"}, c.Others...)...),
			"add cells for new configs, and remove the cells of deleted ones"})
	}
	if len(c.Outdated) > 0 {
		r.suggestNext([]string{command("export"), "update " + diag.Count(len(c.Outdated), "config")})
	}
	if len(c.Outdated) > 0 && len(o.Files) > 0 {
		r.suggestNext([]string{command(append([]string{"absorb", "--force"}, c.Outdated...)...),
			"or revert the change in the sources instead"})
	}
}
