package exported

import (
	"bytes"
	"slices"
	"sync"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render"
)

// sourceValue identifies a rendered value, for all cells that get it from the same text.
type sourceValue struct {
	image *render.Image
	span  source.Span
	data  string
}

// sibling is one of the configs of an image, before and after a step.
type sibling struct {
	cell    *render.Cell
	after   *yamltree.Node
	before  []*yamltree.Node      // in each parent; nil if it is missing there
	sources func() *yamltree.Node // what its cell renders now
}

// isInSomeConfigs reports whether any config of img has value after s, which added that value to the sources. A config
// that lacks it may then be meant to differ, through an edit or through a fragment that the commit missed.
//
// A config that had the value before s counts only if it now gets it from the new text, as when s absorbed an edit or
// moved the value to a shared file.
func (s *step) isInSomeConfigs(img *render.Image, value *yamltree.Node, part threeway.Locator) bool {
	return cached(s.partial, sourceValue{img, value.Span, items.DataKey(value)}, func() bool {
		variesByCell := template.Is(value.Span.Text())
		return slices.ContainsFunc(s.siblingsOf(img), func(other sibling) bool {
			after := part(other.after)
			if after == nil || !variesByCell && !yamltree.Equal(after, value) {
				return false
			}
			hasIt := func(root *yamltree.Node) bool { return yamltree.Equal(part(root), after) }
			if !slices.ContainsFunc(other.before, hasIt) {
				return true
			}
			return hasIt(other.sources()) && s.wasTyped(other.cell, part(other.sources()))
		})
	})
}

// siblingsOf returns all configs of img, also those that are not selected.
func (s *step) siblingsOf(img *render.Image) []sibling {
	return cached(s.siblings, img, func() (all []sibling) {
		h := s.h
		var names []string
		for _, cell := range h.w.Evaluate(img) {
			for _, out := range cell.Outputs {
				c := render.Rendering{Cell: cell, Output: out}
				sources := sync.OnceValue(func() *yamltree.Node { return treeOf(h.w, c) })
				all = append(all, sibling{cell: cell, sources: sources})
				names = append(names, exportPath(h.options, c))
			}
		}
		texts := h.readFiles(s.commit, h.dir, names)
		for i, text := range texts {
			all[i].after = parse(text)
		}
		for _, parent := range s.parents {
			for i, text := range h.readFiles(parent, h.dir, names) {
				root := all[i].after
				if !bytes.Equal(text, texts[i]) {
					root = parse(text)
				}
				all[i].before = append(all[i].before, root)
			}
		}
		return all
	})
}
