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

// mergedCell is the result of merging the layers of a cell from the trees of a draft.
type mergedCell struct {
	config, raw *yamltree.Node    // with names filled in, and before that
	setup       [7]*yamltree.Node // the names of the config and the image, and the other sections: no edit may change them
	names       *directives.Names
	included    map[source.Span]string // the included files, by the span of the path that names each
	faults      int
}

// mergedOf returns the current merge of c, which it computes on first use.
func (d *Draft) mergedOf(c *Cell) *mergedCell {
	if c.merged == nil {
		c.merged = d.evaluate(c, c.Layers, nil)
	}
	return c.merged
}

// evaluate merges a subset of the layers of c, with trees in place of the draft's trees of those files. Opening the
// workspace for each edit would take too long.
func (d *Draft) evaluate(c *Cell, subset []*Layer, trees Trees) *mergedCell {
	v := &mergedCell{included: map[source.Span]string{}}
	includer := directives.Includer{
		Load: func(directive string, n *yamltree.Node) (string, *yamltree.Node, []diag.Diagnostic) {
			name := path.Join(c.image.Dir, n.Value)
			v.included[n.Span] = name
			return name, cmp.Or(trees[name], d.file(name, directive == directives.KeyText).root), nil
		},
	}
	layers := make([]*render.Layer, len(subset))
	for i, l := range subset {
		root := cmp.Or(trees[l.File], d.Tree(l.File)).At(l.At)
		// an edit may change what it includes
		if l.prepared == nil || l.preparedFrom != root || len(l.prepared.Includes) > 0 {
			l.prepared = c.Cell.TrialLayer(root, l.rank, &includer)
			l.preparedFrom = root
		}
		layers[i] = l.prepared
	}
	var r render.Rendering
	var params *yamltree.Node
	if d.w.Params() != nil {
		params = cmp.Or(trees[d.w.Marker()], d.Tree(d.w.Marker())).Get("params")
	}
	r, v.raw, v.faults = c.Trial(layers, params)
	v.config = r.Config
	v.names = r.Names()
	v.setup = [...]*yamltree.Node{
		yamledit.String(r.Output.File), yamledit.String(r.Output.ImageName),
		r.Base, r.Cell.Options(r.Output), r.RPMSources, r.ExtraDependencies, r.ExtraParams,
	}
	return v
}
