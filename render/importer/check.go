package importer

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/importer/internal/styled"
)

// Check merges the files of an image as `tailor render` will, before they are written, and sets the slugs of its
// configs. It reports those that would come out with other data or another name. dir is the directory of the image in
// the workspace at a place, and more are other files of the workspace that are to be written, by their paths.
//
// Deprecated: Use [tailor/render/engine.Import], or [render.OpenEdited] and [Image.Compare].
func (img *Image) Check(at render.Place, dir string, files []File, more map[string][]byte) []diag.Diagnostic {
	edited := map[string][]byte{}
	maps.Copy(edited, more)
	for _, f := range files {
		edited[path.Join(dir, f.Path)] = []byte(f.Text)
	}
	var report diag.Report
	w, err := render.OpenEdited(at, edited, &report)
	if err != nil {
		return []diag.Diagnostic{diag.New(render.CodeRead, source.NewPath(at.Marker).Whole(), diag.Cause(err), "")}
	}
	defer w.Close()
	if w.Image(img.Name) == nil && report.Errors() == 0 {
		return []diag.Diagnostic{diag.New(render.CodeNotTaken, source.NewPath(at.Marker).Whole(),
			"`"+at.Marker+"` would exclude an image in `"+dir+"`", "add `"+dir+"` to `images.members`")}
	}
	faults := img.Compare(w, dir)
	if len(faults) > 0 && report.Errors() > 0 {
		return report.All() // they are the reason
	}
	return faults
}

// Compare renders the image in a directory of a workspace, and sets the slugs of its configs. It reports those that
// come out with other data or another name.
func (img *Image) Compare(w *render.Workspace, dir string) []diag.Diagnostic {
	rendered := map[string]render.Rendering{}
	for _, r := range w.Plan(render.Selection{Names: []render.Arg{{Value: img.Name}}}).Render() {
		rendered[r.Output.File] = r
	}
	var faults []diag.Diagnostic
	for i, c := range img.Configs {
		r := rendered[c.FileName()]
		img.Configs[i].Slug = r.Output.Slug
		if r.Config == nil || img.data(r.Config) != img.data(c.root()) {
			faults = append(faults, diag.New(CodeDiffers, source.NewOutputPath(path.Join(dir, c.FileName())).Whole(),
				"`"+c.FileName()+"` would be rendered with different data",
				"nothing was written; this is a bug in tailor, so please report it with the config"))
		}
	}
	return faults
}

// data returns the data of a config, in which the lists of AnyOrder are sorted.
func (img *Image) data(config *yamltree.Node) string {
	v, _ := styled.Read(nil, config)
	img.sort(v)
	return v.Data()
}

// sort sorts the lists of AnyOrder.
func (img *Image) sort(config *styled.Value) {
	config.Walk("", func(at string, v *styled.Value) {
		if v.Kind == yamltree.List && img.isUnordered(at) {
			slices.SortStableFunc(v.Children, func(a, b *styled.Value) int {
				return cmp.Or(strings.Compare(a.Tree().Value, b.Tree().Value), strings.Compare(a.Data(), b.Data()))
			})
		}
	})
}

func (img *Image) isUnordered(at string) bool {
	steps, err := yamltree.ParsePattern(at)
	return err == nil && slices.ContainsFunc(img.AnyOrder, func(p yamltree.Path) bool { return p.Covers(steps) })
}
