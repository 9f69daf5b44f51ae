package render

import (
	"runtime"
	"slices"
	"sync/atomic"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// maxErrors is the number of errors after which no more cells are rendered. An error counts once in each of its cells.
const maxErrors = 100_000

// Stream renders the configs of the plan and calls visit for each, with its index at. Several workers, numbered from 0,
// call visit concurrently. Faults go to the report of the workspace in the order of the plan; after an error, do not
// use the visited configs. Images with `operation: convert` have no configs, see [Plan.Conversions].
func (plan *Plan) Stream(visit func(worker, at int, r Rendering)) {
	plan.w.loadSchemas(plan.Images(), plan.w.report)
	plan.warnOfOriginalOrder()
	s := &stream{
		Plan: plan, visit: visit, offsets: plan.configOffsets(), renderers: make([]renderer, runtime.GOMAXPROCS(0)),
		rendered: make([]bool, len(plan.Cells)), converted: make([][]Rendering, len(plan.Cells)),
	}
	var errors atomic.Int64
	plan.w.parallelEach("rendering", len(plan.Cells), func(worker, i int) {
		if errors.Load() > maxErrors {
			return
		}
		s.renderCell(worker, i)
		if len(plan.Cells[i].diags) > 0 {
			errors.Add(countErrors(plan.Cells[i].diags))
		}
	})
	s.reportFaults()
	plan.conversions = slices.Concat(s.converted...)
}

// stream is the state of [Plan.Stream].
type stream struct {
	*Plan

	visit     func(worker, at int, r Rendering)
	renderers []renderer // by worker
	// Indexed like Cells:
	offsets   []int // the index of its first config
	rendered  []bool
	converted [][]Rendering
}

// renderCell renders s.Cells[i] with the renderer of worker, and calls Inspect and visit for each of its configs.
func (s *stream) renderCell(worker, i int) {
	c := s.Cells[i]
	m := &s.renderers[worker]
	if m.image != c.Image {
		*m = *c.Image.newRenderer()
		m.Observe = s.Observe
	}
	renderings := c.render(m)
	s.rendered[i] = true
	if c.Image.Converts() {
		s.converted[i] = renderings
		return
	}
	for j, r := range renderings {
		if s.Inspect != nil {
			s.Inspect(r)
		}
		s.visit(worker, s.offsets[i]+j, r)
	}
	if s.Lean && c.setup != nil {
		c.setup = nil
		c.setupDropped = true
	}
}

// reportFaults reports the faults of the cells in plan order, until there are more than maxErrors errors. It renders
// any of those cells that the workers skipped, so that every run stops at the same cell.
func (s *stream) reportFaults() {
	var errors int64
	for i, c := range s.Cells {
		if errors <= maxErrors {
			if !s.rendered[i] && s.w.Context().Err() == nil {
				s.renderCell(0, i)
			}
			c.addTo(s.w.report, c.diags...)
			if errors += countErrors(c.diags); errors > maxErrors && i+1 < len(s.Cells) {
				s.w.report.Add(diag.New(CodeTooManyErrors, source.Span{},
					"stopped after 100,000 errors, with "+diag.Count(len(s.Cells)-i-1, "cell")+" left",
					"fix the errors that are shown, and run tailor again"))
			}
		}
		c.diags = nil
	}
}

func countErrors(found []diag.Diagnostic) (n int64) {
	for i := range found {
		if found[i].Severity == diag.Error {
			n++
		}
	}
	return n
}
