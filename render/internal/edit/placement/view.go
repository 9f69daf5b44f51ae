package placement

import (
	"cmp"
	"path"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// view is what the trees of a draft give for a cell.
type view struct {
	config, raw *yamltree.Node    // with names filled in, and before that
	setup       [6]*yamltree.Node // the names of the config and the image, and the other sections: no edit may change them
	names       *directives.Names
	included    map[source.Span]string // files, by the places of their paths
	faults      int
}

func (d *Draft) viewOf(c *Cell) *view {
	if c.view == nil {
		c.view = d.evaluate(c, c.Layers, nil)
	}
	return c.view
}

// evaluate merges a cell, with other trees for some files. Opening the workspace for each edit would take too long.
func (d *Draft) evaluate(c *Cell, some []*Layer, trees Trees) *view {
	v := &view{included: map[source.Span]string{}}
	includer := directives.Includer{
		Load: func(directive string, n *yamltree.Node) (string, *yamltree.Node, []diag.Diagnostic) {
			name := path.Join(c.image.Dir, n.Value)
			v.included[n.Span] = name
			return name, cmp.Or(trees[name], d.file(name, directive == directives.KeyText).root), nil
		},
	}
	layers := make([]*render.Layer, len(some))
	for i, l := range some {
		root := cmp.Or(trees[l.File], d.Tree(l.File)).At(l.At)
		if l.prepared == nil || l.from != root || len(l.prepared.Includes) > 0 { // an edit may change what it includes
			l.prepared, l.from = c.Cell.TrialLayer(root, l.rank, &includer), root
		}
		layers[i] = l.prepared
	}
	var r render.Rendering
	var params *yamltree.Node
	if d.w.Params() != nil {
		params = cmp.Or(trees[d.w.Marker()], d.Tree(d.w.Marker())).Get("params")
	}
	r, v.raw, v.faults = c.Trial(layers, params)
	v.config, v.names = r.Config, r.Names()
	v.setup = [...]*yamltree.Node{
		yamledit.String(r.Output.File), yamledit.String(r.Output.ImageName),
		r.Base, r.Cell.Options(r.Output), r.RPMSources, r.ExtraDependencies,
	}
	return v
}
