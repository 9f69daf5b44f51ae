package configschema

import (
	"slices"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"tailor/internal/yamltree"
)

// Defines reports whether the schema declares the key or item at path, instead of merely allowing any key there, and
// whether it restricts the value with `enum`, `const` or `pattern`.
func (s *Schema) Defines(path yamltree.Path) (declared, restricted bool) {
	parts := appendApplicable(nil, s.root)
	for _, step := range path {
		var below []*jsonschema.Schema
		for _, part := range parts {
			if step.Index >= 0 {
				below = appendApplicable(below, itemsOf(part))
			} else {
				below = appendApplicable(below, part.Properties[step.Key])
			}
		}
		parts = below
	}
	return len(parts) > 0, slices.ContainsFunc(parts, func(part *jsonschema.Schema) bool {
		return part.Enum != nil || part.Const != nil || part.Pattern != nil
	})
}

// appendApplicable appends s, which may be nil, and each subschema that s applies to the same value through `$ref`,
// `then`, `else`, `allOf`, `anyOf` or `oneOf`. It skips those that parts already has.
func appendApplicable(parts []*jsonschema.Schema, s *jsonschema.Schema) []*jsonschema.Schema {
	if s == nil || slices.Contains(parts, s) {
		return parts
	}
	parts = append(parts, s)
	for _, other := range slices.Concat([]*jsonschema.Schema{s.Ref, s.Then, s.Else}, s.AllOf, s.AnyOf, s.OneOf) {
		parts = appendApplicable(parts, other)
	}
	return parts
}
