package inputs

import (
	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/bundle"
)

// Survey has what all cells of a workspace read, also those that are skipped or not selected.
type Survey struct {
	*Index

	// Sources are the files that the configs are made from.
	Sources bundle.FileSet
	// HasErrors says that the inputs of some cells are unknown.
	HasErrors bool
}

// Survey renders all cells of the workspace, and reports nothing.
func (f *Finder) Survey() Survey {
	w := f.w
	saved := *w.Report()
	*w.Report() = diag.Report{}
	defer func() { *w.Report() = saved }()

	s := Survey{Index: f.NewIndex()}
	all := render.Selection{Faults: &diag.Report{}} // a skipped cell must be named
	for _, img := range w.Images {
		for _, cell := range w.Evaluate(img) {
			s.HasErrors = s.HasErrors || len(cell.Outputs) == 0
			for _, o := range cell.Outputs {
				all.Slugs = append(all.Slugs, render.Arg{Value: o.Slug})
			}
		}
	}
	b, err := bundle.Collect(w, w.Plan(all), &diag.Report{}, bundle.Options{
		OutputDir: f.configs, NoAssets: true, CheckOnly: true, Trees: true, Conversions: true, ForBuild: true, Brief: true,
	})
	if err == nil {
		defer b.Close()
		s.Sources = b.Sources
		for i := range b.Configs {
			s.Add(f.Of(&b.Configs[i]))
		}
	}
	s.HasErrors = s.HasErrors || err != nil || w.Report().Errors() > 0
	return s
}
