package tidy

import (
	"maps"
	"slices"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// cleanUpAfterRemoval removes what only some removed cells needed, because `tailor validate` would warn of it: the
// overrides of their other fragments, a config that the remaining cells override entirely, and params that nothing uses
// any more. It removes overrides only from fragments that those cells had.
func (t *tidier) cleanUpAfterRemoval(removed []*render.Cell) {
	users := map[string][]*render.Cell{} // by fragment
	images := map[string]bool{}          // by name
	for _, c := range removed {
		images[c.Image.Name] = true
		for _, l := range c.Layers[1:] {
			users[l.File().Path] = append(users[l.File().Path], c)
		}
	}
	left := filter(t.Cells, func(c *cell) bool { return images[c.Cell.Image.Name] })
	shared := filter(layersOf(left), func(l *layer) bool { return users[l.File] != nil })
	defer t.trackComments(shared)()
	for _, l := range shared {
		clear(t.touched)
		t.dropOverridden(l)
	}
	for _, l := range shared {
		t.touchOtherFragments(l, users[l.File])
		t.dropOverrides(l, slices.Sorted(maps.Keys(t.touched)))
	}
	unused := t.namesOnlyIn(removed, left)
	for _, c := range left {
		t.maybeUnusedParams[c] = unused
	}
	t.dropParams(left)
}

// touchOtherFragments resets t.touched to the config paths that the removed cells set in fragments other than l. An
// override in l may have been needed only against those.
func (t *tidier) touchOtherFragments(l *layer, removed []*render.Cell) {
	clear(t.touched)
	seen := map[string]bool{l.File: true}
	for _, c := range removed {
		for _, other := range c.Layers[1:] {
			if name := other.File().Path; !seen[name] {
				seen[name] = true
				t.touchAll(yamledit.Keys("config"), other.Config())
			}
		}
	}
}

// touchAll marks as touched the path of each value in n that is not a plain map. at is the path of n.
func (t *tidier) touchAll(at yamltree.Path, n *node) {
	if n != nil && !isMap(n) {
		t.touch(at)
		return
	}
	for _, key := range n.Keys() {
		t.touchAll(at.Key(key), n.Get(key))
	}
}

// namesOnlyIn returns the names that the fragments of removed cells use, and no config of some other cells.
func (t *tidier) namesOnlyIn(removed []*render.Cell, others []*cell) []string {
	names := map[string]bool{}
	for _, c := range removed {
		for _, l := range c.Layers[1:] {
			for _, name := range namesIn(l.Config()) {
				names[name] = true
			}
		}
	}
	for i := 0; i < len(others) && len(names) > 0; i++ {
		for _, name := range namesIn(t.rawConfig(others[i])) {
			delete(names, name)
		}
	}
	return slices.Sorted(maps.Keys(names))
}
