package placement

import (
	"slices"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// site is a value in a source file that may contribute to a path of a config, or to a path above it.
type site struct {
	file  string
	at    yamltree.Path // in the file
	node  *yamltree.Node
	depth int // how many steps of the config path lead to node
}

func (s site) key(name string) site { return site{s.file, s.at.Key(name), s.node.Get(name), s.depth} }

func (s site) item(i int) site { return site{s.file, s.at.Item(i), s.node.Items[i], s.depth} }

// items returns the items of a list, and any other value alone.
func (s site) items() []site {
	switch {
	case s.node == nil:
		return nil
	case s.node.Kind != yamltree.List:
		return []site{s}
	}
	out := make([]site, len(s.node.Items))
	for i := range out {
		out[i] = s.item(i)
	}
	return out
}

// isPlain reports whether s holds data, not a directive.
func (s site) isPlain() bool { return !directives.IsDirective(s.node) && !directives.IsUnset(s.node) }

// siteSearch follows a path of a config through the sources of a cell.
type siteSearch struct {
	*Draft

	merged *mergedCell
	path   yamltree.Path
	found  []site
}

// sites returns the sites of a path in the order of the layers, outer ones first.
func (d *Draft) sites(c *Cell, path yamltree.Path) []site {
	s := siteSearch{Draft: d, merged: c.merged, path: path}
	for _, l := range c.Layers {
		s.visit(d.layerSite(l).key("config"))
	}
	return s.found
}

func (d *Draft) layerSite(l *Layer) site {
	return site{file: l.File, at: l.At, node: d.Tree(l.File).At(l.At)}
}

func (s *siteSearch) visit(at site) {
	if at.node == nil {
		return
	}
	s.found = append(s.found, at)
	switch {
	case directives.IsDirective(at.node) && at.node.Get(directives.KeyParams) == nil: // a part has data beside that key
	case at.depth == len(s.path):
	case at.node.Kind == yamltree.List:
		s.visitList(at)
	case s.path[at.depth].Index < 0:
		below := at.key(s.path[at.depth].Key)
		below.depth++
		s.visit(below)
	}
	for _, o := range directives.Operands(at.node) {
		switch operand := (site{at.file, slices.Concat(at.at, o.At), o.Node, at.depth}); o.Role {
		case directives.WholeValue, directives.NewItems:
			s.visit(operand)
		case directives.FilePath:
			s.visit(s.included(operand))
		case directives.MergedItems:
			if at.depth < len(s.path) {
				s.visitList(operand)
			}
		case directives.NamedItems:
		}
	}
}

// included returns the content of the file that a path names.
func (s *siteSearch) included(path site) site {
	name, ok := s.merged.included[path.node.Span]
	if !ok {
		return site{}
	}
	return site{file: name, node: s.Tree(name), depth: path.depth}
}

// visitList visits the items of the list site at that may contribute to the item on the path: its origin or, if this
// list does not have the origin, the items that may be merged onto it. It follows included lists.
func (s *siteSearch) visitList(at site) {
	merged := s.merged.raw.At(s.path[:at.depth+1])
	hasOrigin := merged != nil && indexBySpan(at.node, merged.Span) >= 0
	for _, item := range at.items() {
		if item.node.Get(directives.KeyInclude) != nil {
			if spliced := s.included(item.key(directives.KeyInclude)); spliced.node != nil &&
				spliced.node.Kind == yamltree.List {
				s.visit(spliced)
				continue
			}
		}
		item.depth++
		if merged != nil && (item.node.Span == merged.Span || !hasOrigin && mayMergeInto(item.node, merged)) {
			s.visit(item)
		}
	}
}

// mayMergeInto reports whether an item of a source can be a part of a merged item.
func mayMergeInto(item, merged *yamltree.Node) bool {
	return item.Has(yamltree.HasDirective) || yamltree.Equal(item, merged) ||
		slices.ContainsFunc(item.Entries, func(e yamltree.Entry) bool {
			n := merged.Get(e.Key.Name)
			return n != nil && (n.Kind != yamltree.Scalar || yamltree.Equal(n, e.Value))
		})
}

func indexBySpan(list *yamltree.Node, at source.Span) int {
	return slices.IndexFunc(list.List(), func(n *yamltree.Node) bool { return n.Span == at })
}

// origin returns the site at which the merged value n is written. Its node is nil if n is in no source file, as when an
// edit has added it.
func (d *Draft) origin(n *yamltree.Node) site {
	if n == nil || n.Span.IsZero() || d.files[n.Span.File.Path] == nil {
		return site{}
	}
	name := n.Span.File.Path
	at, ok := yamledit.PathOf(d.Tree(name), n.Span)
	if !ok {
		return site{}
	}
	return site{file: name, at: at, node: d.Tree(name).At(at)}
}
