package bundle

import (
	"cmp"
	"runtime"
	"slices"

	"tailor/internal/diag"
	"tailor/render"
)

// Collect renders a plan, finds the assets of its configs, and makes their digests: it runs the steps of a [Collector].
// report gets the problems with files; nil stands for that of the workspace. After an error in either, do not write the
// bundle. The returned error says that the root of the bundle cannot be read, or that the context of the workspace has
// ended. Close the bundle after use.
func Collect(w *render.Workspace, plan *render.Plan, report *diag.Report, o Options) (*Bundle, error) {
	report = cmp.Or(report, w.Report())
	c, err := NewCollector(plan, o)
	if err != nil {
		return nil, err
	}
	plan.Stream(c.Add)
	if report.Errors() == 0 && w.Context().Err() == nil {
		c.FindFiles(report)
	}
	if err := w.Context().Err(); err != nil {
		c.Bundle.Close()
		return nil, err
	}
	return c.Bundle, nil
}

// Collector builds a bundle in steps, for a caller that does something between the merge and the search for files:
//
//	c, err := bundle.NewCollector(plan, options)
//	defer c.Bundle.Close()
//	plan.Stream(c.Add)
//	c.FindFiles(report)
type Collector struct {
	// Bundle is complete after FindFiles.
	Bundle *Bundle

	plan    *render.Plan
	finder  *finder
	buffers []workerBuffers // one for each worker
}

// NewCollector opens the root of the bundle of a plan. The error, a *diag.Diagnostic, says that it cannot be read.
func NewCollector(plan *render.Plan, o Options) (*Collector, error) {
	b, prefix, err := openBundle(plan.Workspace())
	if err != nil {
		return nil, err
	}
	f := newFinder(plan.Workspace(), b, prefix, o, plan)
	b.Configs = make([]Config, plan.Count())
	return &Collector{Bundle: b, plan: plan, finder: f, buffers: make([]workerBuffers, runtime.GOMAXPROCS(0))}, nil
}

// Add is the argument for [render.Plan.Stream]. It prints a merged config and notes the paths in it, so that its tree
// need not be kept.
func (c *Collector) Add(worker, index int, r render.Rendering) {
	c.Bundle.Configs[index] = c.finder.newConfig(r, &c.buffers[worker])
}

// FindFiles finds and hashes the files that the configs name, links each config to its parents, and computes the
// digests. report gets the problems with files.
func (c *Collector) FindFiles(report *diag.Report) {
	b := c.Bundle
	f := c.finder
	b.Configs = slices.DeleteFunc(b.Configs, func(c Config) bool { return c.Cell == nil }) // they have errors
	if f.o.Conversions || f.o.WithParents {
		for _, r := range c.plan.Conversions() {
			b.Configs = append(b.Configs, *f.extraConfig(r))
		}
	}
	f.findInputs()
	f.findParents(c.plan).finish()
	report.Merge(f.report)
}
