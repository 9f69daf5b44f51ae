package configschema

import (
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// amended returns the schema that Image Customizer publishes with the documented keys and short forms that it lacks.
// Any other schema stays as it is.
func amended(root *yamltree.Node) *yamltree.Node {
	if !isOfIC(root) {
		return root
	}
	texts := typed("array", yamledit.Entry("items", typed("string"))) // all keys that it lacks are lists of paths
	ic.Config.Walk(func(_ []string, m *ic.Type) {
		for _, key := range m.Keys {
			if key.NotInSchema && root.Get("$defs").Get(m.Name).Get("properties").Get(key.Name) == nil {
				root = with(root, texts, "$defs", m.Name, "properties", key.Name)
			}
		}
		if m.OrText {
			root = with(root, list(text("object"), text("string")), "$defs", m.Name, "type")
		}
	})
	return root
}

func isOfIC(root *yamltree.Node) bool {
	return root.Get("$id") != nil && strings.HasSuffix(root.Get("$id").Value, ic.SchemaID)
}

// isAcceptedByIC reports whether only its schema refuses a value, and not Image Customizer itself. It takes a key with
// null for a missing one, and any scalar for a text.
func (f *files) isAcceptedByIC(bad failure, tree *yamltree.Node) bool {
	file, _, _ := strings.Cut(bad.part, "#")
	n := tree.At(bad.path)
	if n == nil || n.Kind != yamltree.Scalar || !isOfIC(f.at(file+"#")) {
		return false
	}
	switch k := bad.kind.(type) {
	case *kind.AdditionalProperties:
		return false
	case *kind.Type:
		return n.IsNull() || slices.Contains(k.Want, "string")
	}
	return n.IsNull()
}

// with returns a tree with a value at the last of some keys. It changes nothing if a map on the way is missing.
func with(n, v *yamltree.Node, keys ...string) *yamltree.Node {
	at := yamledit.Keys(keys...)
	if around := n.At(at[:len(at)-1]); around == nil || around.Kind != yamltree.Map {
		return n
	}
	return yamledit.With(n, at, v)
}

func object(entries ...yamltree.Entry) *yamltree.Node { return yamltree.NewMap(entries, source.Span{}) }

func list(items ...*yamltree.Node) *yamltree.Node { return yamltree.NewList(items, source.Span{}) }

func text(s string) *yamltree.Node {
	return yamltree.NewString(s, yamltree.DoubleQuoted, source.Span{})
}
