package checks

import (
	"regexp"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// Require reports missing and null values. Wildcards match only what exists. A key or an index that is written out must
// exist.
func Require(c Config, r *Rule) []diag.Diagnostic {
	r.matched.Store(true) // a missing value is an error, so the rule is not idle
	var out []diag.Diagnostic
	steps := r.At
	for i, want := range steps {
		if want.Wild != yamltree.One {
			continue
		}
		optional := i > 0 && steps[i-1].Wild == yamltree.Deep
		r.At[:i].Each(c.Tree, func(path yamltree.Path, n *yamltree.Node) {
			if len(out) > maxFaults || hasStep(n, want) || optional && n.Kind != containerKind(want) {
				return
			}
			out = append(out, c.missingFault(r, path, n, want))
		})
	}
	r.At.Each(c.Tree, func(path yamltree.Path, n *yamltree.Node) {
		if n.IsNull() && len(out) <= maxFaults {
			out = append(out, c.nullFault(r, path, n))
		}
	})
	return out
}

// RequireItems reports each empty list or map whose items the last step of the pattern would match.
func RequireItems(c Config, r *Rule) (out []diag.Diagnostic) {
	last := len(r.At) - 1
	if last < 0 || r.At[last].Wild != yamltree.Any {
		return nil
	}
	r.At[:last].Each(c.Tree, func(path yamltree.Path, n *yamltree.Node) {
		isEmpty := n.IsNull() || n.Kind != yamltree.Scalar && n.Size() == 1
		if isEmpty && len(out) <= maxFaults {
			d := c.nullFault(r, path, n)
			d.Message = "`" + d.Path + "` has no items"
			d.Help = "add at least one"
			out = append(out, d)
		}
	})
	return out
}

// containerKind returns the kind of value that s can step into: a list for an index, a map for a key. After `**`, which
// also matches other kinds, only values of this kind must have the step.
func containerKind(s yamltree.Step) yamltree.Kind {
	if s.Index >= 0 {
		return yamltree.List
	}
	return yamltree.Map
}

// hasStep reports whether n has the key or the index s.
func hasStep(n *yamltree.Node, s yamltree.Step) bool {
	return s.Index < 0 && n.Index(s.Key) >= 0 || s.Index >= 0 && s.Index < len(n.Items)
}

// nullFault returns the fault for n, a null at path where r requires a value.
func (c Config) nullFault(r *Rule, path yamltree.Path, n *yamltree.Node) diag.Diagnostic {
	return diag.Diagnostic{
		Code: CodeMissing, Path: displayPath(path), Message: "`" + displayPath(path) + "` is null", Help: "give it a value",
		Labels: []diag.Label{c.label(path, n, ""), {Span: r.Span, Text: "required here"}},
	}
}

// missingFault returns the fault for n, the value at path, which lacks the key or index want that r requires.
func (c Config) missingFault(r *Rule, path yamltree.Path, n *yamltree.Node, want yamltree.Step) diag.Diagnostic {
	if n.IsNull() {
		return c.nullFault(r, path, n)
	}
	step := want.Below("")
	name := want.Below(displayPath(path))
	d := diag.Diagnostic{
		Code: CodeMissing, Path: name, Message: "`" + name + "` is missing", Help: "add it, or remove the rule",
	}
	text := "it has no `" + step + "`"
	if kind := containerKind(want); n.Kind != kind {
		text = "this is " + directives.Shown(n)
		d.Help = "write a " + kind.String() + " that contains it"
	} else if near := diag.Nearest(want.Key, n.Keys()); near != "" {
		d.Help = "is `" + near + "` a misspelling of `" + want.Key + "`?"
	}
	d.Labels = []diag.Label{c.label(path, n, text), {Span: r.Span, Text: "required here"}}
	if unset := c.Unset(append(slices.Clip(path), want)); unset != nil {
		text := "removed here (" + c.Reason(unset) + ")"
		d.Help = "remove the `$unset`, or set the value in a later fragment"
		d.Labels[0].Text = ""
		d.Labels = append(d.Labels, diag.Label{Span: unset.Span, Text: text, Via: unset.Via.Sites()})
	}
	return d
}

// Unique reports values that are equal to an earlier one. Nulls may repeat.
func Unique(c Config, r *Rule) []diag.Diagnostic {
	type occurrence struct {
		path yamltree.Path
		node *yamltree.Node
	}
	var out []diag.Diagnostic
	seen := map[string]occurrence{} // by the encoded value
	r.eachMatch(c, func(path yamltree.Path, n *yamltree.Node) {
		if n.IsNull() || len(out) > maxFaults {
			return
		}
		data := string(yamltree.AppendData(nil, n))
		first, ok := seen[data]
		if !ok {
			seen[data] = occurrence{slices.Clone(path), n}
			return
		}
		d := diag.Diagnostic{
			Code: CodeRepeated, Path: displayPath(path),
			Message: directives.Shown(n) + " occurs twice at `" + r.At.String() + "`",
			Labels: []diag.Label{
				c.label(path, n, "again here"),
				c.label(first.path, first.node, "first here"),
				{Span: r.Span, Text: "must be unique"},
			},
			Help: "change or remove one of the two; to change an inherited list item, use `$merge`",
		}
		if first.node.Span == n.Span {
			d.Notes = []string{"it is written once and used twice"}
		}
		out = append(out, d)
	})
	return out
}

// Refs returns a test that reports dangling references: values that equal no scalar that the patterns in to match.
// Nulls are allowed.
func Refs(to []*Rule) Test {
	return func(c Config, r *Rule) []diag.Diagnostic {
		var names []string
		known := map[string]bool{}
		for _, rule := range to {
			rule.At.Each(c.Tree, func(_ yamltree.Path, n *yamltree.Node) {
				if n.Kind == yamltree.Scalar && !n.IsNull() && !known[n.Value] {
					known[n.Value] = true
					names = append(names, n.Value)
				}
			})
		}
		var out []diag.Diagnostic
		r.eachMatch(c, func(path yamltree.Path, n *yamltree.Node) {
			if len(out) > maxFaults || n.Kind == yamltree.Scalar && (n.IsNull() || known[n.Value]) {
				return
			}
			d := diag.Diagnostic{
				Code: CodeDangling, Path: displayPath(path),
				Message: directives.Shown(n) + " is not one of the values at " + listPatterns(to),
				Labels:  []diag.Label{c.label(path, n, ""), {Span: r.Span, Text: "checked here"}},
				Help:    "no such value exists: add one, or remove the reference",
			}
			if len(names) > 0 {
				d.Notes = []string{knownValuesNote(names)}
				d.Help = diag.Suggest(n.Value, names, "use one of these values, or add it there")
			}
			out = append(out, d)
		})
		return out
	}
}

// listPatterns joins the patterns of rules with "or", for a message.
func listPatterns(rules []*Rule) string {
	patterns := make([]string, len(rules))
	for i, r := range rules {
		patterns[i] = r.At.String()
	}
	return diag.Either(patterns)
}

// knownValuesNote returns a note that lists names, or only the first ones if there are many.
func knownValuesNote(names []string) string {
	if len(names) == 1 {
		return "the only value is " + diag.List(names)
	}
	return "the values are " + diag.ListAtMost(names, 11)
}

// Values holds the conditions of a rule under `values`. A zero field imposes no condition.
type Values struct {
	Match    *regexp.Regexp   // must match somewhere in the scalar's text
	OneOf    []*yamltree.Node // the value must equal one of these scalars
	IsText   bool             // the value must be a scalar
	NotEmpty bool             // the value must not be null, "", [] or {}
}

// Test reports the values that are not allowed.
func (v Values) Test(c Config, r *Rule) []diag.Diagnostic {
	var out []diag.Diagnostic
	r.eachMatch(c, func(path yamltree.Path, n *yamltree.Node) {
		if len(out) > maxFaults {
			return
		}
		if message, help := v.validate(n); message != "" {
			out = append(out, diag.Diagnostic{
				Code: CodeValue, Path: displayPath(path), Message: "`" + displayPath(path) + "` " + message, Help: help,
				Labels: []diag.Label{c.label(path, n, ""), {Span: r.Span, Text: "checked here"}},
			})
		}
	})
	return out
}

// needsScalar reports whether the conditions rule out lists and maps.
func (v Values) needsScalar() bool { return v.IsText || v.Match != nil || v.OneOf != nil }

// validate returns why n is not allowed, and possibly a help. message is "" if n is allowed.
func (v Values) validate(n *yamltree.Node) (message, help string) {
	isText := n.Kind == yamltree.Scalar && !n.IsNull()
	switch {
	case v.NotEmpty && (n.IsNull() || n.Value == "" && len(n.Entries)+len(n.Items) == 0):
		return "is empty", "give it a value, or remove it"
	case v.needsScalar() && n.Kind != yamltree.Scalar:
		return "must be a single value, not " + directives.Shown(n), "end the pattern with `.*` or `[*]` to check the items"
	case v.Match != nil && (!isText || !v.Match.MatchString(n.Value)):
		return "must match `" + v.Match.String() + "`, which " + directives.ShownText(n) + " does not", ""
	case v.OneOf != nil && !slices.ContainsFunc(v.OneOf, func(one *yamltree.Node) bool { return yamltree.Equal(one, n) }):
		names := make([]string, len(v.OneOf))
		for i, one := range v.OneOf {
			names[i] = scalarText(one)
		}
		return "must be " + diag.Either(names) + ", not " + directives.ShownText(n), diag.Suggest(scalarText(n), names, "")
	}
	return "", ""
}

// scalarText returns the text of the scalar n with its quotes, because `1` and `"1"` differ.
func scalarText(n *yamltree.Node) string { return strings.Trim(directives.ShownText(n), "`") }
