package configschema

import (
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"tailor/internal/yamltree"
)

// description returns the `description` that is nearest to the keyword that bad violates, on one line, or "". It looks
// in the subschemas around the keyword, and then around each `$ref` that led there.
func (f *schemaFiles) description(bad failure) string {
	start := bad.schemaURL
	switch bad.kind.(type) {
	case *kind.Not:
		start += "/not"
	case *kind.Contains:
		start += "/contains"
	}
	for _, location := range append([]string{start}, bad.references...) {
		file, pointer, _ := strings.Cut(location, "#")
		for !strings.HasSuffix(pointer, "/$defs") && !strings.HasSuffix(pointer, "/definitions") {
			n := f.subschemaAt(file + "#" + pointer).Get("description")
			if n != nil && n.Type == yamltree.String && n.Value != "" {
				return strings.Join(strings.Fields(n.Value), " ")
			}
			end := strings.LastIndexByte(pointer, '/')
			if end < 0 {
				break
			}
			pointer = pointer[:end]
		}
	}
	return ""
}
