package inputs

import (
	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/bundle"
)

// Survey has what all cells of a workspace read, also those that are skipped or not selected.
type Survey struct {
	*Index

	// Sources are the files that the configs are made from.
	Sources bundle.FileSet
	// Broken names a cell that has errors, so that its inputs are unknown, or is "".
	Broken string
}

// Survey renders all cells of the workspace, and reports nothing.
func (f *Finder) Survey() Survey {
	w := f.w
	saved := *w.Report()
	*w.Report() = diag.Report{}
	defer func() { *w.Report() = saved }()

	s := Survey{Index: f.NewIndex()}
	var all render.Selection
	for _, img := range w.Images {
		for _, cell := range w.Evaluate(img) {
			if len(cell.Outputs) == 0 {
				s.Broken = matrix.Stem(img.Name, cell.Values)
			}
			for _, o := range cell.Outputs {
				all.Slugs = append(all.Slugs, render.Arg{Value: o.Slug})
			}
		}
	}
	isRendered := map[string]bool{}
	b, err := bundle.Collect(w, w.Plan(all), &diag.Report{}, bundle.Options{
		OutputDir: f.configs, NoAssets: true, CheckOnly: true, Trees: true, Conversions: true, ForBuild: true, Brief: true,
	})
	if err == nil {
		defer b.Close()
		s.Sources = b.Sources
		for i := range b.Configs {
			s.Add(f.Of(&b.Configs[i]))
			isRendered[b.Configs[i].Output.Slug] = true
		}
	}
	for _, slug := range all.Slugs {
		if !isRendered[slug.Value] {
			s.Broken = slug.Value
			break
		}
	}
	return s
}
