package exported

import (
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// scalar is a scalar in a source file.
type scalar struct {
	// place has the keys and the names of the items that lead to it, each followed by a NUL.
	place string
	node  *yamltree.Node
}

// wasTyped reports whether value, a part of what cell renders, is one that the sources never had before s.
//
// An accident removes text from a source or brings back older text, so this looks at the source files and renders
// nothing. An inherited value that appears because its override is gone is not new, even if the cell never had it.
func (s *step) wasTyped(cell *render.Cell, value *yamltree.Node) (was bool) {
	value.Walk(func(n *yamltree.Node) {
		if was || n.Kind != yamltree.Scalar || n.Span.IsZero() {
			return
		}
		isItself := func(t scalar) bool { return t.node.Span.Start == n.Span.Start }
		was = slices.ContainsFunc(s.typedIn(n.Span.File.Path, n.Style == yamltree.Whole), isItself) ||
			s.wasTypedElsewhere(cell, n)
	})
	return was
}

// wasTypedElsewhere reports whether old text gives the scalar n because of new text in a layer of cell: a param that n
// uses, or the name of the feature or the included file that n is in.
func (s *step) wasTypedElsewhere(cell *render.Cell, n *yamltree.Node) bool {
	usesParams := template.Is(n.Span.Text())
	file := layout.Stem(path.Base(n.Span.File.Path))
	causes := func(t scalar) bool {
		keys := strings.Split(t.place, "\x00")
		if slices.Contains(keys, "params") {
			return usesParams && strings.Contains(n.Value, t.node.Value)
		}
		return (slices.Contains(keys, "features") || n.Via != nil) && layout.Stem(path.Base(t.node.Value)) == file
	}
	return slices.ContainsFunc(cell.Layers, func(l *render.Layer) bool {
		return slices.ContainsFunc(s.typedIn(l.File().Path, false), causes)
	}) || slices.ContainsFunc(s.typedIn(s.h.w.Marker(), false), causes)
}

// typedIn returns those scalars of the source file name that it has more often at their place than it ever had before
// s. isText says that the whole file is one scalar. It returns none if the earlier versions are unknown.
func (s *step) typedIn(name string, isText bool) []scalar {
	return cached(s.typed, name, func() []scalar {
		h := s.h
		file := render.WithoutLinks(filepath.Join(h.root, name))
		if len(s.parents) == 0 || h.isShallow() || h.workTree.Ignores(file) || !h.openTree(s.parents[0]) ||
			!relpath.IsWithin(file, h.root) {
			return nil
		}
		now := scalarsOf(h.readFile(workingTree, file), isText)
		dropOld := func(text []byte) {
			old := scalarsOf(text, isText)
			maps.DeleteFunc(now, func(key string, same []scalar) bool { return len(same) <= len(old[key]) })
		}
		dropOld(h.readFile(s.parents[0], file)) // unlike the versions, this goes through submodules and filters
		if len(now) == 0 {
			return nil
		}
		for text := range h.repo.Versions(h.ctx, s.parents, h.tree.FromTop(file)) {
			dropOld(text)
			if len(now) == 0 {
				break
			}
		}
		return slices.Concat(slices.Collect(maps.Values(now))...)
	})
}

// scalarsOf returns the scalars in the text of a source file, grouped by their place and their data.
func scalarsOf(text []byte, isText bool) map[string][]scalar {
	all := map[string][]scalar{}
	var collect func(place string, n *yamltree.Node)
	collect = func(place string, n *yamltree.Node) {
		if n.Kind == yamltree.Scalar {
			key := place + items.DataKey(n)
			all[key] = append(all[key], scalar{place, n})
		}
		for _, e := range n.Entries {
			collect(place+e.Key.Name+"\x00", e.Value)
		}
		for _, item := range n.Items {
			collect(place+items.Name(item)+"\x00", item)
		}
	}
	root := parse(text)
	if isText {
		root, _ = yamltree.Text(source.New("", text))
	}
	if root != nil {
		collect("", root)
	}
	return all
}
