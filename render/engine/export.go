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
	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/exported"
	"tailor/render/internal/load"
	"tailor/render/output"
)

// Export is like [Render], for configs that are committed. It writes only the configs, by default each next to its
// image.yaml.
func Export(ctx context.Context, o Options, options RenderOptions) (*Rendered, Diagnostics) {
	r := newRun(ctx, o)
	r.refuseSet()
	r.setRenderOptions(options)
	err := runSteps(
		r.open,
		r.planCells,
		r.useExportDir, // the destination: committed configs; compare then looks for manual edits
		r.merge,
		r.check,
		r.findFiles,
		r.compare,
		r.write,

		r.reportDrifts,
		r.recordExport,
		r.writeDepfile,
	)
	return finish(r, r.rendered, err)
}

// useExportDir makes the directory of the export the destination, and drops the images that are not exported.
func (r *run) useExportDir() error {
	r.keepExported(r.plan)
	r.report.Add(load.IgnoredIncludes(r.ctx, r.plan, "the exported configs")...)
	o := exportOptions(r.workspace, r.renderOptions.OutputDir)
	o.Trees = !r.renderOptions.Brief
	o.Brief = r.renderOptions.Brief
	r.setOutputDir(layout.Export, o)
	if r.renderOptions.Mode == Check {
		r.startReview(r.workspace, o, exported.ForCheck)
	} else {
		r.startReview(r.workspace, o, exported.ForExport)
	}
	return nil
}

// exportOptions returns where the configs of an export go. dir is "" for the directory that the workspace names.
func exportOptions(w *render.Workspace, dir string) bundle.Options {
	beside := dir+w.Settings.ExportDir == ""
	dir = cmp.Or(dir, load.FromRoot(w, w.Settings.ExportDir))
	return bundle.Options{OutputDir: dir, Flat: !beside, Beside: beside, Brief: true}
}

// keepExported removes the images that `export.images` does not list from a plan.
func (r *run) keepExported(plan *render.Plan) {
	w := plan.Workspace()
	if w.Settings.ExportImages == nil {
		return
	}
	names := source.Values(w.Settings.ExportImages)
	for _, arg := range r.Names {
		if img := w.ImageOf(arg.Value); img != nil && !slices.Contains(names, img.Name) {
			r.usageError(arg.Span, "`"+img.Name+"` is not exported",
				"add it to `export.images` in tailor.yaml, which has "+diag.List(names))
		}
	}
	isExported := func(c *render.Cell) bool { return slices.Contains(names, c.Image.Name) }
	if plan.Partial && len(plan.Cells) > 0 && !slices.ContainsFunc(plan.Cells, isExported) && r.report.Errors() == 0 {
		r.report.Add(diag.New(render.CodeEmptySelection, r.Origin.File.Whole(), "none of the selected cells is exported",
			"add `"+plan.Cells[0].Image.Name+"` to `export.images` in tailor.yaml, which has "+diag.List(names)))
	}
	plan.Restrict(names, r.Selection())
}

// startReview sets r.review, which judges the exported configs of r.destination whenever they are compared.
func (r *run) startReview(w *render.Workspace, o bundle.Options, purpose exported.Purpose) {
	r.review = exported.New(r.ctx, w, o, purpose)
	r.atEnd(r.review.Close)
	r.review.Skipped = r.destination.Spared
	if r.Workspace.Value != "" {
		r.review.Flags = []string{"--manifest", r.Workspace.Value}
	}
}

// reportDrifts completes `export --check` with the reason why each config differs. A config that no cell makes is a
// difference if it was left over from an export, and a warning otherwise.
func (r *run) reportDrifts() error {
	if r.renderOptions.Mode != Check {
		return nil
	}
	result := r.rendered
	review := r.review
	ignored := sync.OnceValue(func() map[string]bool {
		all, _ := revision.IgnoredBelow(r.ctx, result.Dir) // at worst there is a warning too many
		return all
	})
	result.Drifts = slices.DeleteFunc(result.Changes.Drifts(), func(d output.Drift) bool {
		return d.State == output.InSync || review.IsSkipped(d) || d.State == output.NoCell && ignored()[d.Path]
	})
	diffs := bufio.NewWriter(cmp.Or(r.renderOptions.Diffs, io.Discard))
	for _, left := range review.Leftovers() {
		i := slices.IndexFunc(result.Drifts, func(d output.Drift) bool { return d.Path == left.Path })
		if i < 0 { // the manifest or the history knows it, so it is printed already
			result.Drifts = append(result.Drifts, left)
			continue
		}
		result.Drifts[i] = left
		result.Differs = true
		fmt.Fprintf(diffs, "%-9s  %s\n", output.Stale, diag.Clean(filepath.Join(result.Dir, left.Path)))
	}
	for _, d := range result.Drifts {
		if d.State == output.NoCell && d.Question == "" {
			r.report.Add(review.NoCellWarning(d.Path))
		}
	}
	if err := diffs.Flush(); err != nil {
		return err
	}
	for _, file := range review.FilesWithMergeConflict() {
		r.Notify("note: " + file + " has an unresolved merge conflict")
	}
	return nil
}

// recordExport prints which values change in hand-written configs. After a write it also updates the record, from which
// the next command tells who changed what.
func (r *run) recordExport() error {
	wrote := r.renderOptions.Mode == Write
	for _, remark := range r.review.Remarks(!wrote) {
		r.Notify(remark)
	}
	if wrote {
		r.review.UpdateRecord(r.destination, r.changes, nil)
	}
	return nil
}
