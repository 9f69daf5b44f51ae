package matrix_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"tailor/matrix"
)

// TestSelectMatches holds Select to what Match says of each cell.
func TestSelectMatches(t *testing.T) {
	t.Parallel()
	values := []string{"x", "y", "z"}
	m := matrix.Matrix{{Name: "a", Values: values}, {Name: "b", Values: values}, {Name: "c", Values: values}}
	selectors := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) matrix.Selector {
		s := make(matrix.Selector, rapid.IntRange(1, 3).Draw(t, "axes"))
		for i := range s {
			s[i].Name = rapid.SampledFrom(m.AxisNames()).Draw(t, "axis")
			s[i].Not = rapid.Bool().Draw(t, "not")
			s[i].Values = rapid.SliceOfN(rapid.SampledFrom(values), 1, 4).Draw(t, "values")
		}
		return s
	}), 0, 3)
	rapid.Check(t, func(t *rapid.T) {
		include, exclude := selectors.Draw(t, "include"), selectors.Draw(t, "exclude")
		want := m.Cells()
		idle := 0
		for i, list := range [][]matrix.Selector{include, exclude} {
			for _, s := range list {
				if !slices.ContainsFunc(want, func(c matrix.Cell) bool { return s.Match(c, "") }) {
					idle++
				}
			}
			want = slices.DeleteFunc(want, func(c matrix.Cell) bool {
				matches := slices.ContainsFunc(list, func(s matrix.Selector) bool { return s.Match(c, "") })
				return len(list) > 0 && matches == (i == 1)
			})
		}
		if got, warnings := m.Select(include, exclude); !slices.EqualFunc(got, want, slices.Equal) || len(warnings) != idle {
			t.Fatalf("got %v and %d warnings, want %v and %d", got, len(warnings), want, idle)
		}
	})
}

// TestSelectMakesOnlyWhatItKeeps selects from more cells than any memory holds.
func TestSelectMakesOnlyWhatItKeeps(t *testing.T) {
	t.Parallel()
	var m matrix.Matrix
	var first matrix.Selector
	var others []matrix.Selector
	for _, name := range "abcdefghijklmnopqrstuvwxyz" {
		m = append(m, matrix.Axis{Name: string(name), Values: []string{"1", "2", "3"}})
		first = append(first, matrix.Axis{Name: string(name), Values: []string{"1"}})
		others = append(others, matrix.Selector{{Name: string(name), Values: []string{"2", "3"}}})
	}
	included, _ := m.Select([]matrix.Selector{first}, nil)
	left, _ := m.Select(nil, others)
	if len(included) != 1 || len(left) != 1 {
		t.Errorf("got %v and %v", included, left)
	}
}
