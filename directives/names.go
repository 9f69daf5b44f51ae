package directives

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// MaxInterpolated is the most bytes that names may add to one tree.
const MaxInterpolated = 4 << 20

// Names has the values of `${name}` in a cell. Axes come before params, and params before built-ins. It is not safe for
// concurrent use.
type Names struct {
	Axes, Builtins []Name
	// Params is the merged `params` map, or nil.
	Params *yamltree.Node
	// Banned says what to write instead of built-ins that have no value yet.
	Banned map[string]string

	partial bool                      // only params are filled in, and the result is a template
	params  map[string]filledParam    // zero after a fault
	filled  map[*yamltree.Node]filled // see Follow; may be nil
}

// filledParam is a param with its names filled in.
type filledParam struct {
	text   string
	origin *yamltree.Node // see [Names.origin]
}

// Name is a name and its text.
type Name struct{ Name, Text string }

// textOf returns the text of a name in a list.
func textOf(name string, of []Name) (string, bool) {
	for _, n := range of {
		if n.Name == name {
			return n.Text, true
		}
	}
	return "", false
}

// Fill returns a tree with the names in its strings filled in. Subtrees without names are shared. root is what messages
// call the tree, such as `config`.
func (n *Names) Fill(tree *yamltree.Node, root string) (*yamltree.Node, []diag.Diagnostic) {
	if !tree.Has(yamltree.HasTemplate) {
		return tree, nil
	}
	f := n.filling(root)
	return f.value(tree), f.faults
}

// CheckParams returns the faults that [Names.Fill] finds in the params, also in those that nothing uses.
func (n *Names) CheckParams() []diag.Diagnostic {
	if !n.Params.Has(yamltree.HasTemplate) {
		return nil
	}
	f := n.filling("params")
	for _, e := range n.Params.Entries {
		f.path = append(f.path[:1], yamltree.Step{Key: e.Key.Name, Index: -1})
		if e.Value.Kind != yamltree.Scalar {
			f.value(e.Value)
		} else if e.Value.Has(yamltree.HasTemplate) {
			f.text(e.Value)
		}
	}
	return f.faults
}

func (n *Names) filling(root string) *filling {
	path := append(make(yamltree.Path, 0, 4), yamltree.Step{Key: root, Index: -1})
	return &filling{Names: n, path: path, budget: MaxInterpolated}
}

// filling is the state of [Names.Fill].
type filling struct {
	*Names

	path   yamltree.Path
	open   []string // the params that are being filled in, outermost first
	budget int
	faults []diag.Diagnostic
}

// text fills in the names of one string. It returns false if one of them has no value.
func (f *filling) text(n *yamltree.Node) (string, bool) {
	var room [5]template.Part
	parts, bad := template.Parse(room[:0], n.Value)
	if bad != nil {
		f.fail(malformed(n, *bad))
		return "", false
	}
	out, all := make([]byte, 0, 128), true // on the stack
	for _, p := range parts {
		text, ok := p.Text, true
		switch {
		case p.IsName && f.partial && !f.isParam(p.Text):
			text = unfilled + p.Text + "}"
		case p.IsName:
			text, ok = f.lookup(n, p)
		}
		all = all && ok
		if f.budget < 0 {
			return "", false // reported already
		}
		if f.budget -= len(text); f.budget < 0 {
			f.fail(faultAt(CodeInterpolationBudget, n,
				fmt.Sprintf("the interpolated values of a cell are longer than %d MiB", MaxInterpolated>>20),
				"make the params shorter, or use them less often"))
			return "", false
		}
		out = append(out, text...)
	}
	if f.partial {
		return f.pattern(n, string(out)), all
	}
	return string(out), all
}

// unfilled stands for the `${` of a name that is not filled in yet. No text has this byte, because it is not UTF-8.
const unfilled = "\xff"

// pattern turns a text back into a template that has the names which are not filled in.
func (f *filling) pattern(n *yamltree.Node, text string) string {
	if strings.Contains(text, "$"+unfilled) {
		f.fail(faultAt(CodeParamShape, n, "a param that ends with `$` cannot be right before another name",
			"write a character between the two"))
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "${", "$${"), unfilled, "${")
}

func (n *Names) isParam(name string) bool { return n.Params.Get(name) != nil }

// fail adds an error at the current path.
func (f *filling) fail(d diag.Diagnostic) {
	if len(f.open) > 0 {
		d.Path = cmp.Or(d.Path, yamltree.Path{}.Key("params").Key(f.open[len(f.open)-1]).String())
	}
	d.Path = cmp.Or(d.Path, f.path.String())
	f.faults = append(f.faults, d)
}

// lookup returns the text of a name, or adds an error.
func (f *filling) lookup(n *yamltree.Node, p template.Part) (string, bool) {
	name := p.Text
	if text, ok := textOf(name, f.Axes); ok {
		return text, true
	}
	if v := f.Params.Get(name); v != nil {
		return f.param(n, p, v)
	}
	if help, no := f.Banned[name]; no {
		f.fail(faultIn(CodeUnavailableName, n, p, "`${"+name+"}` cannot be used in `"+f.path.String()+"`", help))
		return "", false
	}
	if text, ok := textOf(name, f.Builtins); ok {
		return text, true
	}
	f.fail(f.undefined(n, p))
	return "", false
}

