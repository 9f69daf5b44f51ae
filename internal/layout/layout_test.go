package layout_test

import (
	"testing"

	"tailor/internal/layout"
)

func TestPaths(t *testing.T) {
	t.Parallel()
	globs := []string{"gen/*.d", layout.EscapeGlob("[a]*")}
	for i, c := range [][2]bool{ // one that holds, and one that does not
		{layout.Covers(globs, "gen/x.d/y"), layout.Covers(globs, "gen")},
		{layout.Covers(globs, "[a]*"), layout.Covers(globs, "ab")},
		{layout.Overlaps(globs, "gen"), layout.Overlaps(globs, "ge")},
		{layout.IsFragment("g/by-e/a.yaml"), layout.IsFragment("g/by-e.yaml")},
		{layout.IsHidden("a/.b/c"), layout.IsHidden("a/b.c")},
		{layout.IsYAML("a.yml"), layout.IsYAML("a.yaml.bak")},
		{layout.Matches("*", ".g"), layout.Matches("*", "a/g")},
		{layout.MatchesMember(".g", ".g"), layout.MatchesMember("*", ".g")},
		{layout.MatchesMember("**", "a/g"), layout.MatchesMember("**", ".")},
	} {
		if !c[0] || c[1] {
			t.Errorf("case %d: %v", i, c)
		}
	}
	for i, got := range []string{
		layout.ImageDir("a/g/image.yaml"), layout.ImageDir("a/g/by-e/b.yaml"), layout.MemberDir("a/g/image.yaml"),
		layout.MemberDir("./a/g/"), layout.Stem("a/g.yml"), layout.Stem("a/g.yaml"),
	} {
		if got != "a/g" {
			t.Errorf("path %d is %s", i, got)
		}
	}
}
