package engine

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/exported"
	"tailor/render/internal/task"
	"tailor/render/output"
)

// export is bring for configs that people edit.
func (s delivery) export(ctx context.Context, review *exported.Review, want output.Want, r *Rendered) error {
	defer review.Close()
	if want.Review = review.Export(s.Force); s.Mode == Check {
		want.Review = review.Check(want.Configs)
	}
	if err := s.bring(ctx, want, r); err != nil || r.Changes == nil {
		return err
	}
	if s.Mode == Check {
		if err := s.findDrifts(ctx, review, r); err != nil {
			return err
		}
		for _, file := range review.Broken() {
			s.Notify("note: " + file + " has a merge conflict that is not resolved")
		}
	}
	for _, remark := range review.Remarks(s.Mode != Write) {
		s.Notify(remark)
	}
	if s.Mode == Write {
		review.Remember(want, r.Changes, nil)
	}
	return nil
}

// noteEdits mentions the edits of exported configs that the sources of n configs do not have.
func (s *run) noteEdits(ctx context.Context, w *render.Workspace, n int, config func(int) *bundle.Config) {
	if len(s.Set) > 0 { // the configs differ from the exported ones anyway
		return
	}
	configs := func(yield func(*bundle.Config) bool) {
		for i := 0; i < n && yield(config(i)); i++ {
		}
	}
	if note := exported.Unabsorbed(ctx, w, exportOptions(w, ""), configs); note != "" {
		s.Notify(note)
	}
}

// newReview returns the review of an export whose messages suggest commands for this workspace.
func (s *run) newReview(ctx context.Context, w *render.Workspace, o bundle.Options, want output.Want) *exported.Review {
	review := exported.New(ctx, w, o)
	review.Skipped = want.Spared
	if s.Workspace.Value != "" {
		review.Flags = []string{"--manifest", s.Workspace.Value}
	}
	return review
}

// findDrifts finds out why exported configs differ. A config beside them that no cell makes is a difference if it was
// left over from an export, and a warning otherwise.
func (s delivery) findDrifts(ctx context.Context, review *exported.Review, r *Rendered) error {
	ignored := sync.OnceValue(func() map[string]bool {
		all, _ := revision.IgnoredBelow(ctx, r.Dir) // at worst there is a warning too many
		return all
	})
	r.Drifts = slices.DeleteFunc(r.Changes.Drifts(), func(d output.Drift) bool {
		return d.State == output.InSync || review.IsSkipped(d) || d.State == output.NoCell && ignored()[d.Path]
	})
	diffs := bufio.NewWriter(cmp.Or(s.Diffs, io.Discard))
	for _, left := range review.Leftovers() {
		i := slices.IndexFunc(r.Drifts, func(d output.Drift) bool { return d.Path == left.Path })
		if i < 0 { // the manifest or the history knows it, so it is printed already
			r.Drifts = append(r.Drifts, left)
			continue
		}
		r.Drifts[i], r.Differs = left, true
		fmt.Fprintf(diffs, "%-9s  %s\n", output.Stale, diag.Clean(filepath.Join(r.Dir, left.Path)))
	}
	for _, d := range r.Drifts {
		if d.State == output.NoCell && d.Question == "" {
			s.Report.Add(review.NoCell(d.Path))
		}
	}
	return diffs.Flush()
}

// Export is [Render] for configs that are committed: it writes them without other files, by default each beside its
// image.yaml.
func Export(ctx context.Context, o Options, r RenderOptions) (*Rendered, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) (*Rendered, error) {
		s.refuseSet()
		d := s.newDelivery("export", r)
		return withPlan(ctx, s, func(w *render.Workspace, plan *render.Plan) (*Rendered, error) {
			s.keepExported(w, plan)
			s.Report.Add(task.IgnoredIncludes(ctx, plan, "the exported configs")...)
			return d.deliver(ctx, w, plan, exportOptions(w, r.OutputDir))
		})
	})
}

// exportOptions returns where the configs of an export go. dir is "" for the place that the workspace says.
func exportOptions(w *render.Workspace, dir string) bundle.Options {
	beside := dir+w.Settings.ExportDir == ""
	dir = cmp.Or(dir, task.FromRoot(w, w.Settings.ExportDir))
	return bundle.Options{OutputDir: dir, Flat: !beside, Beside: beside, Brief: true}
}

// keepExported leaves only the cells of `export.images` in a plan.
func (s *run) keepExported(w *render.Workspace, plan *render.Plan) {
	if w.Settings.ExportImages == nil {
		return
	}
	names := task.Texts(w.Settings.ExportImages)
	for _, arg := range s.Names {
		if img := w.ImageOf(arg.Value); img != nil && !slices.Contains(names, img.Name) {
			s.Misuse(arg.Span, "`"+img.Name+"` is not exported",
				"add it to `export.images` in tailor.yaml, which has "+diag.List(names))
		}
	}
	plan.Restrict(names, s.Selection())
}