// param returns the text of a param. It is made once for each cell.
func (f *filling) param(n *yamltree.Node, p template.Part, v *yamltree.Node) (string, bool) {
	name := p.Text
	if known, done := f.params[name]; done {
		return known.text, known.origin != nil
	}
	if at := slices.Index(f.open, name); at >= 0 {
		f.fail(f.cycle(f.open[at:]))
		return "", false
	}
	if f.params == nil {
		f.params = map[string]filledParam{}
	}
	if v.Kind != yamltree.Scalar || v.Type == yamltree.Null {
		f.params[name] = filledParam{} // one error is enough
		what := "a " + v.Kind.String()
		if v.Kind == yamltree.Scalar {
			what = "null"
		}
		d := faultIn(CodeParamShape, n, p, "the param `"+name+"` is "+what+" and cannot be part of a string",
			"give the param a string, a number or a boolean")
		d.Labels = append(d.Labels, label(v, "set here"))
		f.fail(d)
		return "", false
	}
	text, origin, ok := v.Value, v, true
	if v.Has(yamltree.HasTemplate) && !f.partial { // params of a part are filled in already
		f.open = append(f.open, name)
		text, ok = f.text(v)
		f.open, origin = f.open[:len(f.open)-1], f.origin(v)
	}
	if !ok {
		text, origin = "", nil
	}
	f.params[name] = filledParam{text, origin}
	return text, ok
}

func (f *filling) undefined(n *yamltree.Node, p template.Part) diag.Diagnostic {
	trimmed := strings.TrimSpace(p.Text)
	d := faultIn(CodeUndefinedName, n, p, "undefined name `"+p.Text+"`",
		"define `"+trimmed+"` under `params:`, or write `$${"+p.Text+"}` for the text `${"+p.Text+"}`")
	const mostSuggestions = 100 // as many as are printed; each looks at all names
	if len(f.faults) >= mostSuggestions {
		return d
	}
	name, fallback, hasFallback := strings.Cut(trimmed, ":-")
	scope, inner, _ := strings.Cut(strings.TrimPrefix(trimmed, "."), ".")
	switch {
	case hasFallback:
		d.Help = "write `$${` to leave it to a shell, or `${" + name + "}` with `params: { " + name + ": { $default: " +
			fallback + " } }`"
		return d
	case scope == "env" && inner != "":
		d.Help = "tailor reads no environment: define `" + inner + "` under `params:`, and write `${" + inner + "}`"
	case slices.Contains(f.known(), inner): // as in `matrix.edition`
		trimmed = inner
	}
	if near := diag.Nearest(trimmed, f.known()); near != "" {
		d.Help = "did you mean `${" + near + "}`? Write `$${` for a literal `${`"
	}
	return d
}

// known lists all names that can be used.
func (n *Names) known() []string {
	var out []string
	for _, name := range slices.Concat(n.Axes, n.Builtins) {
		if n.Banned[name.Name] == "" {
			out = append(out, name.Name)
		}
	}
	slices.Sort(out)
	if n.Params != nil {
		for _, e := range n.Params.Entries {
			out = append(out, e.Key.Name)
		}
	}
	return out
}

// cycle makes the error about params that need each other. Its place is the param that is defined first.
func (f *filling) cycle(names []string) diag.Diagnostic {
	first := slices.IndexFunc(names, func(name string) bool {
		return !slices.ContainsFunc(names, func(other string) bool { return f.Params.Index(other) < f.Params.Index(name) })
	})
	names = slices.Concat(names[first:], names[:first])
	use := func(param, name string) source.Span { return placeOf(name, f.Params.Get(param)) }
	d := diag.New(CodeParamCycle, use(names[0], names[1%len(names)]), "the param `"+names[0]+"` needs itself",
		"write it without `${"+names[0]+"}`")
	d.Path = yamltree.Path{}.Key("params").Key(names[0]).String()
	for i, name := range names[1:] {
		next := names[(i+2)%len(names)]
		d.Labels = append(d.Labels, diag.Label{Span: use(name, next), Text: "`" + name + "` needs `" + next + "`"})
	}
	if len(names) > 1 {
		d.Notes = []string{"through " + diag.List(names[1:])}
		d.Help = "write one of these params without the others"
	}
	return d
}

// placeOf returns the first place where a template uses a name, or the whole template.
func placeOf(name string, n *yamltree.Node) source.Span {
	parts, _ := template.Parse(nil, n.Value)
	i := slices.IndexFunc(parts, func(p template.Part) bool { return p.IsName && p.Text == name })
	if i < 0 {
		return n.Span
	}
	return namePlace(n, parts[i].Nth)
}

// origin returns the value that gives a template its type: the param, if the template is a plain `${PARAM}` and nothing
// else. The template must have been filled in.
func (n *Names) origin(pattern *yamltree.Node) *yamltree.Node {
	name, starts := strings.CutPrefix(pattern.Value, "${")
	if name, ends := strings.CutSuffix(name, "}"); starts && ends && pattern.Style == yamltree.Plain {
		return cmp.Or(n.params[name].origin, pattern)
	}
	return pattern
}

// asWritten returns the text of a value as the file has it. Other than the merged value, it still has the names that a
// part filled in.
func asWritten(n *yamltree.Node) *yamltree.Node {
	at := n.Span
	if n.Style == yamltree.Literal || n.Style == yamltree.Folded {
		at.Start += strings.IndexByte(at.Text(), '\n') + 1 // the header may hold a comment
	}
	return yamltree.NewScalar(at.Text(), yamltree.String, yamltree.Plain, at)
}
