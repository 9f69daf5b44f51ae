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

// MaxInterpolated limits the total size, in bytes, of the strings that filling in names produces for one tree.
const MaxInterpolated = 4 << 20

// Names holds the values of `${name}` in a cell. Axes take precedence over params, and params over built-ins. It is not
// safe for concurrent use.
type Names struct {
	Axes, Builtins []Name
	// Params is the merged `params` map, or nil.
	Params *yamltree.Node
	// Banned maps the built-ins that have no value yet to a help text that says what to write instead.
	Banned map[string]string

	paramsOnly bool                           // fill in only a part's params; the result is still a template
	paramCache map[string]filledParam         // an entry is zero if the param has a fault
	valueCache map[*yamltree.Node]filledValue // by template node; nil unless Follow was called
	warnings   []diag.Diagnostic
}

// filledParam is a param with its names filled in.
type filledParam struct {
	text       string
	typeSource *yamltree.Node // see [Names.typeSource]
}

// Name is a name and its text.
type Name struct{ Name, Text string }

// lookupName returns the text of name in names, and whether it was found.
func lookupName(name string, names []Name) (string, bool) {
	for _, n := range names {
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
	f := n.newFiller(root)
	return f.fillValue(tree), f.faults
}

// CheckParams returns the faults that [Names.Fill] finds in the params, also in those that nothing uses.
func (n *Names) CheckParams() []diag.Diagnostic {
	if !n.Params.Has(yamltree.HasTemplate) {
		return nil
	}
	f := n.newFiller("params")
	for _, e := range n.Params.Entries {
		f.path = append(f.path[:1], yamltree.Step{Key: e.Key.Name, Index: -1})
		if e.Value.Kind != yamltree.Scalar {
			f.fillValue(e.Value)
		} else if e.Value.Has(yamltree.HasTemplate) {
			f.fillText(e.Value)
		}
	}
	return f.faults
}

// newFiller returns a filler with a full budget. root is the first key of the paths in its messages.
func (n *Names) newFiller(root string) *filler {
	path := append(make(yamltree.Path, 0, 4), yamltree.Step{Key: root, Index: -1})
	return &filler{Names: n, path: path, budget: MaxInterpolated}
}

// filler is the state of [Names.Fill].
type filler struct {
	*Names

	path       yamltree.Path // of the current value
	paramStack []string      // the params that are being filled in, outermost first
	budget     int           // bytes that remain of MaxInterpolated
	faults     []diag.Diagnostic
}

// fillText returns the string n with its names filled in. It returns false if the template is malformed, a name has no
// value, or the budget is exceeded.
func (f *filler) fillText(n *yamltree.Node) (string, bool) {
	var buf [5]template.Part
	parts, bad := template.Parse(buf[:0], n.Value)
	if bad != nil {
		f.fail(templateFault(n, *bad))
		return "", false
	}
	out := make([]byte, 0, 128) // on the stack
	allOK := true
	for _, p := range parts {
		text := p.Text
		ok := true
		switch {
		case p.IsName && f.paramsOnly && !f.hasParam(p.Text):
			text = unfilledMark + p.Text + "}"
		case p.IsName:
			text, ok = f.resolveName(n, p)
			f.checkIndent(n, p, out, text)
		}
		allOK = allOK && ok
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
	if f.paramsOnly {
		return f.toTemplate(n, string(out)), allOK
	}
	return string(out), allOK
}

// unfilledMark is a placeholder for the `${` of a name that is not filled in yet. It is invalid UTF-8, so it cannot
// occur in any text.
const unfilledMark = "\xff"

// toTemplate turns text, the partly filled string n, back into a template: it escapes each literal `${`, and restores
// the `${` of the names that were not filled in.
func (f *filler) toTemplate(n *yamltree.Node, text string) string {
	if strings.Contains(text, "$"+unfilledMark) {
		f.fail(faultAt(CodeParamShape, n, "a param that ends with `$` cannot be directly followed by another `${...}`",
			"write a character between the two"))
	}
	return strings.ReplaceAll(strings.ReplaceAll(text, "${", "$${"), unfilledMark, "${")
}

// hasParam reports whether `params` defines name, even if an axis has the same name.
func (n *Names) hasParam(name string) bool { return n.Params.Get(name) != nil }

// fail records d. If d has no path, it gets that of the param being filled in, or else the current path.
func (f *filler) fail(d diag.Diagnostic) {
	if len(f.paramStack) > 0 {
		d.Path = cmp.Or(d.Path, yamltree.Path{}.Key("params").Key(f.paramStack[len(f.paramStack)-1]).String())
	}
	d.Path = cmp.Or(d.Path, f.path.String())
	f.faults = append(f.faults, d)
}

// resolveName returns the text of the name p in the template n, trying axes, params and built-ins in that order. If the
// name has no value, it records an error and returns false.
func (f *filler) resolveName(n *yamltree.Node, p template.Part) (string, bool) {
	name := p.Text
	if text, ok := lookupName(name, f.Axes); ok {
		return text, true
	}
	if v := f.Params.Get(name); v != nil {
		return f.resolveParam(n, p, v)
	}
	if help, no := f.Banned[name]; no {
		f.fail(faultAtName(CodeUnavailableName, n, p, "`${"+name+"}` cannot be used in `"+f.path.String()+"`", help))
		return "", false
	}
	if text, ok := lookupName(name, f.Builtins); ok {
		return text, true
	}
	f.fail(f.undefinedFault(n, p))
	return "", false
}

// resolveParam returns the text of the param that p names in the template n: its value v, with the names in v filled
// in. The result is cached for the cell.
func (f *filler) resolveParam(n *yamltree.Node, p template.Part, v *yamltree.Node) (string, bool) {
	name := p.Text
	if known, done := f.paramCache[name]; done {
		return known.text, known.typeSource != nil
	}
	if at := slices.Index(f.paramStack, name); at >= 0 {
		f.fail(f.cycleFault(f.paramStack[at:]))
		return "", false
	}
	if f.paramCache == nil {
		f.paramCache = map[string]filledParam{}
	}
	if v.Kind != yamltree.Scalar || v.Type == yamltree.Null {
		f.paramCache[name] = filledParam{} // one error is enough
		what := "a " + v.Kind.String()
		if v.Kind == yamltree.Scalar {
			what = "null"
		}
		d := faultAtName(CodeParamShape, n, p, "the param `"+name+"` is "+what+" and cannot be part of a string",
			"give the param a string, a number or a boolean")
		d.Labels = append(d.Labels, label(v, "set here"))
		f.fail(d)
		return "", false
	}
	text := v.Value
	typeSource := v
	ok := true
	if v.Has(yamltree.HasTemplate) && !f.paramsOnly { // params of a part are filled in already
		f.paramStack = append(f.paramStack, name)
		text, ok = f.fillText(v)
		typeSource = f.typeSource(v)
		f.paramStack = f.paramStack[:len(f.paramStack)-1]
	}
	if !ok {
		text = ""
		typeSource = nil
	}
	f.paramCache[name] = filledParam{text, typeSource}
	return text, ok
}

// undefinedFault returns the error for the undefined name p in the template n. Its help suggests a similar name, or
// what to write for the syntax of other tools, such as `${a:-b}` and `${env.A}`.
func (f *filler) undefinedFault(n *yamltree.Node, p template.Part) diag.Diagnostic {
	trimmed := strings.TrimSpace(p.Text)
	d := faultAtName(CodeUndefinedName, n, p, "undefined name `"+p.Text+"`",
		"define `"+trimmed+"` under `params:`, or write `$${"+p.Text+"}` for the text `${"+p.Text+"}`")
	const mostSuggestions = 100 // no more errors are printed, and each suggestion scans all names
	if len(f.faults) >= mostSuggestions {
		return d
	}
	name, fallback, hasFallback := strings.Cut(trimmed, ":-")
	scope, inner, _ := strings.Cut(strings.TrimPrefix(trimmed, "."), ".")
	switch {
	case hasFallback && slices.Contains(f.available(), name):
		d.Help = "write `${" + name + "}`, which always has a value, or `$${` to leave it to a shell"
		return d
	case hasFallback:
		d.Help = "write `$${` to leave it to a shell, or `${" + name + "}` with `params: { " + name + ": { $default: " +
			quoteForFlow(fallback) + " } }`"
		return d
	case scope == "env" && inner != "":
		d.Help = "tailor does not read environment variables: define `" + inner + "` under `params:`, write `${" + inner +
			"}`, and pass its value with `--set`"
	case slices.Contains(f.available(), inner): // as in `matrix.edition`
		trimmed = inner
	}
	if near := diag.Nearest(trimmed, f.available()); near != "" {
		d.Help = "did you mean `${" + near + "}`? Write `$${` for a literal `${`"
	}
	return d
}

// available lists all names that can be used.
func (n *Names) available() []string {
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

// cycleFault returns the error for a cycle of params, each of which uses the next. It points at the param that is
// defined first.
func (f *filler) cycleFault(names []string) diag.Diagnostic {
	first := slices.IndexFunc(names, func(name string) bool {
		return !slices.ContainsFunc(names, func(other string) bool { return f.Params.Index(other) < f.Params.Index(name) })
	})
	names = slices.Concat(names[first:], names[:first])
	use := func(param, name string) source.Span { return nameSpan(name, f.Params.Get(param)) }
	d := diag.New(CodeParamCycle, use(names[0], names[1%len(names)]), "the param `"+names[0]+"` refers to itself",
		"write it without `${"+names[0]+"}`")
	d.Path = yamltree.Path{}.Key("params").Key(names[0]).String()
	for i, name := range names[1:] {
		next := names[(i+2)%len(names)]
		d.Labels = append(d.Labels, diag.Label{Span: use(name, next), Text: "`" + name + "` refers to `" + next + "`"})
	}
	if len(names) > 1 {
		d.Notes = []string{"through " + diag.List(names[1:])}
		d.Help = "break the cycle by giving one of these params a literal value"
	}
	return d
}

// nameSpan returns the span of the first `${name}` in the template n, or the span of n if there is none.
func nameSpan(name string, n *yamltree.Node) source.Span {
	parts, _ := template.Parse(nil, n.Value)
	i := slices.IndexFunc(parts, func(p template.Part) bool { return p.IsName && p.Text == name })
	if i < 0 {
		return n.Span
	}
	return nthNameSpan(n, parts[i].Nth)
}

// typeSource returns the node that determines the type of a template's result. If tmpl is exactly an unquoted
// `${PARAM}`, that is the param's value, so that a number remains a number; otherwise it is tmpl. tmpl must have been
// filled in already.
func (n *Names) typeSource(tmpl *yamltree.Node) *yamltree.Node {
	name, starts := strings.CutPrefix(tmpl.Value, "${")
	if name, ends := strings.CutSuffix(name, "}"); starts && ends && tmpl.Style == yamltree.Plain {
		return cmp.Or(n.paramCache[name].typeSource, tmpl)
	}
	return tmpl
}

// scalarAsWritten returns n with the text that its author wrote. If `$use` has passed `port: 22` to a part, the value
// of n may be `listen 22`, while the result is `listen ${port}`.
func scalarAsWritten(n *yamltree.Node) *yamltree.Node {
	at := n.Span
	if n.Style == yamltree.Literal || n.Style == yamltree.Folded {
		at.Start += strings.IndexByte(at.Text(), '\n') + 1 // the header may hold a comment
	}
	return yamltree.NewScalar(at.Text(), yamltree.String, yamltree.Plain, at)
}
