package render

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// faults collects diagnostics. Its methods decode and validate values from the nodes of tailor.yaml, image.yaml and
// fragments, and add an error for each invalid value. A method named after a key, such as features, decodes that key.
type faults struct {
	diags []diag.Diagnostic
	// merged is true if the nodes may come from several files. Errors then show the whole node, with its includes.
	merged bool
}

func (f *faults) add(ds ...diag.Diagnostic) { f.diags = append(f.diags, ds...) }

// fail adds an error at a node.
func (f *faults) fail(code diag.Code, n *yamltree.Node, message, help string, more ...diag.Label) {
	at := diag.Label{Span: headSpan(n)}
	if f.merged {
		at = n.Label("")
	}
	f.add(diag.Diagnostic{Code: code, Message: message, Help: help, Labels: append([]diag.Label{at}, more...)})
}

// failAt adds an error at a span.
func (f *faults) failAt(code diag.Code, at source.Span, message, help string, more ...diag.Label) {
	d := diag.New(code, at, message, help)
	d.Labels = append(d.Labels, more...)
	f.add(d)
}

// checkUnique adds an error for each repeated name. message has a %s for the name.
func (f *faults) checkUnique(names []Arg, message, help string) {
	first := map[string]source.Span{}
	for _, name := range names {
		at, ok := first[name.Value]
		if !ok {
			first[name.Value] = name.Span
			continue
		}
		f.failAt(CodeDuplicateName, name.Span, fmt.Sprintf(message, name.Value), help,
			diag.Label{Span: at, Text: "first here"})
		f.diags[len(f.diags)-1].Labels[0].Text = "again here"
	}
}

// hasError reports whether ds contains an error, as opposed to only warnings.
func hasError(ds []diag.Diagnostic) bool {
	return slices.ContainsFunc(ds, func(d diag.Diagnostic) bool { return d.Severity == diag.Error })
}

// keySpec lists the keys that a YAML map may have, and what errors about other keys say.
type keySpec struct {
	where string // names the map in messages, such as "a fragment"
	names []string
	moved map[string]string // for a misplaced key, where it belongs instead
	help  string            // if set, the help for every unknown key
}

// hasTypoOf reports whether the map n has an unknown key that is probably a misspelling of one of intended.
func (k keySpec) hasTypoOf(n *yamltree.Node, intended ...string) bool {
	return slices.ContainsFunc(n.Keys(), func(key string) bool {
		return !slices.Contains(k.names, key) && slices.Contains(intended, diag.Nearest(key, k.names))
	})
}

// ConfigKeys are the main keys of a config of Image Customizer.
var ConfigKeys = ic.MainSections

// checkKeys adds an error for each key of the map n that k does not allow, and returns n. It returns nil if n is null.
// If n is not a map, it adds an error that calls it name, and returns nil.
func (f *faults) checkKeys(n *yamltree.Node, name string, k keySpec) *yamltree.Node {
	if n.IsNull() || !f.expectKind(yamltree.Map, n, name) {
		return nil
	}
	for _, e := range n.Entries {
		key := e.Key.Name
		if slices.Contains(k.names, key) {
			continue
		}
		help := cmp.Or(k.help, k.directiveHelp(key), k.unknownKeyHelp(e))
		f.failAt(CodeUnknownKey, e.Key.Span, "unknown key `"+key+"` in "+k.where, help)
	}
	return n
}

// unknownKeyHelp returns the help for the error about e, an entry with an unknown key.
func (k keySpec) unknownKeyHelp(e yamltree.Entry) string {
	key := e.Key.Name
	hasConfig := slices.Contains(k.names, "config")
	switch movedTo, isMoved := k.moved[key]; {
	case isMoved:
		return "`" + key + "` belongs in " + movedTo
	case hasConfig && slices.Contains(ConfigKeys, key) && (key != "output" || e.Value.Kind == yamltree.Map):
		return "put `" + key + "` below `config:`"
	case hasConfig && ic.SectionOf(key) != "" && habit.KeyHelp(key) == "":
		return "move it into the config: `config: { " + ic.SectionOf(key) + ": { " + key + ": ... } }`"
	case hasConfig && isIncludeOfCells(e):
		return habit.KeyHelp("only")
	case slices.Contains([]string{"enabled: true", "disabled: false"}, key+": "+e.Value.Value):
		return "remove it, since everything is enabled unless it has `skip: true`"
	case k.otherToolHelp(key) != "":
		return k.otherToolHelp(key)
	case hasConfig:
		return diag.Suggest(key, k.names, "move it under `config:` if it is a key of Image Customizer; otherwise remove it")
	}
	return diag.Suggest(key, k.names, "the keys are "+diag.List(k.names))
}

