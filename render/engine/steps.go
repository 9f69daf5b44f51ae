package engine

import (
	"bufio"
	"cmp"
	"io"
	"path/filepath"

	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/load"
	"tailor/render/lint"
)

// This file has the steps that render, export and build share, in their order. [Render] lists them.
// outputdir.go has the details of compare and write.
//
// A step reports problems to r.report. The first steps go on after an error in the workspace, so that one run finds as
// many errors as it can. For the same reason merge stops only for real errors, not for the warnings of a strict run.
// From findFiles on, both stop the command.

// open finds the workspace, reads tailor.yaml and the image definitions, and lists the fragments.
func (r *run) open() error {
	if r.failed() { // the options are wrong
		return errReported
	}
	place, err := load.FindAround(r.Workspace, &r.printer)
	if err != nil {
		return err
	}
	work.Begin(r.ctx, "reading")
	r.workspace, err = render.OpenContext(r.ctx, place, render.OpenOptions{For: r.Selection(), Set: r.Set}, &r.report)
	if err != nil {
		return err
	}
	r.atEnd(r.workspace.Close)
	r.report.Add(load.Unfinished(place, r.printer)...)
	r.report.Add(load.SkippedRules(r.ctx, r.Workspace, place)...)
	return nil
}

// planCells reads the fragments and selects the cells. It merges all sections but `config`, because they decide the
// architecture, the outputs and the name of each cell.
func (r *run) planCells() error {
	r.plan = r.workspace.Plan(r.Selection())
	if err := r.ctx.Err(); err != nil {
		return err
	}
	if r.ChangedSince.Value != "" {
		err := r.openOtherSides().KeepChanged(r.ctx, r.plan, r.ChangedSince)
		if err != nil || r.failed() {
			return cmp.Or(err, errReported)
		}
	}
	if r.arches != nil {
		r.keepNamedArches()
	} else {
		r.keepArch()
	}
	r.keepShard()
	return nil
}

// merge merges the `config` of each cell, on all processors.
//
// Three other jobs are fused into it, so that the tree of a config can be dropped as soon as it is merged: the plan
// runs the rules of `checks:`, the linter records what each directive did, and the collector prints the config and
// notes the paths in it. check and findFiles complete the last two.
func (r *run) merge() (err error) {
	r.linter = lint.New(r.workspace, r.plan)
	r.plan.CheckFiles(r.bundleOptions.Flat) // no two configs may have one path
	if r.report.Errors() > 0 {
		r.plan.Stream(func(int, int, render.Rendering) {}) // finds more errors
		return errReported
	}
	if r.collector, err = bundle.NewCollector(r.plan, r.bundleOptions); err != nil {
		return err
	}
	r.atEnd(r.collector.Bundle.Close)
	r.plan.Stream(r.collector.Add) // the merge itself
	if r.report.Errors() > 0 {
		return errReported
	}
	return r.ctx.Err()
}

// check reports the findings of the lints; it has nothing to do with `--check`. Findings that are errors stop the
// command after findFiles has added its own.
func (r *run) check() error {
	work.Begin(r.ctx, "looking for mistakes")
	r.linter.Check(&r.report)
	return r.ctx.Err()
}

// findFiles finds the files that the configs name and the parents of each image, and computes the digests.
func (r *run) findFiles() error {
	r.collector.FindFiles(&r.report)
	r.bundle = r.collector.Bundle
	r.collector = nil // frees its caches
	return r.stopIfFailed()
}

// compare finds out which files of the output directory must be written or removed. It changes nothing and takes no
// lock. For `--check` it also prints the differences.
func (r *run) compare() (err error) {
	o := r.renderOptions
	r.destination.Bundle = r.bundle
	r.destination.Force = o.Force
	r.destination.Sync = o.Sync
	r.rendered = &Rendered{
		Dir: r.destination.Dir, Configs: r.bundle.Configs,
		inputs: inputsOf(r.workspace, r.bundle, filepath.Clean), overlaps: r.bundle.Overlaps,
	}
	work.Begin(r.ctx, "comparing")
	switch o.Mode {
	case Write:
		return r.compareForWriting()
	case Check, DryRun:
		if err := r.compareReadOnly(); err != nil {
			return err
		}
		r.rendered.Changes = r.changes
		if o.Mode == Check {
			r.rendered.Differs, err = r.changes.Diffs(bufio.NewWriter(cmp.Or(o.Diffs, io.Discard)))
		}
	case InMemory, Piped:
	}
	return err
}

// write applies the changes that compare has found, if the mode is Write.
func (r *run) write() error {
	if r.renderOptions.Mode != Write {
		return nil
	}
	if err := r.applyChanges(); err != nil {
		return err
	}
	r.rendered.Changes = r.changes
	return nil
}
