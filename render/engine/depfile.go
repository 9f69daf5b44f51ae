package engine

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/output"
)

// checkDepfile reports wrong values of --depfile and --stamp.
func (r *run) checkDepfile() {
	depfile, stamp := r.renderOptions.Depfile, r.renderOptions.Stamp
	if depfile.Value != "" && stamp.Value == "" {
		r.usageError(depfile.Span, "`--depfile` needs `--stamp`", "add `--stamp FILE`, the target of the dependency file")
	} else if stamp.Value != "" {
		if d := output.CheckDepfile(depfile.Value, stamp.Value); d != nil {
			r.report.Add(*d)
		}
	}
}

// writeDepfile writes the files of --depfile and --stamp, unless the command failed or was only a trial.
func (r *run) writeDepfile() error {
	o := r.renderOptions
	depfile, stamp := o.Depfile.Value, o.Stamp.Value
	if stamp == "" || o.Mode == DryRun || o.Mode == InMemory || r.rendered.Differs || r.failed() {
		return nil
	}
	written := []string{
		relpath.FromCwd(r.destination.Dir), relpath.FromCwd(filepath.Dir(stamp)), relpath.FromCwd(filepath.Dir(depfile)),
	}
	prerequisites := r.prerequisites(written)
	if depfile != "" {
		linked, err := output.Depfile(depfile, stamp, prerequisites)
		for _, name := range linked {
			r.report.Add(diag.Warn(render.CodeUnspelt, source.NewOutputPath(depfile).Whole(),
				"make and ninja cannot parse the file name `"+name+"`, so the depfile lists a link to it instead",
				"keep the link next to the stamp file; to silence this, add `warnings: { T0813: off }` to tailor.yaml"))
		}
		if err != nil {
			return err
		}
	}
	return output.Touch(stamp, r.stampTime(prerequisites, written))
}

// prerequisites returns all files that were read and all directories that were searched, sorted. It leaves out those
// that each run changes: the output directory, which is written[0], and the others in written unless they have an
// image.
func (r *run) prerequisites(written []string) []string {
	in := inputsOf(r.workspace, r.bundle, relpath.FromCwd)
	dirs := slices.DeleteFunc(in.emptyDirs, func(dir string) bool { return slices.Contains(written, dir) })
	dirs = slices.DeleteFunc(slices.Concat(dirs, in.sourceDirs, in.assetDirs), func(dir string) bool {
		return !r.bundle.Overlaps && relpath.IsWithin(dir, written[0])
	})
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(in.files, dirs))))
}

// stampTime returns the time for the stamp, or the zero time for now. A prerequisite that changed during the run may
// have been read before the change, so the stamp must then be older. written are the directories that the run changed.
func (r *run) stampTime(prerequisites, written []string) time.Time {
	for _, name := range prerequisites {
		isOwn := r.bundle.Overlaps || slices.ContainsFunc(written, func(dir string) bool {
			return relpath.IsWithin(dir, name)
		})
		if info, err := os.Stat(name); err == nil && info.ModTime().After(r.start) && (!isOwn || !info.IsDir()) {
			return r.start
		}
	}
	return time.Time{}
}
