package render

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// overrideReason is the Reason of the layers that `--set` adds.
const overrideReason = "--set"

// override is one `--set NAME=VALUE`. In each cell that has the param, it is a last layer with
// `params: { NAME: { $set: VALUE } }`, so the merge and its history need no special case.
type override struct {
	arg, name Arg
	// The value is a string in asString. In asWritten it is a number or a boolean if YAML reads it as one.
	asString, asWritten *directives.Layer
}

// parseOverrides reads the arguments of `--set`. Of several for one name, the last one wins.
func parseOverrides(args []Arg) (overrides []*override, found []diag.Diagnostic) {
	for _, arg := range args {
		if !arg.Span.IsCommandLine() { // that is how values of `--set` are recognized
			arg.Span = source.NewCommandLine(arg.Value).Whole()
		}
		name, text, ok := strings.Cut(arg.Value, "=")
		switch {
		case !ok || name == "":
			found = append(found, diag.New(CodeOverride, arg.Span, "`--set` needs a name and a value",
				"write `--set NAME=VALUE`, such as `--set version=1.2.3`"))
		case !utf8.ValidString(text):
			found = append(found, diag.New(CodeOverride, arg.Span, "the value of `"+name+"` is not UTF-8",
				"convert it to UTF-8, the encoding of the configs"))
		default:
			overrides = slices.DeleteFunc(overrides, func(o *override) bool { return o.name.Value == name })
			overrides = append(overrides, newOverride(arg, name, text))
		}
	}
	return overrides, found
}

// newOverride builds the layers for arg, which is `name=text`.
func newOverride(arg Arg, name, text string) *override {
	o := &override{arg: arg, name: Arg{Value: name, Span: arg.Part(0, len(name))}}
	at := arg.Part(len(name)+1, len(arg.Value))
	layer := func(value *yamltree.Node) *directives.Layer {
		return &directives.Layer{Root: nestUnder(value, "params", name, directives.KeySet), Reason: overrideReason}
	}
	style := yamltree.Plain
	if text == directives.KeyUnset {
		style = yamltree.DoubleQuoted
	}
	o.asString = layer(yamltree.NewString(template.Escape(text), style, at))
	o.asWritten = o.asString
	n, _ := yamltree.Parse(source.New("", []byte(text))) // what is not YAML is a string
	if !n.IsNull() && n.Kind == yamltree.Scalar && n.Type != yamltree.String && n.Value == text {
		o.asWritten = layer(yamltree.NewScalar(text, n.Type, yamltree.Plain, at))
	}
	return o
}

// nestUnder wraps n in one map for each of keys: nestUnder(n, "a", "b") is `{ a: { b: n } }`.
func nestUnder(n *yamltree.Node, keys ...string) *yamltree.Node {
	for _, name := range slices.Backward(keys) {
		n = yamltree.NewMap([]yamltree.Entry{{Key: &yamltree.Key{Name: name, Span: n.Span}, Value: n}}, n.Span)
	}
	return n
}

// applyOverrides adds a layer for each `--set` of a param that the cell declares, and runs the setup phase again. It
// adds an error if such a param has `$force`.
func (c *Cell) applyOverrides(m *directives.Merger) {
	declared := c.setup.Get("params")
	for _, o := range c.Image.w.overrides {
		switch {
		case declared.Get(o.name.Value) == nil:
		case isStringParam(declared, o.name.Value):
			c.overrides = append(c.overrides, o.asString)
		default:
			c.overrides = append(c.overrides, o.asWritten)
		}
	}
	if c.overrides == nil {
		return
	}
	c.setup = c.merge(m, setupPhase)
	for _, o := range c.Image.w.overrides {
		if n := c.setup.Get("params").Get(o.name.Value); n != nil && !n.Span.IsCommandLine() {
			d := diag.New(CodeOverride, o.name.Span, "the param `"+o.name.Value+"` has `$force`, so it cannot be overridden",
				"remove the `$force`, or omit this `--set`")
			d.Labels = append(d.Labels, n.Label("forced here"))
			c.add(d)
		}
	}
}

// isStringParam reports whether a param is declared as a string. One that is just `${other}` has the type of that
// other param.
func isStringParam(params *yamltree.Node, name string) bool {
	n := params.Get(name)
	for range params.Entries { // a cycle is reported elsewhere
		used := directives.UsedNames(n)
		if len(used) != 1 || n.Style != yamltree.Plain || n.Value != template.Ref(used[0]) || params.Get(used[0]) == nil {
			break
		}
		n = params.Get(used[0])
	}
	return n.Type == yamltree.String
}

// Overrides returns the arguments of `--set` that apply to the cell, see [OpenOptions].
func (c *Cell) Overrides() (args []Arg) {
	for _, o := range c.Image.w.overrides {
		if slices.Contains(c.overrides, o.asString) || slices.Contains(c.overrides, o.asWritten) {
			args = append(args, o.arg)
		}
	}
	return args
}

// checkOverrides reports the names of `--set` that are not params. A param of an image that is not selected is no
// error, because all jobs of a pipeline get the same arguments.
func (w *Workspace) checkOverrides(report *diag.Report) {
	isUnknown := func(o *override) bool { return !slices.Contains(w.ParamNames(), o.name.Value) }
	if w.unreadable || !slices.ContainsFunc(w.overrides, isUnknown) || !w.LoadAll() && w.report.HasErrors() {
		return
	}
	for _, o := range w.overrides {
		if isUnknown(o) {
			report.Add(w.unknownParam(o))
		}
	}
}

// unknownParam returns the error for a `--set` whose name is not a declared param.
func (w *Workspace) unknownParam(o *override) diag.Diagnostic {
	name := o.name.Value
	hasAxis := func(img *Image) bool { return slices.Contains(img.Matrix.AxisNames(), name) }
	if name == matrix.ArchAxis || slices.ContainsFunc(w.Images, hasAxis) {
		return diag.New(CodeOverride, o.name.Span, "`"+name+"` is an axis, not a param",
			"to select the cells that have this value, write `--select "+o.arg.Value+"`")
	}
	help := "declare it with a default value under `params:` in image.yaml or tailor.yaml"
	if strings.Contains(name, ".") {
		help = "`--set` cannot set a path in the config; declare a param under `params:`, and use it there as `${NAME}`"
	}
	return diag.New(CodeOverride, o.name.Span, "unknown param `"+name+"`", diag.Suggest(name, w.ParamNames(), help))
}

// ParamNames returns the sorted names of the params in tailor.yaml, in the image definitions, and in the fragments that
// are loaded so far.
func (w *Workspace) ParamNames() (names []string) {
	var add func(params *yamltree.Node)
	add = func(params *yamltree.Node) {
		for _, e := range cmp.Or(params, &yamltree.Node{}).Entries {
			if strings.HasPrefix(e.Key.Name, "$") { // such as `$default` around all params
				add(e.Value)
			} else {
				names = append(names, e.Key.Name)
			}
		}
	}
	add(w.params)
	for _, img := range w.Images {
		add(img.node.Get("params"))
		for _, doc := range img.Documents() {
			add(doc.Get("params"))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
