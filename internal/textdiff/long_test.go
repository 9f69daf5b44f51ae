package textdiff_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/internal/textdiff"
)

// TestManyLines replaces lines wherever the characters that stand for them change their shape: where UTF-8
// takes one more byte, and around the surrogates, which stand for nothing.
func TestManyLines(t *testing.T) {
	t.Parallel()
	const n = 72_000
	edges := []int{127, 2047, 55_295, 57_343, 63_484, 65_533, 69_999}
	was := make([]string, n)
	is := make([]string, n)
	for i := range n {
		was[i] = fmt.Sprintf("line %d\n", i+1)
		is[i] = was[i]
	}
	var want strings.Builder
	want.WriteString(head)
	for _, at := range edges {
		fmt.Fprintf(&want, "@@ -%d,8 +%d,8 @@\n", at-2, at-2)
		for i := at - 3; i < at; i++ {
			want.WriteString(" " + was[i])
		}
		for i := at; i < at+2; i++ {
			is[i] = "new " + was[i]
		}
		want.WriteString("-" + was[at] + "-" + was[at+1] + "+" + is[at] + "+" + is[at+1])
		for i := at + 2; i < at+5; i++ {
			want.WriteString(" " + was[i])
		}
	}
	got := textdiff.Unified("old", "new", strings.Join(was, ""), strings.Join(is, ""))
	if got != want.String() {
		t.Errorf("got\n%s\nwant\n%s", got, want.String())
	}
}

// TestAllLinesMoved has characters for lines on both sides of the surrogates that stay while others go.
func TestAllLinesMoved(t *testing.T) {
	t.Parallel()
	const n = 72_000
	was := make([]string, n)
	for i := range n {
		was[i] = fmt.Sprintf("line %d\n", i+1)
	}
	is := slices.Concat(was[n-10:], was[100:55_290], was[57_350:n-10], was[:10])
	patched(t, strings.Join(was, ""), strings.Join(is, ""))
}

// TestTooDifferent checks that texts are compared in little time, and not shown when they have little in common.
func TestTooDifferent(t *testing.T) {
	t.Parallel()
	many := func(n, step int) string {
		var b strings.Builder
		for i := range n {
			fmt.Fprintln(&b, i*step%n)
		}
		return b.String()
	}
	refused := head + "too different to show\n"
	others := []struct{ lines, step int }{{40_000, 7_919}, {1_200_000, 1}}
	for _, other := range others[:long.Rounds(1, len(others))] {
		is := many(other.lines, other.step)
		if got := textdiff.Unified("old", "new", many(40_000, 1), is); got != refused {
			t.Errorf("got %.100q", got)
		}
	}
	if got := textdiff.Unified("old", "new", "", many(40_000, 1)); strings.Count(got, "\n+") != 40_001 {
		t.Errorf("a new text: got %.100q", got)
	}
	if got := textdiff.Unified("old", "new", many(4_000, 1), many(4_000, 7)); !strings.Contains(got, "\n@@") {
		t.Errorf("4,000 lines: got %.100q", got)
	}
}
