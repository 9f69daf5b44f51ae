package absorb

import (
	"cmp"
	"context"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/cover"
	"tailor/render/internal/edit/spell"
)

// bindToOutput makes the cell of the new config c, which must already exist, render to c's file name, and records the
// slug of that output. like is the cell that c was modeled on.
func (r *run) bindToOutput(ctx context.Context, c *record, like matrix.Cell) error {
	find := func() int {
		return slices.IndexFunc(r.now.configs, func(o render.Rendering) bool {
			return o.Output.File == filepath.Base(c.Path) && cellStem(o.Cell) == matrix.Stem(c.image, c.cell)
		})
	}
	if find() < 0 {
		if err := r.reopen(ctx, r.dropInheritedName(c, like)); err != nil {
			return err
		}
	}
	if find() < 0 {
		if err := r.reopen(ctx, r.setFileName(c)); err != nil {
			return err
		}
	}
	i := find()
	if i < 0 {
		return cmp.Or(r.now.err, r.badNameError(c))
	}
	r.setSlug(c, r.now.configs[i].Output.Slug)
	return nil
}

// fileParamValue returns the param that names the file of a cell, and its value, if the image has such a param.
func (r *run) fileParamValue(img *render.Image, cell matrix.Cell) (param string, value *yamltree.Node) {
	param, _ = fileParam(img)
	for _, c := range r.now.w.Evaluate(img) {
		if param != "" && len(cell) > 0 && slices.Equal(c.Values, cell) {
			return param, render.Rendering{Cell: c}.Names().Params.Get(param)
		}
	}
	return "", nil
}

// dropInheritedName removes the file name param from the fragment that supplies it to the cell of c, unless the value
// is a template. If the cell like took its name from the same line, the param moves into like's own fragment, so that
// like keeps its name.
func (r *run) dropInheritedName(c *record, like matrix.Cell) error {
	img := r.now.w.Image(c.image)
	param, name := r.fileParamValue(img, c.cell)
	if name == nil || name.Has(yamltree.HasTemplate) || !layout.IsFragment(name.Span.File.Path) {
		return nil
	}
	from := name.Span.File.Path
	at := yamledit.Keys("params", param)
	var written *yamltree.Node
	err := r.editFragment(from, func(root *yamltree.Node) *yamltree.Node {
		if written = root.At(at); written == nil {
			return root
		}
		return spell.Without(root, at)
	})
	if _, old := r.fileParamValue(img, like); err != nil || written == nil || old == nil || old.Span != name.Span ||
		slices.Equal(like, c.cell) {
		return err
	}
	return r.setParam(ownFragment(img, like), param, written)
}

// setFileName sets the param that names the config file to c's file name, in the fragment of c's cell. It does nothing
// if the image has no such param.
func (r *run) setFileName(c *record) error {
	img := r.now.w.Image(c.image)
	param, old := r.fileParamValue(img, c.cell)
	if param == "" {
		return nil
	}
	_, suffix := fileParam(img)
	own := ownFragment(img, c.cell)
	value := yamledit.String(strings.TrimSuffix(filepath.Base(c.Path), cmp.Or(suffix, ".yaml")))
	isDefault := old == img.Node().At(yamledit.Keys("params", param, directives.KeyDefault))
	if old != nil && !isDefault && old.Span.File.Path != own {
		value = yamledit.Inline(yamledit.Map(directives.KeySet, value))
	}
	return r.setParam(own, param, value)
}

func (r *run) setParam(fragment, name string, value *yamltree.Node) error {
	return r.set.Edit(fragment, func(root *yamltree.Node) *yamltree.Node {
		return axes.Join(root, yamledit.Map("params", yamledit.Map(name, value)))
	})
}

// ownFragment returns the path, from the workspace root, of the fragment of img that is named after all values of cell.
func ownFragment(img *render.Image, cell matrix.Cell) string {
	return path.Join(img.Dir, cover.Own(img.Matrix, cell).Path)
}
