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

// patchICSchema adds the documented keys and short forms that Image Customizer's published schema lacks. It returns any
// other schema unchanged.
func patchICSchema(root *yamltree.Node) *yamltree.Node {
	if !isICSchema(root) {
		return root
	}
	// all keys that it lacks are lists of paths
	stringList := typeSchema("array", yamledit.Entry("items", typeSchema("string")))
	ic.Config.Walk(func(_ []string, m *ic.Type) {
		for _, key := range m.Keys {
			if key.NotInSchema && root.Get("$defs").Get(m.Name).Get("properties").Get(key.Name) == nil {
				root = withValueAt(root, stringList, "$defs", m.Name, "properties", key.Name)
			}
		}
		if m.OrText {
			root = withValueAt(root, newList(newString("object"), newString("string")), "$defs", m.Name, "type")
		}
	})
	return root
}

// isICSchema reports whether root has the `$id` of the schema that Image Customizer publishes.
func isICSchema(root *yamltree.Node) bool {
	return root.Get("$id") != nil && strings.HasSuffix(root.Get("$id").Value, ic.SchemaID)
}

// isAcceptedByIC reports whether bad is a failure of Image Customizer's schema for a value that Image Customizer itself
// accepts. The program treats a null as a missing key, and any scalar as a string.
func (f *schemaFiles) isAcceptedByIC(bad failure, tree *yamltree.Node) bool {
	file, _, _ := strings.Cut(bad.schemaURL, "#")
	n := tree.At(bad.path)
	if n == nil || n.Kind != yamltree.Scalar || !isICSchema(f.subschemaAt(file+"#")) {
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

// withValueAt returns a copy of n with v at the path keys. It returns n itself if a parent map is missing.
func withValueAt(n, v *yamltree.Node, keys ...string) *yamltree.Node {
	at := yamledit.Keys(keys...)
	if parent := n.At(at[:len(at)-1]); parent == nil || parent.Kind != yamltree.Map {
		return n
	}
	return yamledit.With(n, at, v)
}

func newMap(entries ...yamltree.Entry) *yamltree.Node { return yamltree.NewMap(entries, source.Span{}) }

func newList(items ...*yamltree.Node) *yamltree.Node { return yamltree.NewList(items, source.Span{}) }

func newString(s string) *yamltree.Node {
	return yamltree.NewString(s, yamltree.DoubleQuoted, source.Span{})
}
