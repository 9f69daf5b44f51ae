package render

import (
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// TrialLayer builds a layer for [Rendering.Trial] from document, which need not be in a file. includer resolves its
// includes for the cell. Layers of equal rank are unordered.
func (c *Cell) TrialLayer(document *yamltree.Node, rank int, includer *directives.Includer) *Layer {
	img := *c.Image
	img.includer = includer
	l := &Layer{rank: rank, file: img.file, sections: img.sectionsOf(document, &faults{})}
	for phase := range l.parts {
		l.parts[phase] = img.newPart(l, phase, c)
		l.Includes = append(l.Includes, l.parts[phase].includes...)
	}
	return l
}

// Trial renders the config of r again, with layers in place of the layers of its cell, and params, which may be nil, in
// place of the params of tailor.yaml. It runs no `checks:`. merged is the config before its names are filled in, and
// errors is the number of errors. It is not safe for concurrent use.
func (r Rendering) Trial(layers []*Layer, params *yamltree.Node) (_ Rendering, merged *yamltree.Node, errors int) {
	if r.Cell.Image.trialMergers[setupPhase] == nil {
		r.Cell.Image.trialMergers = [2]*directives.Merger{setupPhase: directives.New(nil), configPhase: r.Cell.Image.Merger()}
	}
	img := *r.Cell.Image
	c := &Cell{Image: &img, Values: r.Cell.Values, Layers: layers}
	img.sharedParams = nil
	if !params.IsNull() {
		img.sharedParams = c.sharedParams(params, &img)
	}
	for _, l := range layers {
		c.add(slices.Concat(l.parts[setupPhase].faults, l.parts[configPhase].faults)...)
	}
	if c.diags = slices.DeleteFunc(c.diags, isWarning); len(c.diags) == 0 {
		c.evaluate(img.trialMergers[setupPhase])
	}
	c.references = r.Cell.references
	var o Output
	if i := slices.IndexFunc(c.Outputs, func(o Output) bool { return o.Slug == r.Output.Slug }); i >= 0 {
		o = c.Outputs[i]
	}
	if merged = c.merge(img.trialMergers[configPhase], configPhase).Get("config"); merged == nil ||
		merged.Kind != yamltree.Map {
		merged = yamltree.NewMap(nil, source.Span{})
	}
	r = c.renderOutput(o, merged, &renderer{})
	return r, merged, int(countErrors(c.diags))
}

func isWarning(d diag.Diagnostic) bool { return d.Severity == diag.Warning }
