package lint

import (
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// joinedKey warns of a key such as `a:b` in `{a:b}`. Without a space after the colon, that is one key without a value.
func (l *Linter) joinedKey(e yamltree.Entry) {
	at := e.Key.Span
	key, value, ok := strings.Cut(at.Text(), ":")
	if ok && e.Key.Style == yamltree.Plain {
		l.report.Add(warning(render.CodeJoinedKey, "`"+at.Text()+"` is one key without a value",
			"put a space after the colon: `"+key+": "+value+"`", diag.Label{Span: at}))
	}
}

// noBreakSpace warns of a no-break space (U+00A0), often pasted from a web page, at the start of a key or a value, or
// after a `-` or `key:`.
func (l *Linter) noBreakSpace(n *yamltree.Node) {
	const space = "\u00a0"
	warn := func(at source.Span) {
		l.report.Add(warning(render.CodeJoinedKey, "this is a no-break space (U+00A0), which YAML does not treat as a space",
			"replace it with a normal space, or quote the text", labelAt(n, at)))
	}
	if first, _, ok := strings.Cut(n.Span.Text(), space); n.Kind == yamltree.Scalar && ok && n.Style != yamltree.Whole &&
		!strings.ContainsAny(first, " \"'|>") && (first == "" || first == "-" || strings.HasSuffix(first, ":")) {
		warn(n.Span)
	}
	for _, e := range n.Entries {
		if strings.HasPrefix(e.Key.Span.Text(), space) {
			warn(e.Key.Span)
		}
	}
}

// joinedItem warns of a list item that is indented deeper than the item before. YAML reads it as a continuation of the
// previous item's text.
func (l *Linter) joinedItem(n *yamltree.Node) {
	text := n.Span.Text()
	if !strings.Contains(n.Value, " - ") || n.Style == yamltree.Whole || strings.IndexAny(text, `"'|>!&`) == 0 {
		return
	}
	for found := true; found; {
		_, text, found = strings.Cut(text, "\n")
		if rest := strings.TrimLeft(text, " "); strings.HasPrefix(rest, "- ") {
			l.report.Add(warning(render.CodeJoinedItem, "this line continues the text of the item above",
				"align the `-` with the one above, or quote the text if the `-` belongs to it",
				labelAt(n, n.Span.File.Span(n.Span.End-len(rest), n.Span.End))))
			return
		}
	}
}

// bareWords returns the lines of the unquoted scalar n if each line is a single word, and otherwise nil.
func bareWords(n *yamltree.Node) []string {
	text := n.Span.Text()
	if n.Kind != yamltree.Scalar || n.Style == yamltree.Whole || strings.IndexAny(text, `"'|>!&`) == 0 {
		return nil
	}
	if words := strings.Fields(text); len(words) == 1+strings.Count(text, "\n") {
		return words
	}
	return nil
}

// missingDash warns of an item that spans several lines with one word on each. These were probably meant as separate
// items.
func (l *Linter) missingDash(item *yamltree.Node) {
	if item.Kind != yamltree.Scalar || !strings.Contains(item.Span.Text(), "\n") {
		return
	}
	if words := bareWords(item); len(words) > 1 {
		l.report.Add(warning(render.CodeJoinedItem, "`"+words[1]+"` continues the text of the item above",
			"start each item with `- `, or put commas between those in `[ ]`; quote the text if it is one item",
			item.Label("")))
	}
}

// joinedChild warns of `-item` or `key:value` on the line below a key. Without the space after `-` or `:`, YAML reads
// it as a string.
func (l *Linter) joinedChild(e yamltree.Entry) {
	key, at := e.Key.Span, e.Value.Span
	if e.Value.Kind != yamltree.Scalar || key.File != at.File || at.Start <= key.End ||
		!strings.Contains(at.File.Text[key.End:at.Start], "\n") {
		return
	}
	words := bareWords(e.Value)
	if words == nil {
		return
	}
	name, value, _ := strings.Cut(words[0], ":")
	meant := name + ": " + value
	if item, ok := strings.CutPrefix(words[0], "-"); ok && strings.IndexFunc(item, unicode.IsLetter) == 0 {
		meant = "- " + item
	} else if name == "" || strings.TrimFunc(name, unicode.IsLetter) != "" || value == "" || value[0] == '/' {
		return
	}
	l.report.Add(warning(render.CodeJoinedKey, "`"+words[0]+"` is read as a string, because a space is missing",
		"write `"+meant+"`; to keep the text, quote it", e.Value.Label("")))
}