// directiveHelp returns the help for a directive at the top of a definition or a fragment, and "" for any other key.
func (k keySpec) directiveHelp(key string) string {
	isKey := func(d directives.Directive) bool { return d.Name == key }
	readsFile := key == directives.KeyUse || key == directives.KeyInclude // these have a help among the habits
	if readsFile || !slices.Contains(k.names, "config") || !slices.ContainsFunc(directives.Table(), isKey) {
		return ""
	}
	return "a directive cannot apply to a whole file; write `" + key + "` at each value that it should apply to"
}

// isIncludeOfCells reports whether e is an `include` with a list of maps, as in the matrix of a CI system.
func isIncludeOfCells(e yamltree.Entry) bool {
	return e.Key.Name == "include" && len(e.Value.Items) > 0 && e.Value.Items[0].Kind == yamltree.Map
}

// otherToolHelp returns the help for a top-level key that comes from the syntax of another tool, or "".
func (k keySpec) otherToolHelp(key string) string {
	h, _ := habit.Find(key, habit.Key)
	isForImages := h.Ours != "" && !strings.HasPrefix(h.Ours, "params:")
	switch {
	case k.moved["config"] == "" && !slices.Contains(k.names, "config"): // it is not the top of a file
		return ""
	case k.moved["config"] != "" && isForImages && !strings.Contains(h.Says, "image.yaml"):
		return "in image.yaml, " + habit.KeyHelp(key)
	}
	return habit.KeyHelp(key)
}

// get returns the value at key in n, or nil if it is missing or null. If the value is not of the kind want, get adds an
// error and returns nil.
func (f *faults) get(n *yamltree.Node, key string, want yamltree.Kind) *yamltree.Node {
	v := n.Get(key)
	if v.IsNull() || !f.expectKind(want, v, key) {
		return nil
	}
	return v
}

// expectKind reports whether n is of the kind want and not null. If not, it adds an error that calls the value name.
func (f *faults) expectKind(want yamltree.Kind, n *yamltree.Node, name string) bool {
	if n.Kind == want && !n.IsNull() {
		return true
	}
	kind := want.String()
	help := "write keys and values below `" + name + ":`"
	switch want {
	case yamltree.List:
		help = "write `" + name + ": [...]`, or one `- ` line for each item"
	case yamltree.Scalar:
		kind = "string"
		help = "write `" + name + ": VALUE` on one line"
	case yamltree.Map:
		examples := map[string]string{"base": "path: core.vhdx", "matrix": "edition: [home, pro]", "params": "size: 4G"}
		if examples[name] != "" {
			help += ", such as `" + examples[name] + "`"
		}
		if strings.HasSuffix(name, ".yaml") && strings.HasSuffix(n.Value, ".yaml") {
			help = "if this file should be a link, check it out with `git config core.symlinks true`"
		}
	}
	f.fail(CodeWrongShape, n, "`"+name+"` must be a "+kind+", not "+describeNode(n), help)
	return false
}

// choice returns the string at key in n, which must be one of words, see expectOneOf. It returns "" if the key is
// missing, or after an error.
func (f *faults) choice(n *yamltree.Node, key string, words []string, message, help string) string {
	v := f.get(n, key, yamltree.Scalar)
	if v == nil || !f.expectOneOf(v, words, message, help) {
		return ""
	}
	return v.Value
}

// expectOneOf reports whether the value of n is one of words. If not, it adds an error that starts with message, such
// as "unknown operation".
func (f *faults) expectOneOf(n *yamltree.Node, words []string, message, help string) bool {
	if slices.Contains(words, n.Value) {
		return true
	}
	f.fail(CodeBadValue, n, message+" `"+n.Value+"`", diag.Suggest(n.Value, words, help))
	return false
}

