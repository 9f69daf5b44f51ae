package configschema

import (
	"slices"
	"strconv"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"tailor/internal/diag"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// typeMessage returns the message for a value n that violates `type`.
func typeMessage(k *kind.Type, n *yamltree.Node) string {
	nouns := map[string]string{
		"null": "null", "boolean": "a boolean", "number": "a number", "integer": "an integer", "string": "a string",
		"array": "a list", "object": "a map",
	}
	var want []string
	for _, name := range k.Want {
		if !slices.Contains(want, nouns[name]) {
			want = append(want, nouns[name])
		}
	}
	got := nouns[k.Got]
	if n.Kind == yamltree.Scalar && !n.IsNull() {
		got = "the " + k.Got + " " + describeValue(n)
	}
	return "must be " + strings.Join(want, " or ") + ", not " + got
}

// typeHelp explains how to write n with one of the types in want, which the subschema part requires. Image Customizer's
// decoder converts many such values itself, so the help preserves their meaning.
func typeHelp(want []string, n, part *yamltree.Node) string {
	if n.IsNull() {
		return "give it a value, or remove it"
	}
	if pattern := part.Get("pattern"); pattern != nil {
		return "write a string that matches `" + pattern.Value + "`"
	}
	if help := scalarHelp(want, n); n.Kind == yamltree.Scalar && help != "" {
		return help
	}
	switch keys := part.Get("properties").Keys(); {
	case slices.Contains(want, "array"):
		return "write a list: put `- ` before each item"
	case len(keys) > 0:
		return "write a map with " + diag.Either(keys)
	case n.Kind == yamltree.Map && slices.Contains(want, "string"):
		return "put quotes around a string that contains `: `"
	}
	return ""
}

func scalarHelp(want []string, n *yamltree.Node) string {
	_, notNumber := strconv.ParseFloat(n.Value, 64)
	is := func(words string) bool { return slices.Contains(strings.Fields(words), strings.ToLower(n.Value)) }
	wants := func(name string) bool { return slices.Contains(want, name) }
	written := n.Value
	if template.Is(n.Span.Text()) {
		written = strings.Trim(n.Span.Text(), `"'`)
	}
	switch {
	case wants("string"):
		return "put quotes around it: `\"" + written + "\"`"
	case template.Is(n.Span.Text()) && slices.ContainsFunc([]string{"boolean", "integer", "number"}, wants):
		return "only a `${param}` that stands alone, without quotes, keeps the type of its param; axis values are strings"
	case wants("boolean") && is("true yes y on"):
		return "write `true`"
	case wants("boolean") && is("false no n off"):
		return "write `false`"
	case wants("boolean"):
		return "write `true` or `false`"
	case wants("integer") && n.Type == yamltree.Float:
		return "write a whole number"
	case slices.ContainsFunc([]string{"integer", "number"}, wants) && notNumber == nil:
		return "write it without quotes: `" + written + "`"
	}
	return ""
}
