package lint

import (
	"io/fs"
	"path"
	"slices"

	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/idle"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// neverApplies warns of fragments that apply to no cell, because the selectors exclude all of their cells. It also
// reports the warnings about the selectors themselves.
func (l *Linter) neverApplies(img *render.Image) {
	l.report.Add(img.Warnings()...)
	if img.Node().Get("selectors").IsNull() {
		return
	}
	applies := map[*fragments.Fragment]bool{}
	for _, c := range l.plan.AllCells(img) {
		for _, layer := range c.Layers {
			applies[layer.Fragment] = true
		}
	}
	for _, f := range img.Fragments {
		if f.Feature == "" && !applies[f] {
			l.report.Add(warning(render.CodeNoSuchCell,
				"`"+f.Path+"` applies to no cell: the selectors exclude all cells with "+f.Reason(),
				"remove the fragment, or change the selectors of the image",
				diag.Label{Span: source.NewPath(path.Join(img.Dir, f.Path)).Whole()}))
		}
	}
}

// IdleConfigs returns the `config` key of each fragment of img that does not change any config. These fragments can all
// be removed together without changing a config.
func IdleConfigs(plan *render.Plan, img *render.Image) []*yamltree.Key {
	return idle.Configs(plan.Workspace().Context(), img.Merger(), img.Fragments, plan.AllCells(img))
}

// idleConfigs warns of fragments whose `config` changes nothing. It skips files that already have a warning, which may
// explain why.
func (l *Linter) idleConfigs() {
	hasWarning := map[*source.File]bool{}
	for _, d := range l.report.All() {
		for _, l := range d.Labels {
			hasWarning[l.Span.File] = true
			for _, include := range l.Via {
				hasWarning[include.File] = true
			}
		}
	}
	for _, img := range l.plan.Images() {
		for _, key := range IdleConfigs(l.plan, img) {
			if !hasWarning[key.Span.File] && !l.settlesTie[key.Span.File] {
				l.report.Add(warning(render.CodeIdleConfig,
					"this `config` has no effect, because every cell is the same without it",
					"remove it, or change it to the values that should differ", diag.Label{Span: key.Span}))
			}
		}
	}
}

// featureWithoutFile warns of features in `features:` without a fragment.
func (l *Linter) featureWithoutFile(img *render.Image) {
	var names []string
	hasFile := map[string]bool{}
	for _, f := range img.Fragments {
		if f.Feature != "" {
			names = append(names, f.Feature)
			hasFile[f.Feature] = true
		}
	}
	for _, item := range img.Node().Get("features").List() {
		if !hasFile[item.Value] {
			help := diag.Suggest(item.Value, l.withinSuggestionBudget(names),
				"create `by-feature/"+item.Value+".yaml`, or remove it from the list")
			message := "the feature `" + item.Value + "` has no fragment"
			l.report.Add(warning(render.CodeFeatureWithoutFile, message, help, item.Label("")))
		}
	}
}

// rootFragments warns of a fragment directory such as `by-edition` beside tailor.yaml, if no image is defined there and
// none includes its files. All images must be loaded.
func (l *Linter) rootFragments() {
	owners := map[string]string{} // maps `by-AXIS` to the directory of the first image with that axis
	for _, img := range slices.Backward(l.w.Images) {
		if img.Dir == "." {
			return
		}
		for _, axis := range append(img.Matrix.AxisNames(), matrix.FeatureAxis) {
			owners[layout.FragmentPrefix+axis] = img.Dir
		}
	}
	if _, err := l.w.Stat(layout.Image); err == nil {
		return // the fragments belong to an image that is not a member of the workspace
	}
	for dir, owner := range owners {
		files, _ := fs.Glob(l.w.FS, dir+"/*.yaml") // the name of an axis has no wildcards
		if len(files) > 0 && !slices.ContainsFunc(files, func(name string) bool { return l.w.Info(name) != nil }) {
			l.report.Add(warning(fragments.CodeNeverApplies, "`"+dir+"` has fragments, but is not next to an image.yaml",
				"move it to `"+path.Join(owner, dir)+"`; to share a file between images, `$use` it",
				diag.Label{Span: source.NewPath(dir).Whole()}))
		}
	}
}
