package exported

import (
	"bytes"
	"cmp"
	"slices"
	"sync"

	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/output"
)

// rewrite returns the text of doc, a config that a person maintains, with the smallest edit that gives it the data of
// want. New values get the comments that they have in the sources. If the text cannot be edited, want is printed from
// scratch.
func (r *Review) rewrite(f *Finding, doc *yamledit.Document, want *yamltree.Node) []byte {
	printed := render.Rendering{Config: want}.Text()
	g := grafter{Review: r, existing: doc.Comments(), added: yamledit.Comments{}, dropped: yamledit.Comments{}}
	g.origins = map[*yamltree.Node]*yamltree.Node{}
	g.isInSources = r.inSources(f.Config)
	g.revertsEdit = f.State != output.SourcesChanged && want == f.sources
	g.cellComments = sync.OnceValue(func() lines { return r.sourceComments(f.Config) })
	g.absorbedComments = cmp.Or(r.record.entries()[f.Path], &entry{}).Notes
	plain := parse(printed) // in the style of configs, not in that of the sources
	g.mapOrigins(plain, want)
	tree := g.graft(doc.Root, plain)
	if len(doc.Root.Entries) > 0 { // these comments are about the file
		delete(g.dropped, doc.Root.Entries[0].Value.Span)
	}
	doc = doc.Without(g.dropped)
	if bare, _ := doc.Rewrite(tree, nil); (g.revertsEdit || len(humanComments(f.Text)) == 0) &&
		bytes.Equal(bundle.WithoutHeader(bare), printed) {
		return bare // the file has no manual layout or comments to preserve
	}
	if text, err := doc.Rewrite(tree, g.added); err == nil {
		return text
	}
	return printed
}

// grafter is the state of [Review.rewrite].
type grafter struct {
	*Review

	origins                  map[*yamltree.Node]*yamltree.Node // maps each node of the new data to its node in the sources
	existing, added, dropped yamledit.Comments
	cellComments             func() lines // the comments that the cell's values have in the sources
	absorbedComments         lines        // the comments that the sources once had, from the record
	isInSources              func(comment string) bool
	revertsEdit              bool // an edit is reverted, so the trailing comments of its values are dropped
}

// mapOrigins records in g.origins the counterpart in origin of each node of n. The two trees must have the same shape.
func (g *grafter) mapOrigins(n, origin *yamltree.Node) {
	g.origins[n] = origin
	for i, e := range n.Entries {
		g.mapOrigins(e.Value, origin.Entries[i].Value)
	}
	for i, item := range n.Items {
		g.mapOrigins(item, origin.Items[i])
	}
}

// graft returns a tree with the data of want whose nodes have the spans of old wherever both have a value, so that
// these keep their lines and comments. It records the comments to add and to drop. One of old and want may be nil.
func (g *grafter) graft(old, want *yamltree.Node) *yamltree.Node {
	switch {
	case yamltree.Equal(old, want):
		return old
	case want == nil:
		had := g.existing[old.Span]
		gone := had.Without(g.isInSources)
		gone.Above = had.Without(func(line string) bool { return slices.Contains(g.cellComments(), line) }).Above
		g.dropped[old.Span] = gone
		return nil
	case old == nil || old.Kind != want.Kind || old.Kind == yamltree.Scalar:
		return g.replaceValue(old, want)
	case old.Kind == yamltree.List:
		return g.graftList(old, want)
	}
	var entries []yamltree.Entry
	for _, e := range items.PairEntries(old, want) {
		if value := g.graft(e.Old, e.New); value != nil {
			entries = append(entries, yamltree.Entry{Key: want.Entries[want.Index(e.Key)].Key, Value: value})
		}
	}
	return yamltree.NewMap(entries, old.Span)
}

// graftList is graft for two lists.
func (g *grafter) graftList(old, want *yamltree.Node) *yamltree.Node {
	var list []*yamltree.Node
	for _, m := range items.PairInPlace(old.Items, want.Items) {
		switch {
		case m.New < 0:
			g.graft(old.Items[m.Old], nil)
		case m.Old < 0:
			list = append(list, g.replaceValue(nil, want.Items[m.New]))
		case m.Moved: // only the moved item is rewritten, and it keeps its comments
			from := old.Items[m.Old].Span
			moved := *g.graft(old.Items[m.Old], want.Items[m.New])
			moved.Span = want.Items[m.New].Span
			g.added[moved.Span] = g.existing[from]
			g.dropped[from] = g.existing[from]
			list = append(list, &moved)
		default:
			list = append(list, g.graft(old.Items[m.Old], want.Items[m.New]))
		}
	}
	return yamltree.NewList(list, old.Span)
}

// replaceValue returns want as the replacement of old, which is nil for an insertion, and records the comments that
// want has in the sources. They replace those comments of old that the sources do not have any more. A string keeps the
// quotes of old.
func (g *grafter) replaceValue(old, want *yamltree.Node) *yamltree.Node {
	want.Walk(func(n *yamltree.Node) { g.added[n.Span] = g.added[n.Span].Plus(g.sourceCommentOf(g.origins[n])) })
	if old == nil {
		return want
	}
	comment := g.added[want.Span]
	had := g.existing[old.Span]
	if len(comment.Above) == 0 {
		had.Above = nil
	}
	had.Below = nil
	if len(comment.Behind) == 0 {
		had.Behind = had.Without(func(line string) bool {
			return g.isInSources(line) || !g.revertsEdit && !slices.Contains(g.absorbedComments, line)
		}).Behind
	}
	had.Above = had.Without(g.isInSources).Above
	g.added[old.Span] = comment
	g.dropped[old.Span] = had.Without(comment.Has)
	if isQuoted := old.Style == yamltree.SingleQuoted || old.Style == yamltree.DoubleQuoted; isQuoted &&
		want.Type == yamltree.String && want.Kind == yamltree.Scalar && want.Style == yamltree.Plain {
		want = yamltree.NewString(want.Value, old.Style, want.Span)
	}
	return yamledit.InPlaceOf(old, want)
}

// hasRenderedLayout reports whether a text is as tailor would print its data.
func hasRenderedLayout(text []byte) bool {
	root := parse(text)
	return root != nil && bytes.Equal(bundle.WithoutHeader(text), render.Rendering{Config: root}.Text())
}

// isHeader reports whether line is the comment that `export.header` puts at the start of a config.
func isHeader(line string) bool { return line != "" && len(bundle.WithoutHeader([]byte(line))) == 0 }

// headerOf returns the comment of `export.header` at the start of a text.
func headerOf(text []byte) []byte { return text[:len(text)-len(bundle.WithoutHeader(text))] }

// withHeader returns text with header, which may be empty, at its start. An existing header is replaced where it is,
// even below other comments.
func withHeader(text, header []byte) []byte {
	header = bytes.ReplaceAll(header, []byte("\n"), []byte(yamledit.LineEnd(text)))
	start := len(text) - len(bytes.TrimPrefix(text, []byte("\ufeff")))
	at := start
	for line := range bytes.Lines(text[start:]) {
		if old := headerOf(text[at:]); len(old) > 0 {
			if slices.Equal(linesOf(old), linesOf(header)) {
				return text
			}
			return slices.Concat(text[:at], header, text[at+len(old):])
		}
		if rest := bytes.TrimLeft(line, "- \r\n"); len(rest) > 0 && rest[0] != '#' {
			break
		}
		at += len(line)
	}
	return slices.Concat(text[:start], header, text[start:])
}
