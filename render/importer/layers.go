package importer

import (
	"math/bits"
	"slices"
	"strings"

	"tailor/fragments"
	"tailor/matrix"
	"tailor/render/importer/internal/styled"
	"tailor/render/internal/edit/cover"
)

// layer is a file that the image may get: its definition, or a fragment.
type layer struct {
	when  matrix.Selector // empty for the definition
	cells []int           // indexes of configs
	fixed matrix.Cell     // the values that all of its cells have
	order int             // among the layers, as they apply
	group bool            // it is for several values of an axis

	fragment *fragments.Fragment
	facts    *facts // nil unless families are searched among its cells
}

func byOrder(a, b *layer) int { return a.order - b.order }

// layers are all files that the image may get.
type layers struct {
	base *layer
	// shared has for each cell its layers that other cells have too, and alone the rest. Both are in order.
	shared, alone [][]*layer
	byValue       map[matrix.Pair]*layer
}

// layers returns the definition, a layer for each combination of single values, and the groups.
func (img *Image) layers(cells []matrix.Cell, documents values) *layers {
	ls := &layers{&layer{}, make([][]*layer, len(cells)), make([][]*layer, len(cells)), map[matrix.Pair]*layer{}}
	for cell := range cells {
		ls.base.cells = append(ls.base.cells, cell)
		ls.shared[cell] = []*layer{ls.base}
	}
	all := combinationsOf(img.Matrix, cells)
	scopes := scopesOf(ls.base, all, documents)
	for axis := range img.Matrix {
		all = append(all, img.families(axis, scopes)...)
	}
	for _, l := range all {
		l.fragment = cover.For(img.Matrix, l.when)
		l.fixed = img.fixed(l.cells)
	}
	slices.SortFunc(all, func(a, b *layer) int { return fragments.Compare(a.fragment, b.fragment) })
	for i, l := range all {
		if len(l.when) == 1 && !l.group {
			ls.byValue[matrix.Pair{Axis: l.when[0].Name, Value: l.when[0].Values[0]}] = l
		}
		l.order = i + 1
		first := l.cells[0]
		isSame := func(other *layer) bool { return !other.group && slices.Equal(other.cells, l.cells) }
		switch {
		case len(l.cells) == 1 && l.when[0].Name == matrix.ArchAxis && len(l.when) < len(img.Matrix):
			// The next variant of that architecture would inherit all that this one has.
		case len(l.cells) == 1:
			ls.alone[first] = append(ls.alone[first], l)
		case !slices.ContainsFunc(ls.shared[first], isSame):
			for _, cell := range l.cells {
				ls.shared[cell] = append(ls.shared[cell], l)
			}
		}
	}
	return ls
}

// combinationsOf returns a layer for the values that each cell has on up to three axes, and on all.
func combinationsOf(m matrix.Matrix, cells []matrix.Cell) []*layer {
	sets := []uint{0} // of axes, a bit for each
	for axis := range m {
		for _, set := range sets {
			if bits.OnesCount(set) < 3 || set == 1<<axis-1 {
				sets = append(sets, set|1<<axis)
			}
		}
	}
	var all []*layer
	for _, set := range sets[1:] {
		known := map[string]*layer{}
		for i, c := range cells {
			var when matrix.Selector
			var key strings.Builder
			for axis, pin := range c {
				if set>>axis&1 != 0 {
					when = append(when, matrix.Axis{Name: pin.Axis, Values: []string{pin.Value}})
					key.WriteString(pin.Value + " ")
				}
			}
			l := known[key.String()]
			if l == nil {
				l = &layer{when: when}
				known[key.String()] = l
				all = append(all, l)
			}
			l.cells = append(l.cells, i)
		}
	}
	return all
}

// within returns the shared layers whose cells all have a value at a path, in order. A group has nothing but
// `config`, since it may become a part.
func (ls *layers) within(at string, vals values) []*layer {
	var out []*layer
	count := map[*layer]int{}
	for cell := range vals {
		for _, l := range ls.shared[cell] {
			count[l]++
			if count[l] == len(l.cells) && (!l.group || strings.HasPrefix(at, "config.")) {
				out = append(out, l)
			}
		}
	}
	slices.SortFunc(out, byOrder)
	return out
}

// own returns the last layer of a cell, which no other cell has.
func (ls *layers) own(cell int) *layer { return ls.alone[cell][len(ls.alone[cell])-1] }

// drop removes a shared layer.
func (ls *layers) drop(l *layer) {
	for _, cell := range l.cells {
		ls.shared[cell] = slices.DeleteFunc(ls.shared[cell], func(other *layer) bool { return other == l })
	}
}

// values are what cells have at one path, by the index of the cell.
type values map[int]*styled.Value

// of returns the values of the cells of a layer.
func (vals values) of(l *layer) []*styled.Value {
	out := make([]*styled.Value, len(l.cells))
	for i, cell := range l.cells {
		out[i] = vals[cell]
	}
	return out
}

// partition has values by something that they have in common.
type partition map[string]values

func (p partition) add(key string, cell int, v *styled.Value) {
	if p[key] == nil {
		p[key] = values{}
	}
	p[key][cell] = v
}
