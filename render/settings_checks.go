package render

import (
	"errors"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

var (
	checksKeys = keySpec{
		where: "`checks`", names: []string{"imageCustomizer", "require", "unique", "refs", "values", "files", "schema"},
	}
	refKeys   = keySpec{where: "`refs`", names: []string{"from", "to"}}
	valueKeys = keySpec{where: "`values`", names: []string{"at", "match", "oneOf", "notEmpty"}}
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
		f.listRules(n, "refs", refKeys, "write `- { from: PATTERN, to: [PATTERN] }`", f.refsTest),
		f.listRules(n, "values", valueKeys, "write `- { at: PATTERN, match: REGEXP }`", f.valuesTest),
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
// holds the pattern. decodeTest builds the test from the other keys, or returns nil if they are missing.
func (f *faults) listRules(
	n *yamltree.Node, key string, k keySpec, help string, decodeTest func(*yamltree.Node) checks.Test,
) []*checks.Rule {
	var rules []*checks.Rule
	what := "an item of `" + key + "`"
	for _, item := range f.mapList(n, key, what, help) {
		before := len(f.diags)
		f.checkKeys(item, key, k)
		rule := &checks.Rule{Test: decodeTest(item)}
		rule.At, rule.Span = f.patternAt(CodeCheckPattern, item, k.names[0])
		switch {
		case len(f.diags) > before:
		case rule.At == nil:
			f.fail(CodeMissingKey, item, what+" needs `"+k.names[0]+"`", help)
		case rule.Test == nil:
			f.fail(CodeMissingKey, item, what+" needs "+diag.Either(k.names[1:]), help)
		default:
			rules = append(rules, rule)
		}
	}
	return rules
}

// refsTest returns the test for an item of `checks.refs`, or nil if it has no valid `to`.
func (f *faults) refsTest(item *yamltree.Node) checks.Test {
	if to := f.patternRules(item, "to", nil); len(to) > 0 {
		return checks.Refs(to)
	}
	return nil
}

// valuesTest returns the test for an item of `checks.values`, or nil if it sets no condition.
func (f *faults) valuesTest(item *yamltree.Node) checks.Test {
	v := checks.Values{Match: f.matchRegexp(item), NotEmpty: f.getBool(item, "notEmpty")}
	if n := item.Get("oneOf"); len(f.stringList(n, "oneOf")) > 0 {
		v.OneOf = n.Items
	}
	if v.Match == nil && v.OneOf == nil && !v.NotEmpty {
		return nil
	}
	return v.Test
}

// matchRegexp reads the regular expression of `match`. It returns nil if it is missing or wrong.
func (f *faults) matchRegexp(item *yamltree.Node) *regexp.Regexp {
	n := f.get(item, "match", yamltree.Scalar)
	if n == nil {
		return nil
	}
	re, err := regexp.Compile(n.Value)
	if bad, ok := errors.AsType[*syntax.Error](err); ok {
		help := "write `\\` before a special character to match it, as in `\\(`"
		if bad.Code == syntax.ErrInvalidPerlOp {
			help = "tailor uses Go's regular expressions, which have no look-ahead or look-behind; write two rules instead"
		}
		start := strings.Index(n.Value, bad.Expr)
		at := subSpan(scalarArg(n), start, start+len(bad.Expr))
		f.failAt(CodeCheckPattern, at, "invalid regular expression: "+string(bad.Code), help)
	}
	return re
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

// runChecks runs the checks of the workspace and of the image on a rendered config.
func (c *Cell) runChecks(r Rendering) {
	config := checks.Config{Tree: r.Config, Home: c.configSpan(), Reason: c.Reason, Unset: c.lastUnsetAt}
	c.add(config.Check(c.Image.w.Context(), slices.Concat(c.Image.w.checks, c.Image.checks)...)...)
}

// configSpan returns the span that errors about the whole config point to: the first `config:` key in the layers, else
// the start of the image definition.
func (c *Cell) configSpan() source.Span {
	for _, l := range c.Layers {
		if l.parts[configPhase].Root != nil {
			return l.parts[configPhase].Root.Entries[0].Key.Span
		}
	}
	image := c.Image.node
	if at := image.Index("config"); at >= 0 {
		return image.Entries[at].Key.Span
	}
	return headSpan(image)
}

// lastUnsetAt returns the `$unset` at the config path steps in the last layer that has one, or nil.
func (c *Cell) lastUnsetAt(steps yamltree.Path) *yamltree.Node {
	for _, l := range slices.Backward(c.Layers) {
		n := l.parts[configPhase].Root.Get("config").At(steps)
		if n != nil && directives.IsUnset(n) {
			return n
		}
	}
	return nil
}

// IdleChecks returns warnings for rules of `checks:` that matched nothing. It considers a rule only if all configs that
// the rule applies to were rendered.
func (plan *Plan) IdleChecks() []diag.Diagnostic {
	if plan.Partial {
		return nil
	}
	all := true
	var out []diag.Diagnostic
	for _, img := range plan.w.Images {
		whole := plan.evaluated[img] != nil && len(plan.skipped[img]) == 0
		all = all && whole
		if whole && !img.Converts() {
			out = append(out, checks.Idle(img.checks)...)
		}
	}
	if all {
		out = append(out, checks.Idle(plan.w.checks)...)
	}
	return out
}
