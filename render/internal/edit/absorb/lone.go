package absorb

import (
	"context"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/layout"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/importer"
)

// firstAxis is the axis that an image gets with its second config.
const firstAxis = "variant"

// findCell is like guessCell, but first changes the image definition if it cannot express the new config c: it may add
// the axis `arch` or `variant`, or change `fileName`.
func (r *run) findCell(ctx context.Context, c *record) (cellGuess, error) {
	if lone, ok := r.loneConfig(c); !ok || differInArch(c, lone) {
		if err := r.ensureArchAxis(ctx, c); err != nil {
			return cellGuess{}, err
		}
	}
	g, err := r.guessCell(c)
	lone, ok := r.loneConfig(c)
	switch byArch := r.archOnlyConfigs(c); {
	case err != nil && ok:
		err = r.extendLoneImage(ctx, c, lone)
	case err != nil && len(byArch) > 0:
		err = r.addAxisBeforeArch(ctx, c, byArch)
	default:
		return g, err
	}
	if err != nil {
		return g, err
	}
	if err := r.ensureArchAxis(ctx, c); err != nil {
		return g, err
	}
	return r.guessCell(c)
}

// differInArch reports whether the names of two configs differ in the architecture alone.
func differInArch(c *record, other render.Rendering) bool {
	arch, rest := importer.Arch(".", layout.Stem(filepath.Base(c.Path)))
	_, others := importer.Arch(".", layout.Stem(other.Output.File))
	return rest == others && arch != other.Cell.Arch
}

// loneConfig returns the config most similar to c, among the images that c may belong to and that have no axes and a
// literal `fileName`.
func (r *run) loneConfig(c *record) (lone render.Rendering, ok bool) {
	content := items.ContentOf(c.want)
	best := -1.0
	for _, o := range r.now.configs {
		name := o.Cell.Image.Node().Get("fileName")
		isLone := len(o.Cell.Values) == 0 && !name.IsNull() && !name.Has(yamltree.HasTemplate)
		if !isLone || !slices.Contains(c.Images, o.Cell.Image.Name) {
			continue
		}
		if similarity := content.Similarity(items.ContentOf(o.Config)); similarity > best {
			lone = o
			best = similarity
		}
	}
	return lone, best >= 0
}

// extendLoneImage lets an image whose only config is lone render the new config c. If lone was deleted,
// `fileName` becomes c's name. Otherwise the image gets the axis `variant`, whose values are the file names.
func (r *run) extendLoneImage(ctx context.Context, c *record, lone render.Rendering) error {
	e := r.editor(lone.Cell.Image.Name)
	extension := path.Ext(lone.Output.File)
	named := func(def *yamltree.Node, name string) *yamltree.Node {
		return yamledit.With(def, yamledit.Keys("fileName"), yamledit.String(strings.TrimSuffix(name, ".yaml")))
	}
	if r.deletedConfigOf(e.Image.Name, nil) != nil {
		rename := func(def *yamltree.Node) *yamltree.Node { return named(def, filepath.Base(c.Path)) }
		return r.reopen(ctx, e.EditDefinition(rename))
	}
	cell := matrix.Cell{{Axis: firstAxis, Value: strings.TrimSuffix(lone.Output.File, extension)}}
	if !matrix.ValidName(cell[0].Value) {
		return r.badNameError(c)
	}
	slug := matrix.Slug(e.Image.Name, cell, lone.Cell.Arch, lone.Output.Format)
	r.printFor(c, "new axis `%s`; the slug %s becomes %s", firstAxis, lone.Output.Slug, slug)
	r.changeSlug(lone.Output.Slug, slug)
	r.extendCells(e.Image.Name, 0, cell[0])
	axes := yamledit.Map(firstAxis, yamledit.Inline(yamledit.List(yamledit.String(cell[0].Value))))
	return r.reopen(ctx, e.EditDefinition(func(def *yamltree.Node) *yamltree.Node {
		def = yamledit.With(named(def, template.Ref(firstAxis)+extension), yamledit.Keys("matrix"), nil)
		return yamledit.WithEntry(def, def.Index("fileName")+1, yamledit.Entry("matrix", axes))
	}))
}
