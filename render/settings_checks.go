package render

import (
	"errors"
	"slices"

	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

const inValuesRule = "an item of `values`, next to its `at`"

var (
	checksKeys = keySpec{
		where: "`checks`", names: []string{"imageCustomizer", "require", "unique", "refs", "values", "files", "schema"},
		moved: map[string]string{
			"where": inValuesRule, "message": inValuesRule, "noneOf": inValuesRule, "notMatch": inValuesRule,
		},
	}
	refKeys = keySpec{where: "`refs`", names: []string{"from", "to"}}
)

// checks decodes `checks:` in root, which is tailor.yaml or an image definition. files are the patterns of
// `checks.files`.
func (f *faults) checks(root *yamltree.Node) (rules []*checks.Rule, files []yamltree.Path) {
	n := f.checkKeys(root.Get("checks"), "checks", checksKeys)
	f.getBool(n, "imageCustomizer") // see Image.ChecksAllKeys
	fileRules := f.patternRules(n, "files", checks.Values{IsText: true}.Test)
	for _, r := range fileRules {
		files = append(files, r.At)
	}
	return slices.Concat(
		fileRules,
		f.patternRules(n, "require", checks.Require),
		f.patternRules(n, "unique", checks.Unique),
		f.listRules(n, "refs", refKeys, "write `- { from: PATTERN, to: [PATTERN] }`", f.refsRule),
		f.listRules(n, "values", valueKeys, "write `- { at: PATTERN, match: REGEXP }`", f.valuesRule),
		f.schemaRules(n.Get("schema")),
	), files
}

// ChecksAllKeys returns the value of `checks.imageCustomizer`. That of the image overrides that of tailor.yaml.
func (i *Image) ChecksAllKeys() bool {
	setting := i.node.Get("checks").Get("imageCustomizer")
	if setting.IsNull() {
		setting = i.w.Node().Get("checks").Get("imageCustomizer")
	}
	return isTrue(setting)
}

// patternRules decodes the pattern or list of patterns at key in n, and returns a rule with test for each.
func (f *faults) patternRules(n *yamltree.Node, key string, test checks.Test) []*checks.Rule {
	v := n.Get(key)
	if v.IsNull() {
		return nil
	}
	var rules []*checks.Rule
	for _, t := range f.stringOrList(v, key) {
		if p := f.parsePattern(CodeCheckPattern, t); p != nil {
			rules = append(rules, &checks.Rule{At: p, Span: t.Span, Test: test})
		}
	}
	return rules
}

// listRules decodes the list of maps at key in n into one rule for each map. k has the allowed keys, of which the first
// holds the pattern. decode builds the rule from the other keys, and leaves its Test nil if they set no condition.
func (f *faults) listRules(
	n *yamltree.Node, key string, k keySpec, help string, decode func(*yamltree.Node) *checks.Rule,
) []*checks.Rule {
	var rules []*checks.Rule
	what := "an item of `" + key + "`"
	for _, item := range f.mapList(n, key, what, help) {
		before := len(f.diags)
		f.checkKeys(item, key, k)
		rule := decode(item)
		rule.At, rule.Span = f.patternAt(CodeCheckPattern, item, k.names[0])
		switch {
		case hasError(f.diags[before:]):
		case rule.At == nil:
			f.fail(CodeMissingKey, item, what+" needs `"+k.names[0]+"`", help)
		case rule.Test == nil:
			isOption := func(name string) bool { return slices.Contains(ruleOptions, name) }
			conditions := slices.DeleteFunc(slices.Clone(k.names[1:]), isOption)
			f.fail(CodeMissingKey, item, what+" needs "+diag.Either(conditions), help)
		default:
			rules = append(rules, rule)
		}
	}
	return rules
}

// refsRule decodes an item of `checks.refs`, except for its pattern. The Test is nil if it has no valid `to`.
func (f *faults) refsRule(item *yamltree.Node) *checks.Rule {
	if to := f.patternRules(item, "to", nil); len(to) > 0 {
		return &checks.Rule{Test: checks.Refs(to)}
	}
	return &checks.Rule{}
}

// parsePattern parses t as a pattern for paths in a config. If t is invalid, it adds an error with code and returns
// nil.
func (f *faults) parsePattern(code diag.Code, t Arg) yamltree.Path {
	p, err := yamltree.ParsePattern(t.Value)
	if bad, ok := errors.AsType[*yamltree.PathError](err); ok {
		f.failAt(code, subSpan(t, bad.Start, bad.End), bad.Message, bad.Help)
		return nil
	}
	return p.InConfig()
}

// patternAt parses the pattern at key in n and returns it with its span. The pattern is nil if it is missing or
// invalid.
func (f *faults) patternAt(code diag.Code, n *yamltree.Node, key string) (yamltree.Path, source.Span) {
	v := f.get(n, key, yamltree.Scalar)
	if v == nil {
		return nil, source.Span{}
	}
	return f.parsePattern(code, scalarArg(v)), v.Span
}

// subSpan returns the span of t.Value[start:end], or the span of all of t if that range is empty.
func subSpan(t Arg, start, end int) source.Span {
	if start == end {
		return t.Span
	}
	return t.Part(start, end)
}
