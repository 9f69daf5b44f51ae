package textdiff_test

import (
	"testing"

	"pgregory.net/rapid"

	"tailor/internal/textdiff"
)

// TestCommon compares with the quadratic table of the textbooks.
func TestCommon(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		most := rapid.SampledFrom([]int{16, 200}).Draw(t, "most")
		keys := rapid.SliceOfN(rapid.IntRange(0, 4), most/4-4, most)
		old, now := keys.Draw(t, "old"), keys.Draw(t, "now")
		got := textdiff.Common(old, now)
		last := [2]int{-1, -1}
		for _, p := range got {
			if p[0] <= last[0] || p[1] <= last[1] || old[p[0]] != now[p[1]] {
				t.Fatalf("%v is no common subsequence", got)
			}
			last = p
		}
		row := make([]int, len(now)+1)
		for _, a := range old {
			next := make([]int, len(row))
			for k, b := range now {
				next[k+1] = max(next[k], row[k+1])
				if a == b {
					next[k+1] = row[k] + 1
				}
			}
			row = next
		}
		if most == 16 && len(got) != row[len(now)] {
			t.Fatalf("got %v, want %d pairs", got, row[len(now)])
		}
	})
}

// TestCommonFrequentKeys has records of a name and two lines that all share. Many records go at the start.
func TestCommonFrequentKeys(t *testing.T) {
	t.Parallel()
	var all []int
	for i := range 200 {
		all = append(all, i, -1, -2)
	}
	if got := textdiff.Common(all[:451], all[150:]); len(got) != 301 || got[0] != [2]int{150, 0} {
		t.Errorf("%d pairs, from %v", len(got), got[0])
	}
}
