package keycheck

import (
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// hasShape reports whether Image Customizer's YAML decoder accepts n for the type t, ignoring the items and entries of
// n.
func hasShape(n *yamltree.Node, t *ic.Type) bool {
	switch {
	case n.Kind == yamltree.Map:
		return t.Shape == ic.Map
	case n.Kind == yamltree.List:
		return t.Shape == ic.List
	case t.Shape == ic.Text || t.OrText || n.Type == yamltree.Null:
		return true
	case t.Shape == ic.Integer:
		return n.Type == yamltree.Int || n.Type == yamltree.Float // the decoder drops the fraction
	}
	return t.Shape == ic.Boolean && (n.Type == yamltree.Bool || isYAML11Bool(n.Value))
}

// isYAML11Bool reports whether text is a boolean only in YAML 1.1, such as `yes`. The decoder accepts these where it
// expects a boolean.
func isYAML11Bool(text string) bool {
	return slices.Contains(strings.Fields("y Y yes Yes YES on On ON n N no No NO off Off OFF"), text)
}

// wrongShape reports a value that does not have the shape of its type. key is nil for an item.
func (c *Checker) wrongShape(n *yamltree.Node, key *yamltree.Key, t *ic.Type) {
	want := [...]string{
		ic.Text: "a string", ic.Integer: "a number", ic.Boolean: "a boolean", ic.List: "a list", ic.Map: "a map",
	}[t.Shape]
	if t.OrText {
		want += " or a string"
	}
	got := "a string"
	switch {
	case n.Kind != yamltree.Scalar:
		got = "a " + n.Kind.String()
	case n.Type == yamltree.Bool:
		got = "a boolean"
	case n.Type == yamltree.Int || n.Type == yamltree.Float:
		got = "a number"
	}
	c.warn(n, diag.Diagnostic{
		Code: CodeShape, Message: "`" + c.displayPath() + "` must be " + want + ", not " + got, Labels: labelOf(n, key),
		Help: shapeHelp(n, key, t),
	})
}

// shapeHelp says how to write a value with the shape of its type.
func shapeHelp(n *yamltree.Node, key *yamltree.Key, t *ic.Type) string {
	switch {
	case t.Shape == ic.List:
		return listHelp(n, key, t)
	case len(n.Items) == 1 && resemblesType(n.Items[0], t):
		return "write the item without the list around it: remove the `- ` or the brackets"
	case t.Shape == ic.Map:
		return mapHelp(n, key, t)
	case t.Shape == ic.Boolean:
		return booleanHelp(n)
	case t.Shape == ic.Integer:
		return numberHelp(n)
	case t.Values != nil || t.Syntax != nil:
		return "write " + allowedValues(t)
	case n.Kind == yamltree.Map && key == nil:
		return "write the item as a string, without a key; put quotes around a string that contains `: `"
	}
	return "write a single string"
}

// listHelp returns the help for n, the value of key, which should be a list of the type t.
func listHelp(n *yamltree.Node, key *yamltree.Key, t *ic.Type) string {
	switch {
	case n.Kind == yamltree.Map && resemblesType(n, t.Item):
		return "put `- ` before `" + n.Entries[0].Key.Name + "`, and indent the other keys of the item to match"
	case t.Item.Shape == ic.Map:
		return "write a list of maps; their keys are " + diag.List(t.Item.KeyNames())
	case canShowInHelp(n) && n.Type != yamltree.Bool && !strings.ContainsAny(n.Value, " ,"):
		return "write `" + key.Name + ": [" + flowText(n) + "]`"
	}
	return "write a list: each item on its own line, with `- ` before it"
}

// mapHelp returns the help for n, which should be a map of the type t. Where it can, it suggests the key of t that n
// belongs below. key is the key of n, or nil for a list item.
func mapHelp(n *yamltree.Node, key *yamltree.Key, t *ic.Type) string {
	if t.Keys == nil {
		return "write a line `NAME: VALUE` for each entry, without `- `"
	}
	var candidates []string // the keys that the value may have been meant for
	for _, k := range t.Keys {
		isName := key == nil && k.Name == t.Keys[0].Name && (k.Name == "name" || k.Name == "path")
		isMainList := k.Type.Shape == ic.List && !strings.HasSuffix(k.Name, ic.ListFilesSuffix)
		if resemblesType(n, k.Type) && (len(t.Keys) == 1 || isName || isMainList) {
			candidates = append(candidates, k.Name)
		}
	}
	switch {
	case candidates == nil:
		return "write a map; its keys are " + diag.List(t.KeyNames())
	case !canShowInHelp(n):
		return "put the " + n.Kind.String() + " below the key " + diag.Either(candidates)
	case key == nil:
		return "write `{ " + itemKey(n, t, candidates[0]) + ": " + flowText(n) + " }` as the item"
	}
	return "write `" + key.Name + ": { " + candidates[0] + ": " + flowText(n) + " }`"
}

// itemKey returns the key for the scalar n in an item of the type t: usual, or `content` if n is a command and not the
// path of a script.
func itemKey(n *yamltree.Node, t *ic.Type, usual string) string {
	if usual == "path" && t.Get("content") != nil && strings.Contains(n.Value, " ") {
		return "content"
	}
	return usual
}

// booleanHelp returns the help for n, which should be a boolean.
func booleanHelp(n *yamltree.Node) string {
	switch {
	case n.Kind == yamltree.Scalar && template.Is(n.Span.Text()):
		return "`${param}` is a boolean only if the param is one, and if it is the whole value and has no quotes"
	case n.Kind == yamltree.Scalar && n.Style != yamltree.Plain:
		return "write `true` or `false`, without quotes"
	}
	return "write `true` or `false`"
}

// numberHelp returns the help for n, which should be an integer.
func numberHelp(n *yamltree.Node) string {
	switch _, err := strconv.Atoi(n.Value); {
	case err != nil:
		return "write a whole number"
	case template.Is(n.Span.Text()):
		return "`${param}` is a number only if the param is one, and if it is the whole value and has no quotes"
	}
	return "write it without quotes"
}

// canShowInHelp reports whether a help can repeat the text of n: n is a scalar on one line of a YAML file, and not a
// `${param}` that has become a number or a boolean, which would be a string in the quotes that it needs there.
func canShowInHelp(n *yamltree.Node) bool {
	return n.Kind == yamltree.Scalar && n.Style != yamltree.Whole && !strings.Contains(n.Span.Text(), "\n") &&
		(n.Type == yamltree.String || !template.Is(n.Span.Text()))
}

// flowText returns the source text of the scalar n, with its `${...}`, quoted if that is needed inside `[ ]` or `{ }`.
func flowText(n *yamltree.Node) string {
	if n.Style != yamltree.Plain || n.Span.IsZero() {
		return n.Span.Text()
	}
	return yamledit.Flow(yamltree.NewScalar(n.Span.Text(), n.Type, yamltree.Plain, n.Span))
}
