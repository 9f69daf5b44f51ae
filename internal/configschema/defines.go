package configschema

import (
	"slices"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"tailor/internal/yamltree"
)

// Defines reports whether the schema names the place at a path, as opposed to allowing it among any others, and whether
// it restricts the values there.
func (s *Schema) Defines(path yamltree.Path) (place, values bool) {
	parts := withCombined(nil, s.root)
	for _, step := range path {
		var below []*jsonschema.Schema
		for _, part := range parts {
			if step.Index >= 0 {
				below = withCombined(below, itemsOf(part))
			} else {
				below = withCombined(below, part.Properties[step.Key])
			}
		}
		parts = below
	}
	return len(parts) > 0, slices.ContainsFunc(parts, func(part *jsonschema.Schema) bool {
		return part.Enum != nil || part.Const != nil || part.Pattern != nil
	})
}

// withCombined appends a part, which may be nil, and all parts that it applies to the same value.
func withCombined(parts []*jsonschema.Schema, s *jsonschema.Schema) []*jsonschema.Schema {
	if s == nil || slices.Contains(parts, s) {
		return parts
	}
	parts = append(parts, s)
	for _, other := range slices.Concat([]*jsonschema.Schema{s.Ref, s.Then, s.Else}, s.AllOf, s.AnyOf, s.OneOf) {
		parts = withCombined(parts, other)
	}
	return parts
}
