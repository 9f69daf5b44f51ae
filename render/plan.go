package render

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
)

// Plan has the selected cells, in the order of the images and their matrices.
type Plan struct {
	// Lean saves memory if the cells are rendered only once: a rendered cell drops its merged sections, such as
	// `params`, and merges them again on demand.
	Lean  bool
	Cells []*Cell
	// Partial is true if only some cells are selected. Other files in the output directory are then not stale.
	Partial bool
	// Observe, if set, is called for each path that is merged, see [directives.Merger]. Several goroutines call it.
	Observe func(directives.Place)
	// Inspect, if set, is called for each config that is rendered. Several goroutines call it.
	Inspect func(Rendering)

	w           *Workspace
	sharded     bool
	narrowed    bool      // Keep or Shard may have removed outputs
	index       cellIndex // built on demand by describeCells
	conversions []Rendering
	evaluated   map[*Image][]*Cell // the evaluated cells of each selected image, selected or not
	skipped     map[*Image]slugSet // the slugs that `skip` drops, if the plan is not partial
}

// Plan loads the fragments of the selected images and evaluates their cells. It reports the faults of selected cells
// only. docs/reference/cli.md describes selections.
func (w *Workspace) Plan(s Selection) *Plan {
	plan := &Plan{w: w, Partial: s.Partial || !s.IsEmpty(), evaluated: map[*Image][]*Cell{}, skipped: map[*Image]slugSet{}}
	w.report.Where = plan.describeCells
	p := w.newPicker(s)
	for _, img := range w.Images {
		if !p.mayPickFrom(img) {
			continue
		}
		before := w.report.Errors()
		w.loadLayers(img)
		if w.report.Errors() == before && !img.broken {
			plan.addImage(img, p)
		}
	}
	w.checkOverrides(p.report)
	plan.warnOfOverrides()
	if w.report.Errors() == 0 {
		w.reportUnknownSlugs(p)
	}
	if len(plan.Cells) == 0 && w.report.Errors()+p.report.Errors() == 0 {
		p.report.Add(w.emptySelection(s))
	}
	return plan
}

// addImage evaluates the cells of img, adds those that p selects to the plan, and reports their faults.
func (plan *Plan) addImage(img *Image, p *picker) {
	cells := img.expandCells()
	if !img.hasPerCellIncludes() { // else every cell's includes are inputs: read them while the workspace is open
		cells = p.candidates(img)
	}
	plan.evaluated[img] = plan.w.evaluateCells(img, cells)
	for _, c := range plan.evaluated[img] {
		switch {
		case p.pick(c):
			plan.Cells = append(plan.Cells, c)
			c.addTo(plan.w.report, c.diags...)
			c.diags = nil
		case !plan.Partial:
			plan.skipped[img] = plan.skipped[img].with(c)
		}
	}
}

// AllCells returns all cells of img, an image of the plan, selected or not. It evaluates the cells that planning
// skipped.
func (plan *Plan) AllCells(img *Image) []*Cell {
	known := plan.evaluated[img]
	if known == nil || len(known) == img.cellCount {
		return known
	}
	all := plan.w.Evaluate(img)
	for i, c := range all {
		if len(known) > 0 && slices.Equal(c.Values, known[0].Values) {
			all[i], known = known[0], known[1:]
		}
	}
	plan.evaluated[img] = all
	return all
}

// Skipped reports whether slug belongs to an existing cell that `skip` drops. If the cells of a skipped image are
// unknown because of an error, it reports true for every slug of that image.
func (plan *Plan) Skipped(slug string) bool {
	img := plan.w.ImageOf(slug)
	if img == nil {
		return false
	}
	if img.Skip && plan.skipped[img] == nil {
		plan.skipped[img] = slugSet{}.with(&Cell{Image: img}) // a prefix that matches all its slugs
		if cells, ok := plan.w.evaluateSilently(img); ok {
			plan.skipped[img] = slugSet{}.with(cells...)
		}
	}
	return plan.skipped[img].has(slug)
}

// slugSet is a set of slugs. For a cell whose outputs are unknown because of faults, it holds the common prefix of the
// cell's slugs, which ends in `_`.
type slugSet map[string]bool

// with adds the slugs of cells to s and returns s. It allocates the set if s is nil.
func (s slugSet) with(cells ...*Cell) slugSet {
	if s == nil {
		s = slugSet{}
	}
	for _, c := range cells {
		if len(c.Outputs) == 0 {
			s[c.stem()+"_"] = true
		}
		for _, o := range c.Outputs {
			s[o.Slug] = true
		}
	}
	return s
}

// has reports whether slug is in s, or starts with one of the prefixes in s.
func (s slugSet) has(slug string) bool {
	for i := range len(slug) {
		if slug[i] == '_' && s[slug[:i+1]] {
			return true
		}
	}
	return s[slug]
}

// mayHaveSlug reports whether an output of the cell has slug. If the outputs are unknown because of faults, it compares
// only the image name and the axis values.
func (c *Cell) mayHaveSlug(slug string) bool {
	if len(c.Outputs) == 0 {
		return strings.HasPrefix(slug, c.stem()+"_")
	}
	return slices.ContainsFunc(c.Outputs, func(o Output) bool { return o.Slug == slug })
}

// Restrict keeps only the cells of the named images. If that leaves a partial plan empty, it reports that s, the
// selection of the plan, matches no cell.
func (plan *Plan) Restrict(images []string, s Selection) {
	plan.Cells = slices.DeleteFunc(plan.Cells, func(c *Cell) bool { return !slices.Contains(images, c.Image.Name) })
	if len(plan.Cells) == 0 && plan.Partial && plan.w.report.Errors() == 0 {
		plan.w.report.Add(plan.w.emptySelection(s))
	}
}

// Keep keeps only the wanted slugs, and the cells that have one. The plan may become empty.
func (plan *Plan) Keep(wanted func(slug string) bool) {
	plan.narrowed = true
	plan.Cells = slices.DeleteFunc(plan.Cells, func(c *Cell) bool {
		c.Outputs = slices.DeleteFunc(c.Outputs, func(o Output) bool { return !wanted(o.Slug) })
		return len(c.Outputs) == 0
	})
}

// ShardOf splits a list of count items into n shards and returns the index range [from, to) of the k-th, for 1 <= k <=
// n. The sizes differ by at most one. If n exceeds count, the last shards are empty.
func ShardOf(count, k, n int) (from, to int) {
	size, larger := count/n, count%n
	return (k-1)*size + min(k-1, larger), k*size + min(k, larger)
}

// Shard keeps only the k-th of n shards of the outputs, see [ShardOf], and returns how many outputs the plan had. A
// shard has neighboring outputs, which share most of their work. A cell whose outputs are unknown because of a fault
// counts as one output.
func (plan *Plan) Shard(k, n int) int {
	plan.sharded = true
	plan.narrowed = true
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

// Images returns the selected images whose cells were evaluated, even if none of those cells is in the plan, as may
// happen in a shard.
func (plan *Plan) Images() []*Image {
	return slices.DeleteFunc(slices.Clone(plan.w.Images), func(img *Image) bool { return plan.evaluated[img] == nil })
}

// Sharded reports whether [Plan.Shard] was called.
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
