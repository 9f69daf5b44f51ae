package render

import (
	"runtime"
	"slices"

	"tailor/directives"
	"tailor/matrix"
)

// Evaluate returns all cells of an image, with their architecture, outputs and slugs. Faults of documents go to the
// report of the workspace. A cell with faults may have no outputs.
func (w *Workspace) Evaluate(img *Image) []*Cell { return w.evaluate(img, img.expand()) }

// evaluateSilently is Evaluate for an image that may not be selected. If a document of the image has an error, it
// returns false and reports nothing.
func (w *Workspace) evaluateSilently(img *Image) (cells []*Cell, ok bool) {
	if img.broken || !w.withoutReporting(func() { cells = w.Evaluate(img) }) || img.badLayers {
		return nil, false
	}
	return cells, true
}

// evaluate is Evaluate for some cells.
func (w *Workspace) evaluate(img *Image, cells []matrix.Cell) []*Cell {
	w.loadLayers(img)
	out, layers := make([]*Cell, len(cells)), indexLayers(img)
	ok := w.each("planning", len(out), func(_, i int) {
		out[i] = &Cell{Image: img, Values: cells[i], Layers: layers.of(cells[i]), faults: faults{merged: true}}
	})
	if !ok {
		return nil
	}
	for _, c := range out {
		c.specialize(setup)
	}
	mergers := make([]*directives.Merger, runtime.GOMAXPROCS(0))
	ok = w.each("planning", len(out), func(worker, i int) {
		if mergers[worker] == nil {
			mergers[worker] = directives.New(nil)
		}
		if len(out[i].found) == 0 {
			out[i].evaluate(mergers[worker])
		}
	})
	if !ok {
		return nil
	}
	for _, c := range out {
		if len(c.found) == 0 {
			c.specialize(conf)
			c.mergeable = len(c.found) == 0
		}
	}
	return out
}

// expand returns the Cells of the image, and makes them if [OpenContext] did not.
func (i *Image) expand() []matrix.Cell {
	if i.Cells == nil && i.count > 0 {
		i.Cells, _ = i.Matrix.Select(i.selectors[0], i.selectors[1]) // the faults are reported already
	}
	return i.Cells
}

// readsForCells reports whether the paths of includes have names, so that evaluating a cell may read files.
func (i *Image) readsForCells() bool {
	return slices.ContainsFunc(i.allParts(), func(p *part) bool { return len(p.names) > 0 })
}

// layerIndex finds the layers of a cell without asking each fragment. See BenchmarkFastPath/boards.
type layerIndex struct {
	all  []*Layer
	root *layerNode
}

// layerNode has the layers for some values of some axes, and leads to those that ask for more.
type layerNode struct {
	layers []int
	below  []map[string]*layerNode // by axis and value; nil if there are none
}

func indexLayers(img *Image) layerIndex {
	root, axes := &layerNode{layers: []int{0}}, img.Matrix.AxisNames()
	for i, f := range img.Fragments {
		if f.Feature == "" || f.FeatureAt >= 0 {
			root.add(i+1, f.When, axes)
		}
	}
	return layerIndex{img.layers, root}
}

func (n *layerNode) add(layer int, when matrix.Selector, axes []string) {
	if len(when) == 0 {
		n.layers = append(n.layers, layer)
		return
	}
	if n.below == nil {
		n.below = make([]map[string]*layerNode, len(axes))
	}
	axis := slices.Index(axes, when[0].Name)
	if n.below[axis] == nil {
		n.below[axis] = map[string]*layerNode{}
	}
	for _, value := range when[0].Values {
		if n.below[axis][value] == nil {
			n.below[axis][value] = &layerNode{}
		}
		n.below[axis][value].add(layer, when[1:], axes)
	}
}

// of returns the layers that apply to a cell, in the order of their merge.
func (x layerIndex) of(c matrix.Cell) []*Layer {
	var room [32]int
	found := x.root.find(room[:0], c)
	slices.Sort(found)
	out := make([]*Layer, len(found))
	for i, at := range found {
		out[i] = x.all[at]
	}
	return out
}

func (n *layerNode) find(found []int, c matrix.Cell) []int {
	found = append(found, n.layers...)
	for axis, values := range n.below {
		if next := values[c[axis].Value]; next != nil {
			found = next.find(found, c)
		}
	}
	return found
}
