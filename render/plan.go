package render

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
)

// Plan has the selected cells, in the order of the images and their matrices.
type Plan struct {
	// Lean saves memory where the cells are rendered once: each then merges its params again when it is asked for them.
	Lean  bool
	Cells []*Cell
	// Partial is true if only some cells are selected. Other files in the output directory are then not stale.
	Partial bool
	// Observe, if set, is called for the paths that were merged, see [directives.Merger]. Several goroutines call it.
	Observe func(directives.Place)
	// Inspect, if set, is called for each config that is rendered. Several goroutines call it.
	Inspect func(Rendering)

	w           *Workspace
	sharded     bool
	cut         bool // by Keep or Shard
	index       cellIndex
	conversions []Rendering
	all         map[*Image][]*Cell // of the selected images, those cells that were evaluated
	skipped     map[*Image]slugSet // what `skip` drops, if the plan is not partial
}

// Plan loads the fragments of the selected images and evaluates their cells. It reports the faults of selected cells
// only. docs/reference/cli.md describes selections.
func (w *Workspace) Plan(s Selection) *Plan {
	plan := &Plan{w: w, Partial: s.Partial || !s.IsEmpty(), all: map[*Image][]*Cell{}, skipped: map[*Image]slugSet{}}
	w.report.Where = plan.where
	p := w.picker(s)
	for _, img := range w.Images {
		if !p.wants(img) {
			continue
		}
		before := w.report.Errors()
		w.loadLayers(img)
		if w.report.Errors() == before && !img.broken {
			plan.add(img, p)
		}
	}
	w.checkOverrides(p.report)
	if w.report.Errors() == 0 {
		w.unknownSlugs(p)
	}
	if len(plan.Cells) == 0 && w.report.Errors()+p.report.Errors() == 0 {
		p.report.Add(w.emptySelection(s))
	}
	return plan
}

// add evaluates the cells of an image and keeps the selected ones.
func (plan *Plan) add(img *Image, p *picker) {
	cells := img.expand()
	if !img.readsForCells() { // else all files count as inputs, and must be read while the workspace is open
		cells = p.candidates(img)
	}
	plan.all[img] = plan.w.evaluate(img, cells)
	for _, c := range plan.all[img] {
		switch {
		case p.pick(c):
			plan.Cells = append(plan.Cells, c)
			plan.w.report.AddIn(c.name(), c.found...)
			c.found = nil
		case !plan.Partial:
			plan.skipped[img] = plan.skipped[img].with(c)
		}
	}
}

// AllCells returns the cells of an image of the plan, selected or not. It evaluates those that the selection ruled out.
func (plan *Plan) AllCells(img *Image) []*Cell {
	known := plan.all[img]
	if known == nil || len(known) == img.count {
		return known
	}
	all := plan.w.Evaluate(img)
	for i, c := range all {
		if len(known) > 0 && slices.Equal(c.Values, known[0].Values) {
			all[i], known = known[0], known[1:]
		}
	}
	plan.all[img] = all
	return all
}

// Skipped reports whether a slug belongs to an existing cell that `skip` drops. If the cells of a skipped image are not
// known because of an error, all its slugs count.
func (plan *Plan) Skipped(slug string) bool {
	img := plan.w.ImageOf(slug)
	if img == nil {
		return false
	}
	if img.Skip && plan.skipped[img] == nil {
		plan.skipped[img] = slugSet{}.with(&Cell{Image: img}) // it may have any slug of the image
		if cells, ok := plan.w.evaluateSilently(img); ok {
			plan.skipped[img] = slugSet{}.with(cells...)
		}
	}
	return plan.skipped[img].has(slug)
}

// slugSet has slugs, and the starts of the slugs of cells with faults, up to a `_`.
type slugSet map[string]bool

func (s slugSet) with(cells ...*Cell) slugSet {
	if s == nil {
		s = slugSet{}
	}
	for _, c := range cells {
		if len(c.Outputs) == 0 {
			s[c.name()+"_"] = true
		}
		for _, o := range c.Outputs {
			s[o.Slug] = true
		}
	}
	return s
}

func (s slugSet) has(slug string) bool {
	for i := range len(slug) {
		if slug[i] == '_' && s[slug[:i+1]] {
			return true
		}
	}
	return s[slug]
}

// has reports whether the cell has a slug, or may have it: the formats of a cell with faults are not known.
func (c *Cell) has(slug string) bool {
	if len(c.Outputs) == 0 {
		return strings.HasPrefix(slug, c.name()+"_")
	}
	return slices.ContainsFunc(c.Outputs, func(o Output) bool { return o.Slug == slug })
}

// Restrict keeps only the cells of some images. s is the selection of the plan. If it has only cells of other images,
// that is an empty selection.
func (plan *Plan) Restrict(images []string, s Selection) {
	plan.Cells = slices.DeleteFunc(plan.Cells, func(c *Cell) bool { return !slices.Contains(images, c.Image.Name) })
	if len(plan.Cells) == 0 && plan.Partial && plan.w.report.Errors() == 0 {
		plan.w.report.Add(plan.w.emptySelection(s))
	}
}

// Keep keeps only the wanted slugs, and the cells that have one. The plan may become empty.
func (plan *Plan) Keep(wanted func(slug string) bool) {
	plan.cut = true
	plan.Cells = slices.DeleteFunc(plan.Cells, func(c *Cell) bool {
		c.Outputs = slices.DeleteFunc(c.Outputs, func(o Output) bool { return !wanted(o.Slug) })
		return len(c.Outputs) == 0
	})
}

// ShardOf returns where the k-th of n parts of a list starts and ends, for 1 <= k <= n. The sizes differ by at most
// one. With more parts than things, the last parts are empty.
func ShardOf(things, k, n int) (from, to int) {
	size, larger := things/n, things%n
	return (k-1)*size + min(k-1, larger), k*size + min(k, larger)
}

// Shard keeps only the k-th of n parts of the outputs, see [ShardOf], and returns how many outputs the plan had. A part
// has neighboring outputs, which share most of their work. A cell whose outputs are not known because of a fault counts
// as one.
func (plan *Plan) Shard(k, n int) int {
	plan.sharded, plan.cut = true, true
	total := 0
	for _, c := range plan.Cells {
		total += max(len(c.Outputs), 1)
	}
	start, end := ShardOf(total, k, n)
	at := 0
	plan.Cells = slices.DeleteFunc(plan.Cells, func(c *Cell) bool {
		size := max(len(c.Outputs), 1)
		from, to := max(start-at, 0), min(end-at, size)
		at += size
		if from < to && len(c.Outputs) > 0 {
			c.Outputs = c.Outputs[from:to]
		}
		return from >= to
	})
	return total
}

// Images returns the images with cells in the plan, or in another shard of it.
func (plan *Plan) Images() []*Image {
	return slices.DeleteFunc(slices.Clone(plan.w.Images), func(img *Image) bool { return plan.all[img] == nil })
}

// Sharded reports whether the plan is a shard.
func (plan *Plan) Sharded() bool { return plan.sharded }

// withoutReporting runs f and drops its diagnostics. It returns false if there was an error.
func (w *Workspace) withoutReporting(f func()) bool {
	report := w.report
	w.report = &diag.Report{}
	f()
	ok := w.report.Errors() == 0
	w.report = report
	return ok
}
