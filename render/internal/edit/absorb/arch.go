package absorb

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"

	"tailor/directives"
	"tailor/internal/layout"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/importer"
	"tailor/render/internal/edit/axes"
)

// ensureArchAxis prepares the image of the new config c for the architecture in c's file name. Where needed, it adds an
// `arch` axis and turns `fileName` into a param. No existing slug or file name changes.
func (r *run) ensureArchAxis(ctx context.Context, c *record) error {
	arch, _ := importer.Arch(".", layout.Stem(filepath.Base(c.Path)))
	g, err := r.guessCell(c)
	if err != nil {
		i := slices.IndexFunc(r.now.configs, func(o render.Rendering) bool { return o.Cell.Image.Name == c.Images[0] })
		if i < 0 { // a new axis has broken the image
			return cmp.Or(r.now.err, err)
		}
		g.like = r.now.configs[i]
	}
	img := g.like.Cell.Image
	name := img.Node().Get("fileName")
	hasAxis := slices.Contains(img.Matrix.AxisNames(), matrix.ArchAxis)
	usual, _ := importer.Arch(".", layout.Stem(g.like.Output.File))
	if arch == "" || arch == usual && usual == g.like.Cell.Arch && !hasAxis {
		return nil
	}
	param, _ := fileParam(img)
	nameCanVary := param != "" || name.IsNull() || slices.ContainsFunc(template.Names(name.Value), func(name string) bool {
		return name == matrix.ArchAxis || name == "slug"
	})
	if !hasAxis {
		r.printFor(c, "new axis `%s`", matrix.ArchAxis)
		r.extendCells(img.Name, len(img.Matrix), matrix.Pair{Axis: matrix.ArchAxis, Value: g.like.Cell.Arch})
	}
	return r.reopen(ctx, r.editor(img.Name).EditDefinition(func(def *yamltree.Node) *yamltree.Node {
		if !hasAxis {
			def = withArchAxis(def, g.like.Cell.Arch)
		}
		if !nameCanVary {
			def = withFileParam(def, g.like)
		}
		return def
	}))
}

// archOnlyConfigs returns the configs of the first image that c may belong to, if `arch` is its only axis and adding
// another axis would not change their file names.
func (r *run) archOnlyConfigs(c *record) []render.Rendering {
	return slices.DeleteFunc(slices.Clone(r.now.configs), func(o render.Rendering) bool {
		img := o.Cell.Image
		return img.Name != c.Images[0] || fileNameHasFormat(img) ||
			!slices.Equal(img.Matrix.AxisNames(), []string{matrix.ArchAxis})
	})
}

// addAxisBeforeArch adds the axis `variant` to an image that has only `arch`, so that the new config c can get a cell.
// The existing configs, old, get the value `plain` and new slugs.
func (r *run) addAxisBeforeArch(ctx context.Context, c *record, old []render.Rendering) error {
	img := old[0].Cell.Image
	plain := matrix.Pair{Axis: firstAxis, Value: "plain"}
	for _, o := range old {
		slug := matrix.Slug(img.Name, append(matrix.Cell{plain}, o.Cell.Values...), o.Cell.Arch, o.Output.Format)
		r.printFor(c, "new axis `%s`; the slug %s becomes %s", firstAxis, o.Output.Slug, slug)
		r.changeSlug(o.Output.Slug, slug)
	}
	r.extendCells(img.Name, 0, plain)
	return r.reopen(ctx, r.editor(img.Name).EditDefinition(func(def *yamltree.Node) *yamltree.Node {
		if param, _ := fileParam(img); param == "" {
			def = withFileParam(def, old[0])
		}
		axis := yamledit.Entry(firstAxis, yamledit.Inline(yamledit.List(yamledit.String(plain.Value))))
		return yamledit.With(def, yamledit.Keys("matrix"), yamledit.WithEntry(def.Get("matrix"), 0, axis))
	}))
}

// extendCells inserts p at index at into the cells of the new and deleted configs of image, because the image gains
// that axis.
func (r *run) extendCells(image string, at int, p matrix.Pair) {
	for _, c := range slices.Concat(r.toRemove, r.added) {
		if c.image == image {
			c.cell = slices.Insert(slices.Clone(c.cell), at, p)
		}
	}
}

// withArchAxis returns the image definition def with an `arch` axis whose only value is arch. If def has other axes and
// no `selectors.include`, it also adds a selector for arch, so that only the cells of other architectures need to be
// listed.
func withArchAxis(def *yamltree.Node, arch string) *yamltree.Node {
	hasAxes := len(def.Get("matrix").Keys()) > 0
	def = axes.WithSection(def, yamledit.Inline(yamledit.List(yamledit.String(arch))), "matrix", matrix.ArchAxis)
	if at := yamledit.Keys("selectors", "include"); hasAxes && len(def.At(at).List()) == 0 {
		def = axes.WithSection(def, yamledit.List(yamledit.Inline(yamledit.Map(matrix.ArchAxis, yamledit.String(arch)))),
			"selectors", "include")
	}
	return def
}

// withFileParam returns a definition whose `fileName` is a param, with the old name as its default.
func withFileParam(def *yamltree.Node, like render.Rendering) *yamltree.Node {
	param := "file"
	old := def.Get("fileName")
	for like.Names().Params.Get(param) != nil || def.Get("matrix").Get(param) != nil {
		param += "Name"
	}
	def = axes.WithSection(def, yamledit.Map(directives.KeyDefault, yamledit.String(old.Value)), "params", param)
	return yamledit.With(def, yamledit.Keys("fileName"), yamledit.InPlaceOf(old, yamledit.String(template.Ref(param))))
}
