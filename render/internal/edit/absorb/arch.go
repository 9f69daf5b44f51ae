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

// makeRoomForArch lets the image of a new config have the architecture that its name tells: the image gets that axis,
// and a param for the names of its files. No slug and no file name changes.
func (r *run) makeRoomForArch(ctx context.Context, c *record) error {
	arch, _ := importer.Arch(".", layout.Stem(filepath.Base(c.Path)))
	g, err := r.guess(c)
	if err != nil {
		i := slices.IndexFunc(r.now.configs, func(o render.Rendering) bool { return o.Cell.Image.Name == c.Images[0] })
		if i < 0 { // a new axis has broken the image
			return cmp.Or(r.now.err, err)
		}
		g.like = r.now.configs[i]
	}
	img := g.like.Cell.Image
	name, hasAxis := img.Node().Get("fileName"), slices.Contains(img.Matrix.AxisNames(), matrix.ArchAxis)
	usual, _ := importer.Arch(".", layout.Stem(g.like.Output.File))
	if arch == "" || arch == usual && usual == g.like.Cell.Arch && !hasAxis {
		return nil
	}
	param, _ := fileParam(img)
	isTold := param != "" || name.IsNull() || slices.ContainsFunc(template.Names(name.Value), func(name string) bool {
		return name == matrix.ArchAxis || name == "slug"
	})
	if !hasAxis {
		r.say(c, "new axis `%s`", matrix.ArchAxis)
		r.extendCells(img.Name, len(img.Matrix), matrix.Pair{Axis: matrix.ArchAxis, Value: g.like.Cell.Arch})
	}
	return r.reopen(ctx, r.editor(img.Name).EditDefinition(func(def *yamltree.Node) *yamltree.Node {
		if !hasAxis {
			def = withArchAxis(def, g.like.Cell.Arch)
		}
		if !isTold {
			def = withFileParam(def, g.like)
		}
		return def
	}))
}

// byArchAlone returns the configs of the image of a new one, if its only axis is the architecture and another axis
// would not rename them.
func (r *run) byArchAlone(c *record) []render.Rendering {
	return slices.DeleteFunc(slices.Clone(r.now.configs), func(o render.Rendering) bool {
		img := o.Cell.Image
		return img.Name != c.Images[0] || namesFormat(img) || !slices.Equal(img.Matrix.AxisNames(), []string{matrix.ArchAxis})
	})
}

// makeRoomBesideArch gives the image of such configs an axis for a new variant. They become its value `plain`.
func (r *run) makeRoomBesideArch(ctx context.Context, c *record, old []render.Rendering) error {
	img, plain := old[0].Cell.Image, matrix.Pair{Axis: firstAxis, Value: "plain"}
	for _, o := range old {
		slug := matrix.Slug(img.Name, append(matrix.Cell{plain}, o.Cell.Values...), o.Cell.Arch, o.Output.Format)
		r.say(c, "new axis `%s`; the slug %s becomes %s", firstAxis, o.Output.Slug, slug)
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

// extendCells gives the cells of an image that the run knows a value on one more axis.
func (r *run) extendCells(image string, at int, p matrix.Pair) {
	for _, c := range slices.Concat(r.doomed, r.added) {
		if c.image == image {
			c.cell = slices.Insert(slices.Clone(c.cell), at, p)
		}
	}
}

// withArchAxis returns a definition with an axis for its one architecture. A selector keeps it the usual one, so that
// only the cells of another one need a line.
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
	param, old := "file", def.Get("fileName")
	for like.Names().Params.Get(param) != nil || def.Get("matrix").Get(param) != nil {
		param += "Name"
	}
	def = axes.WithSection(def, yamledit.Map(directives.KeyDefault, yamledit.String(old.Value)), "params", param)
	return yamledit.With(def, yamledit.Keys("fileName"), yamledit.InPlaceOf(old, yamledit.String(template.Ref(param))))
}
