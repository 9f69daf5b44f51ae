package directives

import (
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// PartParam is the kind of a param that was given to a part.
const PartParam = "part param"

// Use is a name in a template.
type Use struct {
	Name string
	// At is the first place of the name in the template.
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

// maxListed is how often [Names.Uses] lists the names in one param. Params that share others would multiply them.
const maxListed = 4

// uses is Uses. listed counts how often the names of each value were listed.
func (n *Names) uses(value *yamltree.Node, listed map[*yamltree.Node]int) []Use {
	if value == nil || value.Kind != yamltree.Scalar || listed[value] == maxListed {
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
	f := &filling{Names: n, budget: MaxInterpolated}
	written := asWritten(value)
	var out []Use
	for _, name := range UsedNames(written) {
		u := Use{Name: name, At: placeOf(name, written), Kind: "built-in"}
		if v := given.Get(name); v != nil {
			u.Kind, u.Text, u.Param = PartParam, v.Value, v
		} else if u.Text, _ = f.lookup(value, template.Part{Text: name, IsName: true}); n.isParam(name) {
			u.Kind, u.Param = "param", n.Params.Get(name)
		} else if _, ok := textOf(name, n.Axes); ok {
			u.Kind = "axis"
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
