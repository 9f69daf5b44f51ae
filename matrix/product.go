package matrix

import "slices"

// coveringSelectors greedily picks selectors that together match every cell of in and no cell of out, both given as
// coordinates. It stops after limit selectors, even if cells remain uncovered.
func coveringSelectors(axes Matrix, in, out [][]int, limit int) []Selector {
	in = slices.Clone(in)
	var list []Selector
	for len(in) > 0 && len(list) < limit {
		p := largestProduct(axes, in, out)
		list = append(list, p.selector(axes))
		in = slices.DeleteFunc(in, p.contains)
	}
	return list
}

// Product returns a selector that matches as many cells of inside as it can find, at least one, and no cell of outside.
// It prefers a selector with few axes and values. inside must not be empty.
func (m Matrix) Product(inside, outside []Cell) Selector {
	return largestProduct(m, m.coordinates(inside), m.coordinates(outside)).selector(m)
}

// coordinates returns the coordinates of each cell: the index of its value on each axis of m.
func (m Matrix) coordinates(cells []Cell) [][]int {
	list := make([][]int, len(cells))
	for i := range list {
		list[i] = make([]int, len(m))
	}
	for a, axis := range m {
		index := make(map[string]int, len(axis.Values))
		for n, v := range axis.Values {
			index[v] = n
		}
		for i, c := range cells {
			list[i][a] = index[c[a].Value]
		}
	}
	return list
}

// product is a Cartesian product of axis values: p[i][n] is true if it includes value n of axis i.
type product [][]bool

// contains reports whether p includes the cell with the given coordinates.
func (p product) contains(cell []int) bool {
	for axis, n := range cell {
		if !p[axis][n] {
			return false
		}
	}
	return true
}

// selector converts p to a Selector, omitting the axes on which p includes every value.
func (p product) selector(axes Matrix) Selector {
	var s Selector
	for i, axis := range axes {
		pin := Axis{Name: axis.Name}
		for n, v := range axis.Values {
			if p[i][n] {
				pin.Values = append(pin.Values, v)
			}
		}
		if len(pin.Values) < len(axis.Values) {
			s = append(s, pin)
		}
	}
	return s
}

// largestProduct returns a product that contains many cells of inside and none of outside. The result of widening
// depends on the order of the axes, so it tries starting with each axis, and keeps the product with the most cells,
// then the shortest text.
func largestProduct(axes Matrix, inside, outside [][]int) product {
	start := boundingProduct(axes, inside)
	if slices.ContainsFunc(outside, start.contains) {
		start = boundingProduct(axes, inside[:1])
	}
	var best product
	mostCells := 0
	shortest := 0
	for first := range axes {
		if first > 0 && !slices.Contains(start[len(axes)-first], false) {
			continue // same result as the previous order, whose first axis already has all values
		}
		p := make(product, len(start))
		for i := range p {
			p[i] = slices.Clone(start[i])
		}
		for i := range axes {
			p.widen(len(axes)-1-(first+i)%len(axes), inside, outside)
		}
		cells := 0
		length := len(p.selector(axes).format(axes))
		for _, c := range inside {
			if p.contains(c) {
				cells++
			}
		}
		if cells > mostCells || cells == mostCells && length < shortest {
			best = p
			mostCells = cells
			shortest = length
		}
	}
	return best
}

// boundingProduct returns the smallest product that contains all of cells.
func boundingProduct(axes Matrix, cells [][]int) product {
	p := make(product, len(axes))
	for i, axis := range axes {
		p[i] = make([]bool, len(axis.Values))
		for _, c := range cells {
			p[i][c[i]] = true
		}
	}
	return p
}

// widen extends p to all values of axis if p then contains no cell of outside. Otherwise it uses the values for which p
// contains a cell of inside and none of outside.
func (p product) widen(axis int, inside, outside [][]int) {
	if !slices.Contains(p[axis], false) {
		return
	}
	values := make([]bool, len(p[axis]))
	for n := range p[axis] {
		p[axis][n] = true
	}
	if !slices.ContainsFunc(outside, p.contains) {
		return
	}
	for _, c := range inside {
		values[c[axis]] = values[c[axis]] || p.contains(c)
	}
	for _, c := range outside {
		values[c[axis]] = values[c[axis]] && !p.contains(c)
	}
	p[axis] = values
}

// Selectors returns selectors for which [Matrix.Select] yields exactly the cells in subset, which must not be empty. It
// returns either include selectors or exclude selectors, whichever are fewer. Both are empty if subset has all cells of
// m.
func (m Matrix) Selectors(subset []Cell) (include, exclude []Selector) {
	inside, outside := partitionCells(subset, m.Cells())
	if len(outside) == 0 {
		return nil, nil
	}
	in, out := m.coordinates(inside), m.coordinates(outside)
	include = coveringSelectors(m, in, out, len(in))
	exclude = coveringSelectors(m, out, in, len(out))
	if len(include) < len(exclude) {
		return include, nil
	}
	return nil, exclude
}
