package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// docValue is a value in a document, together with the path that it is merged into.
type docValue struct {
	node *yamltree.Node
	key  *yamltree.Key // the nearest plain key at or above it
	path yamltree.Path // with `[*]` for items
	item *docValue     // the innermost list item that contains it or is it, or nil
	edit string        // for an item, the directive that adds it; "" in a plain list
}

// walk calls visit for s and each value in it that is merged, so not for the items of `$remove`. A directive and its
// value have the same path.
func (s docValue) walk(visit func(docValue)) {
	visit(s)
	n := s.node
	for _, o := range operands(n) {
		if o.Role == directives.WholeValue {
			docValue{o.Node, s.key, s.path, s.item, s.edit}.walk(visit)
			continue
		}
		path := append(slices.Clip(s.path), yamltree.Step{Wild: yamltree.Any})
		for i := 0; o.Role != directives.NamedItems && i < len(o.Node.Items); i++ {
			item := &docValue{node: o.Node.Items[i], key: s.key, path: path, edit: o.Directive}
			item.item = item
			item.walk(visit)
		}
	}
	for _, e := range n.Entries {
		switch {
		case e.Key.Name == directives.KeyUse:
			for _, part := range e.Value.Entries {
				docValue{node: part.Value, key: s.key, path: s.path, item: s.item}.walk(visit)
			}
		case !directives.IsDirective(n):
			docValue{node: e.Value, key: e.Key, path: s.path.Key(e.Key.Name), item: s.item}.walk(visit)
		}
	}
}

// outline indexes by path the values in all documents of an image, whichever cells they apply to.
type outline struct {
	paths  []yamltree.Path             // in the order of the documents
	values map[string][]*yamltree.Node // by path; without `$unset`
}

// outlineOf returns the outline of img. It is built on first use and cached, because most images need none.
func (l *Linter) outlineOf(img *render.Image) *outline {
	if o := l.outlines[img]; o != nil {
		return o
	}
	o := &outline{values: map[string][]*yamltree.Node{}}
	for _, doc := range img.Documents() {
		docValue{node: doc}.walk(func(s docValue) {
			if len(s.path) == 0 || directives.IsUnset(s.node) || directives.Body(s.node) != s.node {
				return
			}
			name := s.path.String()
			if o.values[name] == nil {
				o.paths = append(o.paths, s.path)
			}
			o.values[name] = append(o.values[name], s.node)
		})
	}
	l.outlines[img] = o
	return o
}

// fromOtherFile returns the first value at a path that comes from another file than n, or nil.
func (o *outline) fromOtherFile(path yamltree.Path, n *yamltree.Node) *yamltree.Node {
	for _, v := range o.values[path.String()] {
		if v.Span.File != n.Span.File && !v.IsUnresolved() {
			return v
		}
	}
	return nil
}

// findItem returns an item that another file adds to the list at path, and that removal, an item of `$remove`, matches.
// It returns nil if there is none.
func (o *outline) findItem(path yamltree.Path, removal *yamltree.Node) *yamltree.Node {
	for _, v := range o.values[path.String()] {
		if v.Span.File == removal.Span.File {
			continue
		}
		added := v.List()
		for _, e := range v.Entries {
			if e.Key.Name != directives.KeyRemove { // `$append`, `$replace` and the like
				added = slices.Concat(added, e.Value.List())
			}
		}
		if at := directives.NewFinder(added).Find(removal); len(at) > 0 {
			return added[at[0]]
		}
	}
	return nil
}
