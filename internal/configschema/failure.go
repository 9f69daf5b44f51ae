package configschema

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"tailor/internal/yamltree"
)

// failure is one schema keyword that one value violates.
type failure struct {
	path       yamltree.Path
	schemaURL  string // of the subschema that has the keyword
	kind       jsonschema.ErrorKind
	choices    [][]failure // of `anyOf` and `oneOf`: why each alternative does not fit
	references []string    // the URLs of the subschemas whose `$ref` led to schemaURL, the innermost first
}

// flattenFailures converts err, the library's tree of validation errors for the value n at path, to a flat list.
func flattenFailures(err error, n *yamltree.Node, path yamltree.Path) []failure {
	e, ok := errors.AsType[*jsonschema.ValidationError](err)
	if !ok {
		return nil
	}
	f := failure{
		path: slices.Concat(path, resolvePointer(n, e.InstanceLocation)), schemaURL: e.SchemaURL, kind: e.ErrorKind,
	}
	causes := make([][]failure, len(e.Causes))
	for i, cause := range e.Causes {
		causes[i] = flattenFailures(cause, n, path)
	}
	var out []failure
	switch k := e.ErrorKind.(type) {
	case *kind.Reference:
		return reachedFrom(e.SchemaURL, withoutFollowUps(slices.Concat(causes...)))
	case *kind.Schema, *kind.Group, *kind.AllOf:
		return withoutFollowUps(slices.Concat(causes...))
	case *kind.AnyOf, *kind.OneOf:
		return f.pickAlternative(causes)
	case *kind.AdditionalProperties:
		for _, key := range k.Properties {
			out = append(out, failure{path: f.path.Key(key), schemaURL: f.schemaURL, kind: k})
		}
		return out
	case *kind.Required:
		for _, key := range k.Missing {
			out = append(out, failure{path: f.path, schemaURL: f.schemaURL, kind: &kind.Required{Missing: []string{key}}})
		}
		return out
	case *kind.PropertyNames: // the library overwrites this location later, and only its length is right
		yamltree.Path{{Index: -1, Wild: yamltree.Deep}}.Each(n, func(below yamltree.Path, m *yamltree.Node) {
			if out == nil && len(below) == len(e.InstanceLocation) && m.Get(k.Property) != nil {
				out = []failure{{path: slices.Concat(path, below).Key(k.Property), schemaURL: f.schemaURL, kind: k}}
			}
		})
		if out != nil {
			return out
		}
	}
	return []failure{f}
}

// reachedFrom adds schemaURL to the references of all failures, and returns them.
func reachedFrom(schemaURL string, all []failure) []failure {
	for i := range all {
		all[i].references = append(all[i].references, schemaURL)
	}
	return all
}

// withoutFollowUps drops the failures of `unevaluatedProperties` and `unevaluatedItems` if there are other failures.
// They follow from those, because the keys of a subschema that fails are considered unevaluated.
func withoutFollowUps(all []failure) []failure {
	isFollowUp := func(f failure) bool { return strings.Contains(f.schemaURL, "/unevaluated") }
	if rest := slices.DeleteFunc(slices.Clone(all), isFollowUp); len(rest) > 0 {
		return rest
	}
	return all
}

// pickAlternative returns the failures of the `anyOf` or `oneOf` alternative that was probably meant: all others want
// another type, or another value of a discriminator key. If all want another type, it returns one type failure.
// Otherwise it returns f with all choices.
func (f failure) pickAlternative(choices [][]failure) []failure {
	var types kind.Type
	var ofType, meant [][]failure
	for _, choice := range choices {
		if k, ok := choice[0].kind.(*kind.Type); ok && len(choice[0].path) == len(f.path) {
			types = kind.Type{Got: k.Got, Want: append(types.Want, k.Want...)}
			continue
		}
		ofType = append(ofType, choice)
		if !slices.ContainsFunc(choice, f.failsDiscriminator) {
			meant = append(meant, choice)
		}
	}
	switch {
	case len(ofType) == 1:
		return ofType[0]
	case len(meant) == 1:
		return meant[0]
	case len(ofType) == 0 && len(choices) > 0:
		f.kind = &types
	default:
		f.choices = choices
	}
	return []failure{f}
}

// failsDiscriminator reports whether cause is a `const` or `enum` failure of a direct child of f's value. Such a key,
// like `type`, usually selects the alternative.
func (f failure) failsDiscriminator(cause failure) bool {
	switch cause.kind.(type) {
	case *kind.Const, *kind.Enum:
		return len(cause.path) == len(f.path)+1
	}
	return false
}

// compare orders failures by their paths. The library has no fixed order.
func (f failure) compare(other failure) int {
	byStep := func(a, b yamltree.Step) int { return cmp.Or(a.Index-b.Index, strings.Compare(a.Key, b.Key)) }
	return cmp.Or(slices.CompareFunc(f.path, other.path, byStep), strings.Compare(f.schemaURL, other.schemaURL),
		slices.Compare(f.kind.KeywordPath(), other.kind.KeywordPath()))
}
