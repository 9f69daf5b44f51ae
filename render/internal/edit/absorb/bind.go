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

// bind finds the slug of a new config, whose cell exists by now. It was made from the cell like.
func (r *run) bind(ctx context.Context, c *record, like matrix.Cell) error {
	find := func() int {
		return slices.IndexFunc(r.now.configs, func(o render.Rendering) bool {
			return o.Output.File == filepath.Base(c.Path) && stem(o.Cell) == matrix.Stem(c.image, c.cell)
		})
	}
	if find() < 0 {
		if err := r.reopen(ctx, r.dropName(c, like)); err != nil {
			return err
		}
	}
	if find() < 0 {
		if err := r.reopen(ctx, r.nameFile(c)); err != nil {
			return err
		}
	}
	i := find()
	if i < 0 {
		return cmp.Or(r.now.err, r.misnamed(c))
	}
	r.setSlug(c, r.now.configs[i].Output.Slug)
	return nil
}

// fileName returns the param that names the file of a cell, and its value, if the image has such a param.
func (r *run) fileName(img *render.Image, cell matrix.Cell) (param string, value *yamltree.Node) {
	param, _ = fileParam(img)
	for _, c := range r.now.w.Evaluate(img) {
		if param != "" && len(cell) > 0 && slices.Equal(c.Values, cell) {
			return param, render.Rendering{Cell: c}.Names().Params.Get(param)
		}
	}
	return "", nil
}

// dropName takes from a new cell the file name that came with a fragment of the cell like. That cell keeps its name.
func (r *run) dropName(c *record, like matrix.Cell) error {
	img := r.now.w.Image(c.image)
	param, name := r.fileName(img, c.cell)
	if name == nil || name.Has(yamltree.HasTemplate) || !layout.IsFragment(name.Span.File.Path) {
		return nil
	}
	from, at := name.Span.File.Path, yamledit.Keys("params", param)
	var written *yamltree.Node
	err := r.editFragment(from, func(root *yamltree.Node) *yamltree.Node {
		if written = root.At(at); written == nil {
			return root
		}
		return spell.Without(root, at)
	})
	if _, old := r.fileName(img, like); err != nil || written == nil || old == nil || old.Span != name.Span ||
		slices.Equal(like, c.cell) {
		return err
	}
	return r.setParam(ownFragment(img, like), param, written)
}

// nameFile sets the param that names the file of a cell, if its image has one.
func (r *run) nameFile(c *record) error {
	img := r.now.w.Image(c.image)
	param, old := r.fileName(img, c.cell)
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

func ownFragment(img *render.Image, cell matrix.Cell) string {
	return path.Join(img.Dir, cover.Own(img.Matrix, cell).Path)
}
