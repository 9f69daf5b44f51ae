package configschema

import (
	"cmp"
	"encoding/json"
	"math/big"
	"slices"

	"github.com/santhosh-tekuri/jsonschema/v6/kind"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// Violation is one way in which a tree breaks a schema.
type Violation struct {
	Code diag.Code
	// Path leads to the wrong value. If AtKey is set, the last key of Path is wrong, and not its value.
	Path  yamltree.Path
	AtKey bool
	Help  string
	Notes []string
	// Rule is the span of the violated keyword or subschema. It is set only if the message does not say what the schema
	// requires.
	Rule source.Span

	missing yamltree.Path // the key that the value lacks, if any
	text    string        // the message after the path
}

// Subject returns the path that the message is about, with `[*]` for positions. root is the path of the tree.
func (v Violation) Subject(root yamltree.Path) string {
	return slices.Concat(root, v.Path.General(), v.missing).String()
}

// Message says what is wrong.
func (v Violation) Message(root yamltree.Path) string {
	if subject := v.Subject(root); subject != "" {
		return "`" + subject + "` " + v.text
	}
	return "it " + v.text
}

// violations sorts failures, which are those of tree, by path, and converts the first limit of them to Violations.
func (f *schemaFiles) violations(failures []failure, tree *yamltree.Node, limit int) []Violation {
	slices.SortStableFunc(failures, failure.compare)
	out := make([]Violation, min(len(failures), limit))
	for i := range out {
		out[i] = f.violation(failures[i], tree.At(failures[i].path))
		if text := f.description(failures[i]); text != "" {
			out[i].Notes = append(out[i].Notes, "the schema says: "+text)
		}
		for _, choice := range failures[i].choices {
			out[i].Notes = append(out[i].Notes, "for one of them, "+f.violations(choice, tree, 1)[0].Message(nil))
		}
	}
	return out
}

// violation converts bad, a failure of the value n, to a Violation with a message and a help.
func (f *schemaFiles) violation(bad failure, n *yamltree.Node) Violation {
	v := Violation{Code: CodeViolation, Path: bad.path}
	part := f.subschemaAt(bad.schemaURL)
	switch k := bad.kind.(type) {
	case *kind.AdditionalProperties:
		v.AtKey = true
		v.text = "is not allowed: the schema has no such key"
		v.Help = "remove it"
		if known := part.Get("properties").Keys(); len(known) > 0 {
			v.Help = diag.SuggestOrList(bad.path[len(bad.path)-1].Key, "key", known)
		}
	case *kind.FalseSchema, *kind.PropertyNames:
		v.AtKey = true
		v.text = "is not allowed"
		v.Help = "remove or rename it"
		v.Rule = keywordSpan(part, "")
	case *kind.Required:
		v.missing = v.missing.Key(k.Missing[0])
		v.text = "is missing"
		v.Help = "add it"
	case *kind.Type:
		v.text = typeMessage(k, n)
		v.Help = typeHelp(k.Want, n, part)
	case *kind.Enum:
		v.text, v.Help = enumMessage(k.Want, n)
	case *kind.Const:
		v.text, v.Help = enumMessage([]any{k.Want}, n)
	case *kind.Pattern:
		v.text = "must match `" + k.Want + "`, which " + describeValue(n) + " does not"
	case *kind.Format:
		v.text = "must have the format `" + k.Want + "`: " + k.Err.Error()
	case *kind.RefCycle:
		v.Code = CodeReference
		v.text = "cannot be checked: a `$ref` refers to itself"
		v.Rule = keywordSpan(part, "$ref")
		v.Help = "remove that `$ref`, or move it below `properties` or `items`"
	default:
		if v.text = limitMessage(bad, n); v.text == "" {
			v.text, v.Rule = genericMessage(bad, part)
		}
	}
	return v
}

// genericMessage returns the message for a failure that has no wording of its own, and the span of the keyword in the
// subschema part, where the user can look up the rule.
func genericMessage(bad failure, part *yamltree.Node) (string, source.Span) {
	keyword := append(bad.kind.KeywordPath(), "not")[0] // the library does not name `not`
	message := "violates `" + keyword + "` of the schema"
	if len(bad.choices) > 0 {
		message = "matches none of the alternatives of `" + keyword + "`"
	} else if keyword == "oneOf" {
		message = "matches more than one of the alternatives of `oneOf`"
	}
	return message, keywordSpan(part, keyword)
}

// keywordSpan returns the span of keyword in the subschema part, or the span of part if it lacks keyword. For a nil
// part it returns the zero Span.
func keywordSpan(part *yamltree.Node, keyword string) source.Span {
	if part == nil {
		return source.Span{}
	}
	if i := part.Index(keyword); i >= 0 {
		return part.Entries[i].Key.Span
	}
	return part.Shown(nil)
}

// limitMessage returns the message for a violated limit on a number, a length or a count, for duplicate items, or for a
// missing dependent key. It returns "" for other failures.
func limitMessage(bad failure, n *yamltree.Node) string {
	number := func(relation string, limit, got *big.Rat) string {
		message := "must be " + relation + " " + decimal(limit) + ", not " + describeValue(n)
		if decimal(got) != n.Value {
			message += ", which is " + decimal(got)
		}
		return message
	}
	count := func(relation string, limit int, noun string) string {
		return "must have " + relation + " " + diag.Count(limit, noun)
	}
	switch k := bad.kind.(type) {
	case *kind.Minimum:
		return number("at least", k.Want, k.Got)
	case *kind.Maximum:
		return number("at most", k.Want, k.Got)
	case *kind.ExclusiveMinimum:
		return number("more than", k.Want, k.Got)
	case *kind.ExclusiveMaximum:
		return number("less than", k.Want, k.Got)
	case *kind.MinLength:
		return count("at least", k.Want, "character")
	case *kind.MaxLength:
		return count("at most", k.Want, "character")
	case *kind.MinItems:
		return count("at least", k.Want, "item")
	case *kind.MaxItems:
		return count("at most", k.Want, "item")
	case *kind.UniqueItems:
		return "has " + describeValue(n.Items[k.Duplicates[1]]) + " twice"
	case *kind.Dependency:
		return "has `" + k.Prop + "`, so it needs " + diag.List(k.Missing)
	case *kind.DependentRequired:
		return "has `" + k.Prop + "`, so it needs " + diag.List(k.Missing)
	}
	return ""
}

func decimal(r *big.Rat) string {
	digits, _ := r.FloatPrec()
	return r.FloatString(digits)
}

// describeValue describes n for a message: a scalar by its text, and other values as "a list" or "a map".
func describeValue(n *yamltree.Node) string {
	if n.Kind != yamltree.Scalar {
		return "a " + n.Kind.String()
	}
	return directives.ShownText(n)
}

// enumMessage returns the message and the help for a value n that is not one of allowed.
func enumMessage(allowed []any, n *yamltree.Node) (message, help string) {
	const most = 12
	names := make([]string, len(allowed))
	for i, v := range allowed {
		if s, ok := v.(string); ok && !json.Valid([]byte(s)) && s != n.Value { // `"1"` and `"true"` need their quotes
			names[i] = s
		} else if encoded, err := json.Marshal(v); err == nil {
			names[i] = string(encoded)
		}
	}
	choices := cmp.Or(diag.Either(names), "omitted")
	if len(names) > most {
		choices = "one of " + diag.ListAtMost(names, most)
	}
	return "must be " + choices + ", not " + describeValue(n), diag.Suggest(n.Value, names, "")
}
