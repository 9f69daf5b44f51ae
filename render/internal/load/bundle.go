package load

import (
	"slices"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
)

// Bundle merges the configs of plan and collects their files, without running the lints. If the workspace has errors,
// they are in its report and the bundle is nil. The caller closes the bundle.
func Bundle(plan *render.Plan, o bundle.Options) (*bundle.Bundle, error) {
	w := plan.Workspace()
	plan.CheckFiles(o.Flat)
	if w.Report().Errors() > 0 {
		plan.Stream(func(int, int, render.Rendering) {}) // finds more errors
		return nil, nil
	}
	b, err := bundle.Collect(w, plan, nil, o)
	if err == nil && w.Report().Errors() > 0 {
		b.Close()
		return nil, nil
	}
	return b, err
}

// Cells is like [Bundle], but returns what a comparison needs: each cell with its digest, in the order of the plan.
func Cells(plan *render.Plan, o bundle.Options) ([]diff.Cell, error) {
	o.Brief = true
	b, err := Bundle(plan, o)
	if b == nil {
		return nil, err
	}
	defer b.Close()
	bySlug := map[string]bundle.Config{}
	for _, config := range b.Configs {
		bySlug[config.Output.Slug] = config
	}
	var cells []diff.Cell
	for _, c := range plan.Cells {
		for _, o := range c.Outputs {
			cells = append(cells, diff.Cell{Config: bySlug[o.Slug], Slot: plan.Workspace().Slot(c.BaseImage)})
		}
	}
	return cells, nil
}

// Parents returns the parents of the cells of a plan, by slug. A config names its parents by their files, so this
// merges the configs. It leaves out cells with errors and reports nothing: the merge order of a broken cell is still
// useful.
func Parents(plan *render.Plan) map[string][]bundle.Parent {
	w := plan.Workspace()
	saved := *w.Report()
	*w.Report() = diag.Report{}
	defer func() { *w.Report() = saved }()

	o := bundle.Options{NoAssets: true, CheckOnly: true, Conversions: true, Brief: true}
	b, err := bundle.Collect(w, plan, &diag.Report{}, o)
	if err != nil {
		return nil
	}
	defer b.Close()
	parents := map[string][]bundle.Parent{}
	for _, c := range b.Configs {
		parents[c.Output.Slug] = c.Parents
	}
	return parents
}

// SlugSet returns a function that reports whether a slug is one of slugs.
func SlugSet(slugs []string) func(slug string) bool {
	sorted := slices.Sorted(slices.Values(slugs))
	return func(slug string) bool {
		_, found := slices.BinarySearch(sorted, slug)
		return found
	}
}
