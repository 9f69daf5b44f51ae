package lint

import (
	"slices"
	"strconv"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// checkSyntax warns of text in n, one value of a document, that YAML parses differently than its author probably
// intended.
func (l *Linter) checkSyntax(n *yamltree.Node) {
	l.joinedItem(n)
	l.noBreakSpace(n)
	for i, e := range n.Entries {
		switch at := e.Key.Span; {
		case !isImplicitNull(e.Value):
			l.joinedChild(e)
		case e.Value.Span != at.File.Span(at.End, at.End):
			l.noValue(e)
		case strings.Contains(at.Text(), ":"):
			l.joinedKey(e)
		case i == 0 || !isImplicitNull(n.Entries[i-1].Value):
			l.splitValue(n, i)
		}
	}
	for i, item := range n.Items {
		l.editInItem(item)
		l.emptyItem(item)
		l.missingDash(item)
		if i > 0 {
			l.splitItem(n.Items[i-1], item)
		}
	}
}

// labelAt returns a label for the span at, which lies in or beside n, with the include chain of n.
func labelAt(n *yamltree.Node, at source.Span) diag.Label {
	return diag.Label{Span: at, Via: n.Via.Sites()}
}

// splitValue warns of the i-th key of the flow map n, which has no colon. Usually a comma has split it from the value
// before it, as in `{ options: ro,nodev }`.
func (l *Linter) splitValue(n *yamltree.Node, i int) {
	e := n.Entries[i]
	help := "write `" + e.Key.Name + ": VALUE`, or put `[ ]` around a list, or quotes around a string"
	if first := n.Entries[max(i-1, 0)].Value; i > 0 && first.Kind == yamltree.Scalar && first.Style == yamltree.Plain &&
		first.Span.File == e.Key.Span.File && first.Span.End < e.Key.Span.Start {
		whole := first.Span
		for ; i < len(n.Entries) && n.Entries[i].Value.Span.End == n.Entries[i].Key.Span.End; i++ {
			whole.End = max(whole.End, n.Entries[i].Key.Span.End)
		}
		help = "a comma ends a value between `{ }`, so quote it: `" + strconv.Quote(whole.Text()) + "`"
	}
	l.report.Add(warning(render.CodeSplitValue, "`"+e.Key.Name+"` is a key without a value", help,
		labelAt(e.Value, e.Key.Span)))
}

// splitItem warns of two items that look like one setting, as in `[console=ttyS0,115200]`.
func (l *Linter) splitItem(a, b *yamltree.Node) {
	if a.Span.File != b.Span.File || a.Span.End+len(",") != b.Span.Start || b.Value == "" ||
		a.Style != yamltree.Plain || b.Style != yamltree.Plain ||
		!strings.Contains(a.Value, "=") || strings.Contains(b.Value, "=") {
		return
	}
	whole := a.Span.File.Span(a.Span.Start, b.Span.End)
	l.report.Add(warning(render.CodeSplitValue, "the comma splits `"+whole.Text()+"` into two items",
		"quote the item, or put a space after the comma if you mean two", labelAt(a, whole)))
}

// editInItem warns of an item such as `- $append: [x]`: it makes a list, and does not edit the one around it.
func (l *Linter) editInItem(item *yamltree.Node) {
	isEdit := func(d directives.Directive) bool { return d.EditsList() && item.Get(d.Name) != nil }
	if directives.IsDirective(item) && slices.ContainsFunc(directives.Table(), isEdit) {
		key := item.Entries[0].Key
		l.report.Add(warning(render.CodeEditInItem, "`"+key.Name+"` in a list item creates a nested list",
			"to edit the list itself, replace it with a map of directives, as in `{ $remove: [old], $append: [new] }`",
			labelAt(item, key.Span)))
	}
}
