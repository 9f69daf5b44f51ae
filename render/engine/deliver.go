package engine

import (
	"bufio"
	"cmp"
	"context"
	"io"
	"path/filepath"
	"strconv"
	"time"

	"tailor/internal/relpath"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/task"
	"tailor/render/lint"
	"tailor/render/output"
)

// delivery is a run that brings configs into an output directory.
type delivery struct {
	*run
	RenderOptions

	command string // that the directory belongs to
}

// newDelivery checks the options.
func (s *run) newDelivery(command string, r RenderOptions) delivery {
	d := delivery{s, r, command}
	if r.Assets != "" && r.Assets != "copy" && r.Assets != "none" {
		s.Misuse(s.Origin, "`Assets` cannot be `"+r.Assets+"`", "write `copy` or `none`")
	}
	if r.Mode > Piped {
		s.Misuse(s.Origin, "`Mode` cannot be "+strconv.Itoa(int(r.Mode)), "take one of its constants")
	}
	d.checkDepfile()
	return d
}

// collectAndLint is collect with the lints.
func (s *run) collectAndLint(
	ctx context.Context, w *render.Workspace, plan *render.Plan, o bundle.Options,
) (*bundle.Bundle, error) {
	linter := lint.New(w, plan)
	b, err := task.Collect(w, plan, o)
	if b == nil {
		return nil, err
	}
	work.Begin(ctx, "looking for mistakes")
	linter.Check(&s.Report)
	if ctx.Err() != nil || !s.OK() {
		b.Close()
		return nil, ctx.Err()
	}
	return b, nil
}

// deliver renders a plan and writes it into a directory, or finds out what that would do.
func (s delivery) deliver(
	ctx context.Context, w *render.Workspace, plan *render.Plan, o bundle.Options,
) (*Rendered, error) {
	o.Trees, o.Brief = !s.Brief, s.Brief
	o.Packed = s.Brief && s.command == "render" && s.Mode != InMemory && s.Mode != Piped
	plan.Lean = o.Packed
	b, err := s.collectAndLint(ctx, w, plan, o)
	if b == nil {
		return nil, err
	}
	defer b.Close()
	return s.deliverBundle(ctx, w, plan, b, o)
}

// deliverBundle is the second half of deliver: b is the rendered plan, and o are its options.
func (s delivery) deliverBundle(
	ctx context.Context, w *render.Workspace, plan *render.Plan, b *bundle.Bundle, o bundle.Options,
) (r *Rendered, err error) {
	r = &Rendered{Dir: o.OutputDir, Configs: b.Configs, inputs: inputsOf(w, b, filepath.Clean), overlaps: b.Overlaps}
	want := output.Want{
		Bundle: b, Dir: o.OutputDir, Command: s.command,
		Full: !plan.Partial, Spared: plan.Skipped, Hidden: task.HiddenIn(ctx, w), Force: s.Force, Sync: s.Sync,
	}
	work.Begin(ctx, "comparing")
	if s.command == "export" {
		err = s.export(ctx, s.newReview(ctx, w, o, want), want, r)
	} else if err = s.bring(ctx, want, r); err == nil {
		s.noteEdits(ctx, w, len(b.Configs), func(i int) *bundle.Config { return &b.Configs[i] })
	}
	if err == nil && !r.Differs && s.Mode != DryRun && s.Mode != InMemory && s.OK() {
		err = s.depend(r, inputsOf(w, b, relpath.FromHere))
	}
	return r, err
}

// bring writes a directory or compares it, as the mode says, and fills in the result.
func (s delivery) bring(ctx context.Context, want output.Want, r *Rendered) (err error) {
	switch s.Mode {
	case Write:
		r.Changes, err = s.write(ctx, want)
	case Check, DryRun:
		r.Changes, err = s.look(ctx, want), ctx.Err()
	case InMemory, Piped:
	}
	if err == nil && s.Mode == Check && r.Changes != nil {
		r.Differs, err = r.Changes.Diffs(bufio.NewWriter(cmp.Or(s.Diffs, io.Discard)))
	}
	return err
}

// write writes the bundle, and returns nil if it cannot. It locks the directory only if something changes, and compares
// again if another run has written in the meantime.
func (s *run) write(ctx context.Context, want output.Want) (*output.Changes, error) {
	changes, faults, _ := output.CompareContext(ctx, want)
	faults = append(faults, changes.Objections()...)
	if ctx.Err() != nil || len(faults) > 0 && changes.Current() && !s.OK(faults...) {
		return nil, ctx.Err()
	}
	if len(faults) == 0 && changes.Idle() {
		return changes, nil
	}
	release, err := output.Lock(ctx, want.Dir, func() {
		work.Begin(ctx, "waiting")
		s.Notify("waiting for another tailor that writes to `" + shownPath(want.Dir) + "`")
	})
	if err != nil {
		return nil, err
	}
	defer release()
	if !changes.Unchanged() {
		changes, faults, _ = output.CompareContext(ctx, want)
		faults = append(faults, changes.Objections()...)
	}
	if ctx.Err() != nil || !s.OK(faults...) {
		return nil, ctx.Err()
	}
	if err := changes.Apply(ctx, work.Begin(ctx, "writing")); err != nil {
		return nil, err
	}
	return changes, nil
}

// look compares the directory with the bundle, and returns nil if it cannot. It does not lock the directory. If another
// run writes to it, it looks again.
func (s delivery) look(ctx context.Context, want output.Want) *output.Changes {
	changes, faults, _ := output.CompareContext(ctx, want)
	for again := 0; !changes.Current() && again < 5 && ctx.Err() == nil; again++ {
		time.Sleep(100 * time.Millisecond)
		changes, faults, _ = output.CompareContext(ctx, want)
	}
	if s.Mode == DryRun {
		faults = append(faults, changes.Objections()...)
	}
	if ctx.Err() != nil || !s.OK(faults...) {
		return nil
	}
	return changes
}
