package directives

import (
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// PartParam is the [Use.Kind] of a param that was passed to a part.
const PartParam = "part param"

// Use is a use of `${name}` in a template, with the value that the name resolves to.
type Use struct {
	Name string
	// At is the first occurrence of the name in the template.
	At source.Span
	// Kind is "axis", "param", "built-in" or [PartParam].
	Kind string
	// Text is the value of the name.
	Text string
	// Param is the merged value of a param, before its own names are filled in; nil for other kinds.
	Param *yamltree.Node
	// Uses are the names in the value of a param.
	Uses []Use
}

// Uses lists the names that a value was made from, each once. The value must have no fault.
func (n *Names) Uses(value *yamltree.Node) []Use { return n.uses(value, map[*yamltree.Node]int{}) }

// maxParamExpansions limits how often [Names.Uses] lists the names inside the same param. Without it, params that refer
// to shared params would multiply the output.
const maxParamExpansions = 4

// uses is Uses. listed counts how often the names of each value were listed.
func (n *Names) uses(value *yamltree.Node, listed map[*yamltree.Node]int) []Use {
	if value == nil || value.Kind != yamltree.Scalar || listed[value] == maxParamExpansions {
		return nil
	}
	if value.Span.IsCommandLine() { // it is literal text
		return nil
	}
	listed[value]++
	var given *yamltree.Node
	if value.Via != nil {
		given = value.Via.Params
	}
	f := &filler{Names: n, budget: MaxInterpolated}
	written := scalarAsWritten(value)
	var out []Use
	for _, name := range UsedNames(written) {
		u := Use{Name: name, At: nameSpan(name, written), Kind: "built-in"}
		if v := given.Get(name); v != nil {
			u.Kind = PartParam
			u.Text = v.Value
			u.Param = v
		} else {
			u.Text, _ = f.resolveName(value, template.Part{Text: name, IsName: true})
			if n.hasParam(name) {
				u.Kind = "param"
				u.Param = n.Params.Get(name)
			} else if _, ok := lookupName(name, n.Axes); ok {
				u.Kind = "axis"
			}
		}
		u.Uses = n.uses(u.Param, listed)
		out = append(out, u)
	}
	return out
}

// UsedNames lists the names in a string, each once. It returns nil for anything else.
func UsedNames(n *yamltree.Node) []string {
	if n.Kind != yamltree.Scalar || !n.Has(yamltree.HasTemplate) {
		return nil
	}
	return template.Names(n.Value)
}
