// Package build runs the calls of package commands for `tailor build`. The script of that package decides whether an
// image is current, builds it and keeps its record, as it does for make and ninja. This package only chooses what runs
// when, and keeps the logs.
//
// docs/reference/build.md describes the command.
package build

import (
	"context"
	"io"
	"runtime"
	"slices"
	"time"

	"tailor/internal/diag"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/commands"
)

// State says what happened to an image.
type State string

// The states. [tailor/render/engine] describes them.
const (
	Current    State = "current"
	Outdated   State = "outdated"
	Building   State = "building"
	Built      State = "built"
	Failed     State = "failed"
	NotStarted State = "not started"
)

// Result describes one image.
type Result struct {
	Slug string
	// Output is the path of the image from the current directory.
	Output string
	State  State
	// Size is that of the image in bytes, if it is current or was built.
	Size int64
	// Duration is how long its build took.
	Duration time.Duration
}

// Options say how to build. [tailor/render/engine.BuildOptions] describes most of the fields.
type Options struct {
	Jobs          int
	Force, DryRun bool
	Images, Logs  string
	Log           io.Writer
	Changed       func(Result)
	// Program is the one of the calls, with its place on the command line, if it has one.
	Program render.Arg
	// ContainerHelp is the line that makes tailor use a container.
	ContainerHelp string
}

// builder is the state of [Run].
type builder struct {
	Options

	list    *commands.List
	report  *diag.Report
	results []Result       // by call
	index   map[string]int // of the calls, by slug
}

// Run builds the images that are not current, and returns a result for each call. It reports each failure. After one,
// or when the context ends, it starts no further build and waits for those that are running.
func Run(ctx context.Context, list *commands.List, o Options, report *diag.Report) []Result {
	b := &builder{Options: o, list: list, report: report, index: map[string]int{}}
	for i, c := range list.Calls {
		b.results, b.index[c.Slug] = append(b.results, Result{Slug: c.Slug, Output: c.Output, State: Outdated}), i
	}
	if !o.Force {
		b.findCurrent(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	for _, r := range b.results {
		if r.State == Current || o.DryRun {
			o.Changed(r)
		}
	}
	if o.DryRun || b.count(Outdated) == 0 {
		return b.results
	}
	if !b.findProgram(ctx) || !b.makeDirectories() {
		return nil
	}
	b.buildOutdated(ctx)
	for i, r := range b.results {
		if r.State == Outdated {
			b.results[i].State = NotStarted
		}
	}
	return b.results
}

// findCurrent marks the images that are up to date, and whose parents are too.
func (b *builder) findCurrent(ctx context.Context) {
	calls := b.list.Calls
	isCurrent := make([]bool, len(calls))
	_ = work.Each(ctx, "checking images", len(calls), runtime.GOMAXPROCS(0), func(_, i int) { // Run asks the context
		isCurrent[i] = b.check(ctx, calls[i])
	})
	for i, c := range calls { // parents come first
		if size, ok := sizeOf(c.Output); ok && isCurrent[i] && b.parentsAreCurrent(c) {
			b.results[i].State, b.results[i].Size = Current, size
		}
	}
}

// parentsAreCurrent reports whether the images that a call is made from are up to date.
func (b *builder) parentsAreCurrent(c commands.Call) bool {
	return !slices.ContainsFunc(c.Parents, func(slug string) bool {
		i, ok := b.index[slug]
		return ok && b.results[i].State != Current && b.results[i].State != Built
	})
}

func (b *builder) count(state State) (n int) {
	for _, r := range b.results {
		if r.State == state {
			n++
		}
	}
	return n
}