// expectArch reports whether the value of n is a known architecture. If not, it adds an error.
func (f *faults) expectArch(n *yamltree.Node) bool {
	return f.expectOneOf(n, matrix.Arches, "unknown architecture", "write `amd64` or `arm64`")
}

// stringList decodes n, the value of the key name, as a list of strings. It returns nil only if n is missing or null.
func (f *faults) stringList(n *yamltree.Node, name string) []Arg {
	if n.IsNull() {
		return nil
	}
	out := []Arg{}
	if !f.expectKind(yamltree.List, n, name) {
		return out
	}
	for _, item := range n.Items {
		if item.Kind == yamltree.Scalar && !item.IsNull() {
			out = append(out, scalarArg(item))
			continue
		}
		f.fail(CodeWrongShape, item, "an item of `"+name+"` must be a string, not "+describeNode(item),
			"write a string, with quotes around special characters")
	}
	return out
}

// stringOrList decodes n, the value of the key name, as one string or a list of strings.
func (f *faults) stringOrList(n *yamltree.Node, name string) []Arg {
	if n.Kind == yamltree.List {
		return f.stringList(n, name)
	}
	if !f.expectKind(yamltree.Scalar, n, name) {
		return nil
	}
	return []Arg{scalarArg(n)}
}

// scalarArg returns the value and the source location of the scalar n as an Arg.
func scalarArg(n *yamltree.Node) Arg { return Arg{Value: n.Value, Span: n.Span} }

// mapList returns the maps in the list at key in n, and adds an error for each other item. what names an item in
// messages, such as "a selector".
func (f *faults) mapList(n *yamltree.Node, key, what, help string) []*yamltree.Node {
	list := f.get(n, key, yamltree.List)
	if list == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(list.Items), func(item *yamltree.Node) bool {
		if item.Kind != yamltree.Map {
			f.fail(CodeWrongShape, item, what+" must be a map, not "+describeNode(item), help)
		}
		return item.Kind != yamltree.Map
	})
}

// getBool returns the boolean at key in n, or false if it is missing. It adds an error for any other value.
func (f *faults) getBool(n *yamltree.Node, key string) bool {
	v := n.Get(key)
	if !v.IsNull() && (v.Kind != yamltree.Scalar || v.Type != yamltree.Bool) {
		got := describeNode(v)
		help := "write `true` or `false` directly; `" + key + "` takes no directive and no `${...}`"
		switch strings.ToLower(v.Value) {
		case "true", "yes", "y", "on", "1":
			help = "write `" + key + ": true`"
		case "false", "no", "n", "off", "0":
			help = "write `" + key + ": false`"
		}
		if v.Kind == yamltree.Scalar && v.Type == yamltree.String {
			got = "the string " + got
		}
		f.fail(CodeWrongShape, v, "`"+key+"` must be `true` or `false`, not "+got, help)
	}
	return isTrue(v)
}

// isTrue reports whether a node is `true`, `True` or `TRUE`.
func isTrue(n *yamltree.Node) bool {
	return n != nil && n.Kind == yamltree.Scalar && n.Type == yamltree.Bool && strings.EqualFold(n.Value, "true")
}

// describeNode describes n for a message: "a map", "a list", "null", or a scalar's value in backquotes.
func describeNode(n *yamltree.Node) string {
	switch {
	case n.Kind != yamltree.Scalar:
		return "a " + n.Kind.String()
	case n.IsNull():
		return "null"
	}
	return "`" + n.Value + "`"
}

// headSpan returns the span at which an error about n points: the first key of a map, the start of the first item of a
// list, or else all of n.
func headSpan(n *yamltree.Node) source.Span {
	switch {
	case n.Kind == yamltree.Map && len(n.Entries) > 0 && n.Via == nil:
		return n.Entries[0].Key.Span
	case n.Kind == yamltree.List && len(n.Items) > 0:
		return headSpan(n.Items[0])
	}
	return n.Span
}
