package report

import (
	"encoding/binary"
	"slices"

	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// contributors are the layers of a cell that say something about a path: at it, below it, or by a directive above it.
type contributors struct {
	layers []contribution
	id     int  // the same for the same layers; 0 for none
	edit   bool // one of them has a directive
	below  map[string]*contributors
	others *contributors // of the keys that no layer names
}

// contribution is what a layer says about a path.
type contribution struct {
	layer uint64
	node  *yamltree.Node
}

// layerIndex finds contributors. It is fast for many paths of one cell in a row.
type layerIndex struct {
	cell   *render.Cell
	root   *contributors
	layers map[*yamltree.Node]uint64 // by their config
	ids    map[string]int
}

// at returns the contributors to a path. Inside a list they are those of the list.
func (x *layerIndex) at(cell *render.Cell, steps yamltree.Path) *contributors {
	if x.cell != cell {
		x.cell = cell
		x.root = &contributors{}
		for _, l := range cell.Layers {
			if n := l.Config(); n != nil {
				x.root.layers = append(x.root.layers, contribution{number(x.layers, n), n})
			}
		}
	}
	c := x.root
	for ; len(steps) > 0 && steps[0].Index < 0; steps = steps[1:] {
		c = c.key(steps[0].Key)
	}
	if c.id == 0 && len(c.layers) > 0 {
		var key []byte
		for _, l := range c.layers {
			key = binary.AppendUvarint(key, l.layer)
			c.edit = c.edit || l.node.Has(yamltree.HasDirective)
		}
		c.id = number(x.ids, string(key))
	}
	return c
}

// number counts keys from 1, in the order in which they come first.
func number[K comparable, N int | uint64](known map[K]N, key K) N {
	if known[key] == 0 {
		known[key] = N(len(known) + 1)
	}
	return known[key]
}

func (c *contributors) key(name string) *contributors {
	if c.below == nil {
		c.split()
	}
	if below := c.below[name]; below != nil {
		return below
	}
	return c.others
}

// split sorts the layers by the keys that they have. A directive counts for all keys.
func (c *contributors) split() {
	c.below = map[string]*contributors{}
	c.others = &contributors{}
	var plain []contribution
	for _, l := range c.layers {
		if directives.IsDirective(l.node) || directives.IsUnset(l.node) || l.node.Get(directives.KeyUse) != nil {
			c.others.layers = append(c.others.layers, l)
		} else {
			plain = append(plain, l)
		}
	}
	for _, l := range plain {
		for _, e := range l.node.Entries {
			below := c.below[e.Key.Name]
			if below == nil {
				below = &contributors{layers: slices.Clip(c.others.layers)}
				c.below[e.Key.Name] = below
			}
			below.layers = append(below.layers, contribution{l.layer, e.Value})
		}
	}
}
