package engine

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/shell"
	"tailor/internal/source"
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
		want.Review = review.Check
	}
	if err := s.bring(ctx, want, r); err != nil || r.Changes == nil {
		return err
	}
	if s.Mode == Check {
		s.findDrifts(ctx, r)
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

// findDrifts finds out why exported configs differ, and warns of configs beside them that no cell makes.
func (s delivery) findDrifts(ctx context.Context, r *Rendered) {
	ignored := sync.OnceValue(func() map[string]bool {
		all, _ := revision.IgnoredBelow(ctx, r.Dir) // at worst there is a warning too many
		return all
	})
	r.Drifts = slices.DeleteFunc(r.Changes.Drifts(), func(d output.Drift) bool {
		return d.State == output.InSync || d.State == output.NoCell && ignored()[d.Path]
	})
	for _, d := range r.Drifts {
		if d.State != output.NoCell {
			continue
		}
		name := filepath.Join(r.Dir, d.Path)
		absorb := []string{"tailor", "absorb", name}
		if s.OutputDir != "" {
			absorb = append(absorb, "-o", s.OutputDir)
		}
		s.Report.Add(diag.Warn(render.CodeNoCell, source.NewOutputPath(name).Whole(),
			"no cell makes the config `"+name+"`",
			"make it a variant with `"+shell.Join(absorb)+"`, or remove it"))
	}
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
