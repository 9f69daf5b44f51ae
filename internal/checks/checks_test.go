package checks_test

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// rule makes a rule of a pattern, which stands in a file of its own.
func rule(tb testing.TB, at string, test checks.Test) *checks.Rule {
	tb.Helper()
	p, err := yamltree.ParsePattern(at)
	if err != nil {
		tb.Fatalf("%s: %v", at, err)
	}
	return &checks.Rule{At: p, Span: source.New("rule", []byte(at)).Span(0, len(at)), Test: test}
}

func parse(tb testing.TB, text string) *yamltree.Node {
	tb.Helper()
	root, faults := yamltree.Parse(source.New("image.yaml", []byte(text)))
	if len(faults) > 0 {
		tb.Fatalf("%.80s: %v", text, faults)
	}
	return root
}

func config(tb testing.TB, text string) checks.Config {
	tb.Helper()
	root := parse(tb, "config: "+text+"\n")
	return checks.Config{
		Tree: root.Get("config"), Home: root.Entries[0].Key.Span,
		Reason: func(*yamltree.Node) string { return "" },
		Unset:  func(yamltree.Path) *yamltree.Node { return nil },
	}
}

// told writes diagnostics, one line each: the text at the primary place and its label, the message, other labels, the
// notes and the help.
func told(ds []diag.Diagnostic) string {
	var b strings.Builder
	for _, d := range ds {
		fmt.Fprintf(&b, "%s %s (%s): %s", d.Code, d.Labels[0].Span.Text(), d.Labels[0].Text, d.Message)
		for _, l := range d.Labels[1:] {
			if l.Span.File.Path != "rule" {
				fmt.Fprintf(&b, "; %s: %s", l.Text, l.Span.Text())
			}
		}
		for _, n := range append(d.Notes, d.Help) {
			b.WriteString("; " + n)
		}
		b.WriteString("\n")
	}
	return b.String()
}

func TestRequire(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ pattern, config, want string }{
		{"a", "{a: 1}", ""},
		{"a", "{a: {}}", ""},
		{"a", "{a: ''}", ""},
		{"a", "{b: 1}", "T0430 config (it has no `a`): `config.a` is missing; add it, or remove the rule\n"},
		{"a", "{a: ~}", "T0430 ~ (): `config.a` is null; give it a value\n"},
		{
			"hostname", "{hostnme: 1}",
			"T0430 config (it has no `hostname`): `config.hostname` is missing; " +
				"is `hostnme` a misspelling of `hostname`?\n",
		},
		{"a.b.c", "{}", "T0430 config (it has no `a`): `config.a` is missing; add it, or remove the rule\n"},
		{"a.b.c", "{a: {x: 1}}", "T0430 a (it has no `b`): `config.a.b` is missing; add it, or remove the rule\n"},
		{"a.b.c", "{a: {b: ~}}", "T0430 ~ (): `config.a.b` is null; give it a value\n"},
		{"a.b.c", "{a: {b: 1}}", "T0430 1 (this is `1`): `config.a.b.c` is missing; write a map that contains it\n"},
		{"a.b.c", "{a: {b: [1]}}", "T0430 b (this is a list): `config.a.b.c` is missing; write a map that contains it\n"},
		{"a[*].id", "{a: []}", ""},
		{
			"a[*].id", "{a: [{id: 1}, {x: 1}, {id: ~}]}",
			"T0430 {x: 1} (it has no `id`): `config.a[*].id` is missing; add it, or remove the rule\n" +
				"T0430 ~ (): `config.a[*].id` is null; give it a value\n",
		},
		{
			"a[*].id", "{a: [1, ~]}",
			"T0430 1 (this is `1`): `config.a[*].id` is missing; write a map that contains it\n" +
				"T0430 ~ (): `config.a[*]` is null; give it a value\n",
		},
		{"a[*].id", "{a: {id: 1}}", ""},
		{"a[*].id", "{a: ~}", ""},
		{"a[*].id", "{}", "T0430 config (it has no `a`): `config.a` is missing; add it, or remove the rule\n"},
		{
			"*.id", "{a: {id: 1}, b: {}, c: 1}",
			"T0430 b (it has no `id`): `config.b.id` is missing; add it, or remove the rule\n" +
				"T0430 1 (this is `1`): `config.c.id` is missing; write a map that contains it\n",
		},
		{"*", "{a: 1, b: ~}", "T0430 ~ (): `config.b` is null; give it a value\n"},
		{"a[1]", "{a: [1, 2]}", ""},
		{"a[1]", "{a: [1]}", "T0430 a (it has no `[1]`): `config.a[1]` is missing; add it, or remove the rule\n"},
		{"a[1]", "{a: {}}", "T0430 a (this is a map): `config.a[1]` is missing; write a list that contains it\n"},
		{
			"**.id", "{id: 1, a: [{id: 2}, {x: {}}, 3]}",
			"T0430 {x: {}} (it has no `id`): `config.a[*].id` is missing; add it, or remove the rule\n" +
				"T0430 x (it has no `id`): `config.a[*].x.id` is missing; add it, or remove the rule\n",
		},
		{
			"a.**.id", "{a: {id: 1, b: {}}, c: {}}",
			"T0430 b (it has no `id`): `config.a.b.id` is missing; add it, or remove the rule\n",
		},
		{"a.**", "{a: [1, ~]}", "T0430 ~ (): `config.a[*]` is null; give it a value\n"},
		{"a.**.**.id", "{}", "T0430 config (it has no `a`): `config.a` is missing; add it, or remove the rule\n"},
		{`["a.b"]`, "{}", "T0430 config (it has no `[\"a.b\"]`): `config[\"a.b\"]` is missing; add it, or remove the rule\n"},
	} {
		got := told(config(t, tt.config).Check(t.Context(), rule(t, tt.pattern, checks.Require)))
		if diff := cmp.Diff(tt.want, got); diff != "" {
			t.Errorf("%s in %s: %s", tt.pattern, tt.config, diff)
		}
	}
}

