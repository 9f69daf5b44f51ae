package lint

import (
	"strings"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// isEmptyLiteral reports whether n is a literal `[]` or `{}` after a key. One that is the whole content of a file is
// excluded, because such a file is empty on purpose.
func isEmptyLiteral(n *yamltree.Node) bool {
	return n.Kind != yamltree.Scalar && n.Size() == 1 && n.Span.File != nil &&
		strings.HasSuffix(strings.TrimSpace(n.Span.File.Text[:n.Span.Start]), ":") && !strings.Contains(n.Span.Text(), "$")
}

// isImplicitNull reports whether n is a null that has no text, as in `key:`.
func isImplicitNull(n *yamltree.Node) bool { return n != nil && n.IsNull() && n.Value == "" }

// mayFailToClear reports whether n, a `[]` or `{}` that is not the first contribution to p, may be a failed attempt to
// clear the inherited value. A `{}` may also be meant to create the map, so it qualifies only if the image definition
// already creates the map for all cells.
func mayFailToClear(p directives.Place, n *yamltree.Node) bool {
	if n.Kind == yamltree.List {
		return p.Value().Size() > 1 && p.ListPolicy().List != directives.ListReplace
	}
	return p.Value().Size() > 1 && p.Contributions()[0].Layer.Rank == 0 && strings.Contains(p.Path(), ".")
}

// idleEmpty warns of a `[]` or `{}` that is merged onto a non-empty value and changes nothing. In other tools it would
// clear the value.
func (l *Linter) idleEmpty(e directives.Event, f *facts) {
	if !f.isEmpty || e.Priority != directives.Plain || e.Outranked ||
		e.Before.Size() < 2 || e.After.Size() != e.Before.Size() {
		return
	}
	d := warning(render.CodeIdleEmpty, "this `[]` has no effect, because the inherited items are kept",
		"write `{ $replace: [] }` to clear the list, or remove the key", e.Node.Label(""))
	if e.Node.Kind == yamltree.Map {
		d.Message = "this `{}` has no effect, because the inherited keys are kept"
		d.Help = "write `$unset` to drop the map or `{ $set: {} }` to clear it, or remove the key"
	}
	l.report.Add(d)
	f.isEmpty = false
}

// emptyRemove warns of `$remove: []`.
func (l *Linter) emptyRemove(n *yamltree.Node) {
	if remove := n.Get(directives.KeyRemove); remove != nil && len(n.Entries) == 1 && isEmptyLiteral(remove) {
		l.report.Add(warning(render.CodeIdleEmpty, "this `$remove: []` has no effect, because it lists no items",
			"write `{ $replace: [] }` to clear the list, or list the items to remove", remove.Label("")))
	}
}

// recordNullOverride records the value that an implicit null (`key:`) overrides at p. Of several values it keeps the
// first in source order.
func (l *Linter) recordNullOverride(p directives.Place, all []*facts) {
	if !isImplicitNull(p.Value()) {
		return
	}
	for _, f := range all {
		known := l.overriddenByNull[p.Value().Span]
		if !directives.Body(f.node).IsNull() && !directives.IsUnset(f.node) &&
			(known == nil || f.node.Span.Compare(known.Span) < 0) {
			l.overriddenByNull[p.Value().Span] = f.node
		}
	}
}

// noValue warns of a key without a value, if its value is commented out or the null overrides another value.
func (l *Linter) noValue(e yamltree.Entry) {
	overridden := l.overriddenByNull[e.Value.Span]
	if overridden == nil && !isCommentedOut(e.Key.Span) {
		return
	}
	d := warning(render.CodeNoValue, "`"+e.Key.Name+"` has no value, so it is null",
		"give it a value, or remove the key", labelAt(e.Value, e.Key.Span))
	if overridden != nil {
		d.Help = "remove the key to keep the other value, or write `KEY: $unset` to drop it"
		d.Labels = append(d.Labels, overridden.Label("this value is overridden"))
	}
	if strings.Contains(e.Value.Span.Text(), directives.KeyInclude) {
		d.Notes = []string{"the included file is empty"}
	}
	l.report.Add(d)
}

// isCommentedOut reports whether the value of key seems to be commented out: a comment follows key on its line, or the
// comments below it are indented like its keys or items.
func isCommentedOut(key source.Span) bool {
	line, below, _ := strings.Cut(key.File.Text[key.End:], "\n")
	if rest := strings.TrimLeft(line, ": \t"); rest != "" {
		return rest[0] == '#'
	}
	column := key.Start - strings.LastIndexByte(key.File.Text[:key.Start], '\n') - 1
	for line := range strings.Lines(below) {
		before, comment, _ := strings.Cut(line, "#")
		if strings.TrimSpace(before) != "" {
			break
		}
		comment = strings.TrimPrefix(comment, " ")
		text := strings.TrimLeft(comment, " ")
		indent := len(before) + len(comment) - len(text)
		if indent >= column-1 && strings.HasPrefix(text, "- ") || indent > column && text != "" {
			return true
		}
	}
	return false
}

// emptyItem warns of a `-` without a value.
func (l *Linter) emptyItem(item *yamltree.Node) {
	if isImplicitNull(item) {
		l.report.Add(warning(render.CodeNoValue, "this item has no value, so it is null",
			"give it a value, or remove the `-`", labelAt(item, item.Span.File.Span(item.Span.Start-1, item.Span.Start))))
	}
}
