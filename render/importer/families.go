package importer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"tailor/fragments"
	"tailor/matrix"
	"tailor/render/internal/edit/cover"
)

// scopesOf returns the layers among whose cells families are searched, and gives them their facts.
func scopesOf(base *layer, others []*layer, documents values) []*layer {
	var out []*layer
	for _, l := range append([]*layer{base}, others...) {
		if l == base || len(l.when) == 1 && len(l.cells) > 2 {
			l.facts = newFacts(documents, l.cells)
			out = append(out, l)
		}
	}
	return out
}

// families returns layers for values of an axis that have much in common within a scope: in all cells, or in those with
// one value of another axis. Two of them share no cell, or one has all cells of the other.
func (img *Image) families(axis int, scopes []*layer) []*layer {
	var out []*layer
	taken := map[int][]*layer{}
	value := func(cell int) string { return img.Configs[cell].Cell[axis].Value }
	for _, scope := range scopes {
		for _, f := range scope.facts.byValues(scope.cells, value) {
			pin := matrix.Axis{Name: img.Matrix[axis].Name, Values: slices.Sorted(maps.Keys(count(f.cells, value)))}
			if len(pin.Values) < 2 || len(f.cells) == len(scope.cells) || clashes(f.cells, taken) ||
				!scope.facts.isMuch(f.lines, f.cells) && !scope.facts.areAlike(f.cells) {
				continue
			}
			l := &layer{when: append(matrix.Selector{pin}, scope.when...), cells: f.cells, group: true}
			if scope.when != nil && len(fragments.Path(img.Matrix, l.when)) > cover.LongestPath {
				continue // as a part it would apply outside the scope too
			}
			for _, cell := range l.cells {
				taken[cell] = append(taken[cell], l)
			}
			out = append(out, l)
		}
	}
	return out
}

// byValues adds up the facts that hold for all cells of the same values. Those that save most lines come first.
func (fs *facts) byValues(cells []int, value func(cell int) string) []*fact {
	size := count(cells, value)
	sums := map[string]*fact{}
	for _, f := range fs.byText {
		has := count(f.cells, value)
		whole := slices.DeleteFunc(slices.Clone(f.cells), func(cell int) bool { return has[value(cell)] < size[value(cell)] })
		key := fmt.Sprint(whole)
		sums[key] = &fact{cmp.Or(sums[key], &fact{}).lines + f.lines, whole}
	}
	return slices.SortedFunc(maps.Values(sums), func(a, b *fact) int {
		return cmp.Or(b.lines*(len(b.cells)-1)-a.lines*(len(a.cells)-1), slices.Compare(a.cells, b.cells))
	})
}

// count returns the number of cells with each value.
func count(cells []int, value func(cell int) string) map[string]int {
	out := map[string]int{}
	for _, cell := range cells {
		out[value(cell)]++
	}
	return out
}

// clashes reports whether a layer has exactly these cells, or only some of them and others too. taken has the layers of
// each cell.
func clashes(cells []int, taken map[int][]*layer) bool {
	common := map[*layer]int{}
	for _, cell := range cells {
		for _, l := range taken[cell] {
			common[l]++
		}
	}
	for l, n := range common {
		if (n < len(l.cells)) == (n < len(cells)) {
			return true
		}
	}
	return false
}
