package render

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"regexp/syntax"
	"strings"

	"tailor/fragments"
	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

var (
	// ruleOptions are the keys of a rule that set no condition.
	ruleOptions = []string{"where", "message"}
	valueKeys   = keySpec{
		where: "`values`",
		names: append([]string{"at", "match", "oneOf", "notEmpty", "noneOf", "notMatch", "required"}, ruleOptions...),
		// Keys with opposite meanings are spelled almost alike, so the help does not guess.
		help: "`oneOf` and `match` say what is allowed, and `noneOf` and `notMatch` what is forbidden; the other keys " +
			"are `at`, `notEmpty`, `required`, `where` and `message`",
	}
	whereKeys = keySpec{
		where: "`where`", names: []string{"include", "exclude"},
		help: "next to `include` or `exclude`, put the axes into these lists, as in `include: [{ env: prod }]`",
	}
)

// valuesRule decodes an item of `checks.values`, except for its pattern. The Test is nil if it sets no condition.
func (f *faults) valuesRule(item *yamltree.Node) *checks.Rule {
	rule := &checks.Rule{Where: f.where(item)}
	if n := f.get(item, "message", yamltree.Scalar); n != nil {
		rule.Message = strings.Join(strings.Fields(n.Value), " ")
	}
	var tests []checks.Test
	if f.getBool(item, "required") {
		tests = append(tests, checks.Require, checks.RequireItems)
	}
	allowed := checks.Values{
		Match: f.regexpAt(item, "match", ""), OneOf: f.scalarsAt(item, "oneOf"), NotEmpty: f.getBool(item, "notEmpty"),
	}
	if allowed.Match != nil || allowed.OneOf != nil || allowed.NotEmpty {
		tests = append(tests, allowed.Test)
	}
	noneOf := f.scalarsAt(item, "noneOf")
	notMatch := f.regexpAt(item, "notMatch", "(?m)") // `^` and `$` match at each line, as for grep
	if noneOf != nil || notMatch != nil {
		tests = append(tests, checks.Forbid(noneOf, notMatch))
		f.warnOfPatterns(noneOf)
	}
	if tests != nil {
		rule.Test = checks.All(tests)
	}
	return rule
}

// warnOfPatterns warns of the items of `noneOf` that were meant to stand for other values, and so forbid nothing.
func (f *faults) warnOfPatterns(noneOf []*yamltree.Node) {
	for _, n := range noneOf {
		isGlob := strings.Contains(n.Value, "*") && matrix.ValidName(strings.Trim(n.Value, "*-"))
		if isGlob || template.Is(n.Value) {
			f.add(diag.Warn(checks.CodeIdle, n.Span, "`noneOf` takes `"+n.Value+"` literally",
				"list each value, or write a regular expression under `notMatch`"))
		}
	}
}

// scalarsAt returns the items of the list of scalars at key, or nil if there are none.
func (f *faults) scalarsAt(item *yamltree.Node, key string) []*yamltree.Node {
	if n := item.Get(key); len(f.stringList(n, key)) > 0 {
		return n.Items
	}
	return nil
}

// regexpAt compiles the regular expression at key, after the given flags. It returns nil if it is missing or wrong.
func (f *faults) regexpAt(item *yamltree.Node, key, flags string) *regexp.Regexp {
	n := f.get(item, key, yamltree.Scalar)
	if n == nil {
		return nil
	}
	_, err := syntax.Parse(n.Value, syntax.Perl)
	if bad, ok := errors.AsType[*syntax.Error](err); ok {
		help := "write `\\` before a special character to match it, as in `\\(`"
		if bad.Code == syntax.ErrInvalidPerlOp || bad.Code == syntax.ErrInvalidNamedCapture {
			help = "Go's regular expressions have no look-ahead or look-behind; write what a value must have under " +
				"`match`, and what is forbidden under `notMatch`"
		}
		if bad.Code == syntax.ErrMissingRepeatArgument {
			help = "this is no glob: write `.*` for any text, or `\\` before a special character to match it"
		}
		start := strings.Index(n.Value, bad.Expr)
		at := subSpan(scalarArg(n), start, start+len(bad.Expr))
		f.failAt(CodeCheckPattern, at, "invalid regular expression: "+string(bad.Code), help)
		return nil
	}
	re, _ := regexp.Compile(flags + n.Value) // it was parsed above
	return re
}

// where decodes `where` in item: a selector, a list of selectors, or a map like `selectors`.
func (f *faults) where(item *yamltree.Node) *checks.Where {
	n := item.Get("where")
	if n.IsNull() {
		return nil
	}
	where := &checks.Where{Span: n.Shown(nil)}
	switch {
	case n.Kind == yamltree.Scalar:
		f.fail(CodeWrongShape, n, "`where` must be a map of axes, not "+describeNode(n), "write `where: { AXIS: VALUE }`")
	case n.Kind == yamltree.List:
		where.Include = f.selectorList(item, "where")
	case checks.HasSelectorLists(n):
		f.checkKeys(n, "where", whereKeys)
		where.Include = f.selectorList(n, "include")
		where.Exclude = f.selectorList(n, "exclude")
	default:
		where.Include = []matrix.Selector{f.selector(n)}
	}
	return where
}

// keysOfFragment returns fragmentKeys. If root, the content of fragment, has `checks`, the help for that key shows the
// `where` that matches the cells of the fragment.
func keysOfFragment(fragment *fragments.Fragment, root *yamltree.Node) keySpec {
	if root.Get("checks") == nil {
		return fragmentKeys
	}
	pins := make([]string, len(fragment.When))
	for i, axis := range fragment.When {
		values := strings.Join(axis.Values, ", ")
		if len(axis.Values) > 1 {
			values = "[" + values + "]"
		}
		pins[i] = axis.Name + ": " + values
	}
	keys := fragmentKeys
	keys.moved = maps.Clone(keys.moved)
	keys.moved["checks"] = "image.yaml or tailor.yaml; there, limit a rule of `values` to some cells with `where: { " +
		cmp.Or(strings.Join(pins, ", "), "AXIS: VALUE") + " }`"
	if strings.Contains(fragment.Path, "!") {
		keys.moved["checks"] += ", or with `where: { exclude: [...] }`, which also covers the values that you add later"
	}
	return keys
}
