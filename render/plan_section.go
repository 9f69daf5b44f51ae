package render

import (
	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// checkDirectives reports the invalid directives in n, the value of the section name.
func checkDirectives(name string, n *yamltree.Node) []diag.Diagnostic {
	found := directives.Check(n, name == "config")
	if len(found) != 1 || found[0].Code != directives.CodeMisplacedUnset || !directives.IsUnset(n) {
		return found
	}
	found[0].Message = "`$unset` cannot remove the whole section `" + name + "`"
	switch {
	case name == "outputs":
		found[0].Help = "a cell needs an output: write `outputs: { $replace: [...] }`, or `skip: true` to leave it out"
	case sectionKinds[name] == yamltree.List:
		found[0].Help = "write `" + name + ": { $replace: [] }` to drop all inherited items"
	default:
		found[0].Help = "write `" + name + ": { $set: {} }` to drop all inherited keys"
	}
	return found
}

// checkSection adds an error if n is of the wrong kind for the section name, and for each param with the name of an
// axis of img.
func (f *faults) checkSection(name string, n *yamltree.Node, img *Image) {
	body := directives.Body(n)
	if body == n && !n.IsUnresolved() && !directives.IsUnset(n) && !directives.IsDirective(n) {
		f.expectKind(sectionKinds[name], n, name)
	}
	if name != "params" {
		return
	}
	for _, e := range body.Entries {
		if axis, ok := img.Matrix.Axis(e.Key.Name); ok {
			f.failAt(CodeParamShadowsAxis, e.Key.Span, "the param `"+e.Key.Name+"` has the name of an axis",
				"rename the param, because `${"+e.Key.Name+"}` is the value of the axis",
				diag.Label{Span: axis.Span, Text: "the axis"})
		}
	}
}
