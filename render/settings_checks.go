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
	checksKeys = keys{
		where: "`checks`", names: []string{"imageCustomizer", "require", "unique", "refs", "values", "files", "schema"},
	}
	refKeys   = keys{where: "`refs`", names: []string{"from", "to"}}
	valueKeys = keys{where: "`values`", names: []string{"at", "match", "oneOf", "notEmpty"}}
)

// checks reads `checks:` in tailor.yaml or in an image. files are the patterns of `files`.
func (f *faults) checks(root *yamltree.Node) (rules []*checks.Rule, files []yamltree.Path) {
	n := f.check(root.Get("checks"), "checks", checksKeys)
	f.flag(n, "imageCustomizer") // see Image.ChecksAllKeys
	named := f.patterns(n, "files", checks.Values{IsText: true}.Test)
	for _, r := range named {
		files = append(files, r.At)
	}
	return slices.Concat(
		named,
		f.patterns(n, "require", checks.Require),
		f.patterns(n, "unique", checks.Unique),
		f.tests(n, "refs", refKeys, "write `- { from: PATTERN, to: [PATTERN] }`", f.refs),
		f.tests(n, "values", valueKeys, "write `- { at: PATTERN, match: REGEXP }`", f.values),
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

// patterns reads one pattern or a list of them, and makes a rule with the test for each.
func (f *faults) patterns(n *yamltree.Node, key string, test checks.Test) []*checks.Rule {
	v := n.Get(key)
	if v.IsNull() {
		return nil
	}
	var rules []*checks.Rule
	for _, t := range f.texts(v, key) {
		if p := f.pattern(CodeCheckPattern, t); p != nil {
			rules = append(rules, &checks.Rule{At: p, Span: t.Span, Test: test})
		}
	}
	return rules
}

// tests reads a list of maps. The first key has a pattern, and read makes a test from the others. It may return nil.
func (f *faults) tests(
	n *yamltree.Node, key string, k keys, help string, read func(*yamltree.Node) checks.Test,
) []*checks.Rule {
	var rules []*checks.Rule
	what := "an item of `" + key + "`"
	for _, item := range f.maps(n, key, what, help) {
		before := len(f.found)
		f.check(item, key, k)
		rule := &checks.Rule{Test: read(item)}
		rule.At, rule.Span = f.at(CodeCheckPattern, item, k.names[0])
		switch {
		case len(f.found) > before:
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

func (f *faults) refs(item *yamltree.Node) checks.Test {
	if to := f.patterns(item, "to", nil); len(to) > 0 {
		return checks.Refs(to)
	}
	return nil
}

func (f *faults) values(item *yamltree.Node) checks.Test {
	v := checks.Values{Match: f.regexp(item), NotEmpty: f.flag(item, "notEmpty")}
	if n := item.Get("oneOf"); len(f.words(n, "oneOf")) > 0 {
		v.OneOf = n.Items
	}
	if v.Match == nil && v.OneOf == nil && !v.NotEmpty {
		return nil
	}
	return v.Test
}

// regexp reads the regular expression of `match`. It returns nil if it is missing or wrong.
func (f *faults) regexp(item *yamltree.Node) *regexp.Regexp {
	n := f.get(item, "match", yamltree.Scalar)
	if n == nil {
		return nil
	}
	re, err := regexp.Compile(n.Value)
	if bad, ok := errors.AsType[*syntax.Error](err); ok {
		help := "write `\\` before a special character to match it, as in `\\(`"
		if bad.Code == syntax.ErrInvalidPerlOp {
			help = "the regular expressions are those of Go, without look-ahead and look-behind: write two rules"
		}
		start := strings.Index(n.Value, bad.Expr)
		at := partOf(word(n), start, start+len(bad.Expr))
		f.failAt(CodeCheckPattern, at, "invalid regular expression: "+string(bad.Code), help)
	}
	return re
}

// pattern reads a pattern. It returns nil after an error.
func (f *faults) pattern(code diag.Code, t Arg) yamltree.Path {
	p, err := yamltree.ParsePattern(t.Value)
	if bad, ok := errors.AsType[*yamltree.PathError](err); ok {
		f.failAt(code, partOf(t, bad.Start, bad.End), bad.Message, bad.Help)
		return nil
	}
	return p.InConfig()
}

// at reads the pattern at a key. It returns nil if it is missing or wrong.
func (f *faults) at(code diag.Code, n *yamltree.Node, key string) (yamltree.Path, source.Span) {
	v := f.get(n, key, yamltree.Scalar)
	if v == nil {
		return nil, source.Span{}
	}
	return f.pattern(code, word(v)), v.Span
}

// partOf returns the place of a part of a text, or of the whole text if the part is empty.
func partOf(t Arg, start, end int) source.Span {
	if start == end {
		return t.Span
	}
	return t.Part(start, end)
}

// check runs the checks of the workspace and of the image on a rendered config.
func (c *Cell) check(r Rendering) {
	config := checks.Config{Tree: r.Config, Home: c.home(), Reason: c.Reason, Unset: c.unset}
	c.add(config.Check(c.Image.w.Context(), slices.Concat(c.Image.w.checks, c.Image.checks)...)...)
}

// home returns the place of `config:`, else the start of the image definition.
func (c *Cell) home() source.Span {
	for _, l := range c.Layers {
		if l.parts[conf].Root != nil {
			return l.parts[conf].Root.Entries[0].Key.Span
		}
	}
	image := c.Image.node
	if at := image.Index("config"); at >= 0 {
		return image.Entries[at].Key.Span
	}
	return head(image)
}

// unset returns the `$unset` of the last layer that has one at a path of the config.
func (c *Cell) unset(steps yamltree.Path) *yamltree.Node {
	for _, l := range slices.Backward(c.Layers) {
		n := l.parts[conf].Root.Get("config").At(steps)
		if n != nil && directives.IsUnset(n) {
			return n
		}
	}
	return nil
}

// IdleChecks warns of rules that matched nothing, if all configs that they are for were rendered.
func (plan *Plan) IdleChecks() []diag.Diagnostic {
	if plan.Partial {
		return nil
	}
	all := true
	var out []diag.Diagnostic
	for _, img := range plan.w.Images {
		whole := plan.all[img] != nil && len(plan.skipped[img]) == 0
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