func TestUnique(t *testing.T) {
	t.Parallel()
	const help = "; change or remove one of the two; to change an inherited list item, use `$merge`\n"
	for _, tt := range []struct{ pattern, config, want string }{
		{"a[*]", "{a: [x, y, 1, '1', 1.0, 01, ~, ~, true, 'true']}", ""},
		{"a[*]", "{a: [x, \"x\"]}", "T0431 \"x\" (again here): `\"x\"` occurs twice at `a[*]`; first here: x" + help},
		{"a[*]", "{a: [{b: 1, c: [2]}, {c: [2], b: 1}, {b: 1}]}", "T0431 {c: [2], b: 1} (again here): a map occurs twice at `a[*]`; first here: {b: 1, c: [2]}" + help},
		{"**.id", "{id: x, a: [{id: y}, {id: x}]}", "T0431 x (again here): `x` occurs twice at `**.id`; first here: x" + help},
		{"a.*.id", "{a: {b: &x {id: 1}, c: *x}}", "T0431 1 (again here): `1` occurs twice at `a.*.id`; first here: 1; it is written once and used twice" + help},
		{"a[*].id", "{a: {id: 1}}", ""},
	} {
		got := told(config(t, tt.config).Check(t.Context(), rule(t, tt.pattern, checks.Unique)))
		if diff := cmp.Diff(tt.want, got); diff != "" {
			t.Errorf("%s in %s: %s", tt.pattern, tt.config, diff)
		}
	}
}

func TestRefs(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ from, to, config, want string }{
		{"from", "to[*]", "{from: 1, to: ['1']}", ""},
		{"from", "to[*]", "{from: ~, to: []}", ""},
		{"from[*]", "to[*] more.*", "{from: [a, b, ~], to: [a], more: {x: b}}", ""},
		{"from", "to[*]", "{from: root-b, to: [root-a, esp, ~, {x: 1}]}", "T0432 root-b (): `root-b` is not one of the values at `to[*]`; the values are `root-a` and `esp`; did you mean `root-a`?\n"},
		{
			"from", "to[*] more.*", "{from: x, to: [y]}",
			"T0432 x (): `x` is not one of the values at `to[*]` or `more.*`; the only value is `y`; " +
				"use one of these values, or add it there\n",
		},
		{"from", "to[*]", "{from: x, to: ~}", "T0432 x (): `x` is not one of the values at `to[*]`; no such value exists: add one, or remove the reference\n"},
		{
			"from", "to[*]", "{from: [x], to: [x]}",
			"T0432 from (): a list is not one of the values at `to[*]`; the only value is `x`; " +
				"use one of these values, or add it there\n",
		},
		{
			"from", "to[*]", "{from: x, to: [a1, b2, c3, d4, e5, f6, g7, h8, i9, j10, k11, l12]}",
			"T0432 x (): `x` is not one of the values at `to[*]`; " +
				"the values are `a1`, `b2`, `c3`, `d4`, `e5`, `f6`, `g7`, `h8`, `i9`, `j10` and 2 more; " +
				"use one of these values, or add it there\n",
		},
		{
			"from", "to[*]", "{from: 0x10, to: [16]}",
			"T0432 0x10 (): `0x10` is not one of the values at `to[*]`; the only value is `16`; " +
				"use one of these values, or add it there\n",
		},
	} {
		var to []*checks.Rule
		for text := range strings.FieldsSeq(tt.to) {
			to = append(to, rule(t, text, nil))
		}
		got := told(config(t, tt.config).Check(t.Context(), rule(t, tt.from, checks.Refs(to))))
		if diff := cmp.Diff(tt.want, got); diff != "" {
			t.Errorf("%s to %s in %s: %s", tt.from, tt.to, tt.config, diff)
		}
	}
}

