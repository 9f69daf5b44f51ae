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
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/internal/edit/absorb"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/exported"
	"tailor/render/internal/task"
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
	// Force lets the Files win where their sources have changed the same value, or where that is not known.
	Force bool
}

// Absorb carries edits of exported configs back into the sources. It writes them only if they then give the edited
// data, and no other config changes. It looks at all cells, whatever the options select.
func Absorb(ctx context.Context, o Options, a AbsorbOptions) (*Summary, Diagnostics) {
	o.Names, o.Cells, o.Select = nil, nil, nil
	return edit(ctx, o, func(ctx context.Context, s *editing) error {
		return s.inSources(ctx, a.DryRun, func() error { return absorbing{s, a}.absorb(ctx) })
	})
}

// absorbing is a run of [Absorb].
type absorbing struct {
	*editing
	AbsorbOptions
}

func (s absorbing) absorb(ctx context.Context) error {
	if s.Force && len(s.Files) == 0 {
		s.Misuse(s.Origin, "`--force` needs the configs that are to win", "write `tailor absorb --force FILE`")
		return nil
	}
	return s.withExport(ctx, nil, func(w *render.Workspace, want output.Want) error {
		review := s.newReview(ctx, w, exportOptions(w, s.OutputDir), want)
		defer review.Close()
		want.Review = review.Judge
		changes, faults, err := output.CompareContext(ctx, want)
		if err != nil || !s.OK(faults...) {
			return err
		}
		return s.take(ctx, absorb.Export{
			Workspace: w, Dir: want.Dir, Drifts: changes.Drifts(), Review: review, Force: s.Force,
		})
	})
}

// take absorbs the chosen configs of an export.
func (s absorbing) take(ctx context.Context, export absorb.Export) error {
	choice, err := export.Choose(s.Files)
	if err := errors.Join(err, s.set.Rely(export.Workspace)); err != nil {
		return err
	}
	result, err := absorb.Run(ctx, s.set, choice.Files, export.FromRoot)
	if err != nil {
		return err
	}
	for _, d := range export.Drifts {
		if d.State == output.InSync { // a killed run may have absorbed it
			result.Slugs[d.Slug] = true
			choice.Files = append(choice.Files, absorb.File{Path: filepath.Join(export.Dir, d.Path), Text: d.Text})
		}
	}
	for _, slug := range choice.Forgotten {
		result.Gone[slug] = true
	}
	return s.withExport(ctx, result, func(_ *render.Workspace, want output.Want) error {
		if !s.OK(savedMeanwhile(choice.Files)...) {
			return nil
		}
		s.suggest(choice)
		if err := s.writeSources(ctx, export, result); err != nil || len(want.Configs)+len(result.Gone) == 0 {
			return err
		}
		return s.writeConfigs(ctx, export.Review, choice, want)
	})
}

// withExport renders an export of the sources in the set, and calls do unless there are errors. With a result
// it takes only the configs that have the data of their sources.
func (s absorbing) withExport(
	ctx context.Context, result *absorb.Result, do func(*render.Workspace, output.Want) error,
) error {
	w, err := s.set.Open(ctx, nil)
	if err != nil {
		return err
	}
	defer w.Close()
	plan, o := w.Plan(render.Selection{}), exportOptions(w, s.OutputDir)
	s.addSkipped(plan)
	s.keepExported(w, plan)
	want := output.Want{
		Dir: o.OutputDir, Command: "export", Full: true, Spared: plan.Skipped, Hidden: task.HiddenIn(ctx, w),
	}
	if result != nil {
		plan.Keep(func(slug string) bool { return result.Slugs[slug] })
		want.Accept, want.Record = true, true
		want.Spared = func(slug string) bool { return !result.Gone[slug] }
	}
	if want.Bundle, err = task.Collect(w, plan, o); want.Bundle == nil {
		for _, d := range w.Report().All() {
			s.Report.Add(s.set.OnDisk(d))
		}
		return err
	}
	defer want.Close()
	return do(w, want)
}

// addSkipped adds the skipped cells whose configs are named to a plan, as an export does with those that it names.
func (s absorbing) addSkipped(plan *render.Plan) {
	isNamed := map[string]bool{}
	for _, arg := range s.Files {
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

// savedMeanwhile reports configs that are no longer as they were read.
func savedMeanwhile(files []absorb.File) (faults []diag.Diagnostic) {
	for _, f := range files {
		if text, _ := os.ReadFile(f.Path); !bytes.Equal(text, f.Text) {
			faults = append(faults, diag.New(changeset.CodeUneditable, source.NewOutputPath(f.Path).Whole(),
				"`"+f.Path+"` was changed meanwhile", "nothing was written: run `tailor` again"))
		}
	}
	return faults
}

// writeSources writes the sources. Where git can have misled it, or with Force, it first keeps a copy of each that
// loses a line which no commit has.
func (s absorbing) writeSources(ctx context.Context, export absorb.Export, result *absorb.Result) error {
	var text strings.Builder
	text.WriteString(cmp.Or(result.Text, "nothing to absorb\n"))
	if s.DryRun && result.Text != "" {
		text.WriteString("\n" + s.set.Diff())
	}
	for _, c := range s.set.Changes() {
		file := s.set.Absolute(c.Path)
		if !s.DryRun && (s.Force || export.Review.InGit()) && export.Review.Loses(file, c.Before, c.After) {
			if err := output.KeepCopy(export.Dir, file); err != nil {
				return err
			}
			text.WriteString(exported.CopyRemark(export.Dir, s.Shown(c.Path), c.Before) + "\n")
		}
	}
	return s.commit(ctx, s.DryRun, text.String())
}

// writeConfigs gives the absorbed configs what their sources have changed, and records that they agree.
func (s absorbing) writeConfigs(ctx context.Context, review *exported.Review, c absorb.Choice, want output.Want) error {
	want.Review = review.Absorbed(c.Merged)
	if s.DryRun {
		_, _, _ = output.CompareContext(ctx, want) // only for the remarks
	} else {
		changes, err := s.write(ctx, want)
		if changes == nil {
			return err
		}
		review.Remember(want, changes, c.Examined)
	}
	if remarks := review.Remarks(s.DryRun); len(remarks) > 0 {
		s.out.WriteString("\nfrom the sources:\n" + strings.Join(remarks, "\n") + "\n")
	}
	return nil
}

// suggest names the commands for the configs that were not taken.
func (s absorbing) suggest(c absorb.Choice) {
	command := func(words ...string) string {
		if s.OutputDir != "" {
			words = append(words, "-o", s.OutputDir)
		}
		return "tailor " + shell.Join(words)
	}
	if s.summary.Hint = c.Hint; len(c.Others) > 0 {
		s.next([]string{command(append([]string{"absorb"}, c.Others...)...),
			"add the cells of new configs, remove those of deleted ones"})
	}
	if len(c.Outdated) > 0 {
		s.next([]string{command("export"), "brings " + diag.Count(len(c.Outdated), "config") + " up to date"})
	}
	if len(c.Outdated) > 0 && len(s.Files) > 0 {
		s.next([]string{command(append([]string{"absorb", "--force"}, c.Outdated...)...),
			"takes back the change of the sources instead"})
	}
}
