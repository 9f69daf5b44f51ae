package engine

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/internal/work"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/build"
	"tailor/render/internal/calls"
	"tailor/render/internal/load"
)

// CleanOptions are the options of [Clean]. Paths start at the current directory.
type CleanOptions struct {
	// Images and Logs are the directories that [BuildOptions] has named.
	Images, Logs string
	// Program is as in [BuildOptions]. If it starts with sudo or is a container engine, Clean uses that for files that
	// belong to root.
	Program render.Arg
	// Old keeps the last build of each cell that the workspace still has, and the images that it builds or reads.
	Old bool
	// DryRun deletes nothing, and only finds out what would be deleted.
	DryRun bool
}

// Deleted is an image, a log or a directory of scratch files. Its fields are its Path, and the Size of the space that
// it took, in bytes.
type Deleted = build.Deleted

// Clean deletes the images of the selected cells, with their records, logs and scratch files, and returns what it has
// deleted. [Options.Names] may also name images and cells that the workspace no longer has. Clean waits for running
// builds, and deletes only what a build has recorded. With [Options.Set], it deletes only the images that have those
// values in their names, and Old keeps those.
func Clean(ctx context.Context, o Options, c CleanOptions) ([]Deleted, Diagnostics) {
	r := newRun(ctx, o)
	deleted, err := r.clean(c)
	if errors.Is(err, errWaited) {
		r.cleanUp()
		return Clean(ctx, o, c)
	}
	_, problems := finish(r, deleted, err)
	return deleted, problems // also after an interrupt, because they are gone
}

// clean has the steps of [Clean].
func (r *run) clean(c CleanOptions) ([]Deleted, error) {
	if os.Getenv(inBuildVariable) != "" && !c.DryRun {
		r.usageError(r.Origin, "`tailor clean` would wait for the build that has started it", "run it after the build")
	}
	if err := r.open(); err != nil {
		return nil, err
	}
	w := r.workspace
	program, _ := r.chooseProgram(c.Program, render.Arg{})
	o := build.CleanOptions{
		Images: cmp.Or(c.Images, load.FromRoot(w, layout.DefaultImages)), Logs: c.Logs, Old: c.Old, DryRun: c.DryRun,
		Program: strings.TrimSpace(program.Value), Container: calls.DefaultContainer(w),
		Configs: load.OutputDir(w), HasSet: len(r.Set) > 0,
		OldName: r.oldImageName, Notify: r.Notify,
	}
	if !c.DryRun && r.lockForClean(o.Images) {
		return nil, cmp.Or(r.ctx.Err(), errWaited)
	}
	o.Targets, o.Faulty = build.TargetsOf(w)
	if !r.failed() && !r.Selection().IsEmpty() {
		o.IsSelected = r.selectRecorded(records.Dir(o.Images).Cells(), o.Targets)
	}
	if !r.failed() && o.HasSet {
		r.report.Add(unknownParams(w)...)
	}
	if err := r.stopIfFailed(); err != nil { // after an error, any cell could look removed
		return nil, err
	}
	return build.Clean(r.ctx, w, o, &r.report), r.ctx.Err()
}

// unknownParams returns the errors about the names of `--set`. With a misspelt one, Old would delete what the user
// wants to keep.
func unknownParams(w *render.Workspace) []diag.Diagnostic {
	var faults diag.Report
	w.Plan(render.Selection{Faults: &faults})
	return slices.DeleteFunc(faults.All(), func(d diag.Diagnostic) bool { return d.Code != render.CodeOverride })
}

// lockForClean keeps builds out of the directory images until the run ends, and reports whether it had to wait for one.
func (r *run) lockForClean(images string) (hasWaited bool) {
	r.atEnd(build.LockForClean(r.ctx, images, func() {
		hasWaited = true
		work.Begin(r.ctx, "waiting")
		r.Alert("waiting for the builds in `" + images + "`")
	}))
	return hasWaited
}

// oldImageName returns the name of the image that an earlier release has built for slug from digest, or "". An
// `imageName` may have had any value of a param, so it is only certain if the cell still has that digest.
func (r *run) oldImageName(slug, digest string) string {
	if img := r.workspace.ImageOf(slug); img == nil || img.ImageName() == nil {
		return slug + ic.Extension(slug[strings.LastIndexByte(slug, '_')+1:])
	}
	o := Options{Workspace: r.Workspace, Set: r.Set, Cells: []render.Arg{Word(slug)}}
	if list, _ := Commands(r.ctx, o, CommandOptions{}); list != nil {
		for _, call := range list.Calls {
			if call.Slug == slug && call.Digest == digest {
				return filepath.Base(call.Output)
			}
		}
	}
	return ""
}

// selectRecorded returns the test for the selection of the run. The name of an image selects its removed and skipped
// cells too. recorded are the cells that have been built, and current those of the workspace.
func (r *run) selectRecorded(recorded []records.Cell, current map[string]*build.Target) func(slug string) bool {
	s := r.Selection()
	isSelected := map[string]bool{}
	hasConditions := len(s.Select)+len(s.Slugs) > 0
	s.Names = slices.DeleteFunc(slices.Clone(s.Names), func(name render.Arg) (isRemoved bool) {
		for _, cell := range recorded {
			if !hasConditions && (cell.Slug == name.Value || matrix.Image(cell.Slug) == name.Value) {
				isSelected[cell.Slug] = true
				isRemoved = current[name.Value] == nil && r.workspace.Image(name.Value) == nil
			}
		}
		return isRemoved
	})
	if !s.IsEmpty() { // the plan also reports the unknown names
		for _, cell := range r.workspace.Plan(s).Cells {
			for _, output := range cell.Outputs {
				isSelected[output.Slug] = true
			}
		}
	}
	return func(slug string) bool { return isSelected[slug] }
}