func TestValues(t *testing.T) {
	t.Parallel()
	match := checks.Values{Match: regexp.MustCompile(`^[a-z]+\d`)}
	oneOf := checks.Values{OneOf: parse(t, "[off, 1, '2']").Items}
	notEmpty := checks.Values{NotEmpty: true}
	both := checks.Values{OneOf: oneOf.OneOf, NotEmpty: true}
	const collection = "; end the pattern with `.*` or `[*]` to check the items\n"
	for _, tt := range []struct {
		values                checks.Values
		pattern, config, want string
	}{
		{match, "a", "{b: 1}", ""},
		{match, "a", "{a: web1.example}", ""},
		{match, "a", "{a: web}", "T0436 web (): `config.a` must match `^[a-z]+\\d`, which `web` does not; \n"},
		{match, "a", "{a: }", "T0436  (): `config.a` must match `^[a-z]+\\d`, which null does not; \n"},
		{match, "a", "{a: [web1]}", "T0436 a (): `config.a` must be a single value, not a list" + collection},
		{oneOf, "a[*]", "{a: [off, 'off', 1, \"2\"]}", ""},
		{oneOf, "a[*]", "{a: [of, '1', 2, 01, ~]}", "T0436 of (): `config.a[*]` must be `off`, `1` or `'2'`, not `of`; did you mean `off`?\n" +
			"T0436 '1' (): `config.a[*]` must be `off`, `1` or `'2'`, not `'1'`; \n" +
			"T0436 2 (): `config.a[*]` must be `off`, `1` or `'2'`, not `2`; \n" +
			"T0436 01 (): `config.a[*]` must be `off`, `1` or `'2'`, not `01`; \n" +
			"T0436 ~ (): `config.a[*]` must be `off`, `1` or `'2'`, not `~`; \n"},
		{oneOf, "a", "{a: {b: off}}", "T0436 a (): `config.a` must be a single value, not a map" + collection},
		{notEmpty, "a[*]", "{a: [x, 0, false, [1], {b: ~}]}", ""},
		{notEmpty, "a[*]", "{a: [~, '', [], {}]}", strings.ReplaceAll("T0436 ~ ()@T0436 '' ()@T0436 [] ()@T0436 {} ()@", "@", ": `config.a[*]` is empty; give it a value, or remove it\n")},
		{both, "a", "{a: ''}", "T0436 '' (): `config.a` is empty; give it a value, or remove it\n"},
	} {
		got := told(config(t, tt.config).Check(t.Context(), rule(t, tt.pattern, tt.values.Test)))
		if diff := cmp.Diff(tt.want, got); diff != "" {
			t.Errorf("%s in %s: %s", tt.pattern, tt.config, diff)
		}
	}
}

func TestIdle(t *testing.T) {
	t.Parallel()
	rules := []*checks.Rule{
		rule(t, "r[*]", checks.Require), rule(t, "a", checks.Unique), rule(t, "b", checks.Unique),
		rule(t, "c", checks.Refs(nil)), rule(t, "d", checks.Values{}.Test),
	}
	for _, r := range rules {
		config(t, "{a: ~, c: ~, r: []}").Check(t.Context(), r)
	}
	want := "T0435 b (): this rule checks nothing: no config has a value at `b`; correct the pattern, or remove the rule\n" +
		"T0435 d (): this rule checks nothing: no config has a value at `d`; correct the pattern, or remove the rule\n"
	if diff := cmp.Diff(want, told(checks.Idle(rules))); diff != "" {
		t.Error(diff)
	}
}

// TestMany checks that a rule does not flood a report, and that checks of long lists are quick.
func TestMany(t *testing.T) {
	t.Parallel()
	c := config(t, "{a: ["+strings.Repeat("{id: x, ref: y}, ", 8000)+"{}]}")
	for _, r := range []*checks.Rule{
		rule(t, "**.name", checks.Require), rule(t, "**", checks.Unique),
		rule(t, "a[*].ref", checks.Refs([]*checks.Rule{rule(t, "a[*].id", nil)})),
	} {
		if got := len(r.Test(c, r)); got != 101 {
			t.Errorf("%s: %d faults", r.At, got)
		}
	}
}

// TestStop checks that no further rule runs once a config has more than 100 faults, or after a cancel.
func TestStop(t *testing.T) {
	t.Parallel()
	c := config(t, "{a: ["+strings.Repeat("{},", 50)+"]}")
	fifty := rule(t, "a[*].id", checks.Require)
	if got := c.Check(t.Context(), fifty, fifty); len(got) != 100 {
		t.Errorf("%d faults, want 100", len(got))
	}
	never := rule(t, "a", func(checks.Config, *checks.Rule) []diag.Diagnostic {
		t.Error("the checks go on")
		return nil
	})
	if got := c.Check(t.Context(), fifty, fifty, fifty, never); len(got) != 101 || got[100].Code != checks.CodeTooMany {
		t.Errorf("want 100 faults and the stop:\n%s", told(got))
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c.Check(ctx, never)
}
