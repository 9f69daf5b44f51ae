package template_test

import (
	"fmt"
	"slices"
	"testing"

	"tailor/internal/template"
)

func TestParse(t *testing.T) {
	t.Parallel()
	parts, bad := template.Parse(nil, "$a $${b} ${c}")
	if bad != nil || !slices.Equal(parts, []template.Part{{Text: "$a ${b} "}, {Text: "c", IsName: true, Nth: 1}, {}}) {
		t.Error(parts, bad)
	}
	for text, want := range map[string]template.Malformed{"${}": {Empty: true}, "${a} ${b": {Nth: 1}} {
		if _, bad := template.Parse(nil, text); bad == nil || *bad != want {
			t.Error(text, bad)
		}
	}
	for _, text := range []string{"", "$", "${a}", "$${a}", "$$${", "${${"} {
		if parts, _ := template.Parse(nil, template.Escape(text)); len(parts) != 1 || parts[0].Text != text {
			t.Errorf("%q comes back as %v", text, parts)
		}
	}
}

func TestNames(t *testing.T) {
	t.Parallel()
	filled := func(_, value string) bool { return value != "" }
	for i, c := range [][2]any{
		{template.Is("$${a}"), "true"}, {template.Is("$a"), "false"},
		{template.Names("${b}${a}$${c}${b}"), "[b a]"}, {template.Names("${a}${"), "[]"},
		{template.Index("$${a} ${a}", "a"), "6"}, {template.Index("${ab}", "a"), "-1"},
		{template.Replace("${a} $${a} ${a} ${", "a", template.Ref("b")), "${b} $${a} ${b} ${"},
		{template.Match("${a}-${b}", "x-y-z", filled), "[[x y-z] [x-y z]]"},
		{template.Match("${a}-${a}", "x-y", filled), "[]"}, {template.Match("x${a}", "x", filled), "[]"},
	} {
		if got := fmt.Sprint(c[0]); got != c[1] {
			t.Errorf("case %d: got %s, want %s", i, got, c[1])
		}
	}
}
