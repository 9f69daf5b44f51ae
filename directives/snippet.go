package directives

import (
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// This file writes the lines of YAML that a help offers. Pasted in place of the user's line, they must give the same
// data and types.

// flowText returns the scalar n as it can be written inside `{ }` or `[ ]`. It returns "..." for other values, and for
// scalars whose source text cannot stand there with the same meaning.
func flowText(n *yamltree.Node) string {
	const longest = 60
	text := n.Span.Text()
	switch {
	case n.Kind != yamltree.Scalar, n.IsNull(), strings.Contains(text, "\n"), len(text) > longest,
		strings.Contains(text, "${") && !n.Has(yamltree.HasTemplate), // a part's param was filled in
		isLoneName(n), isWholeFile(n), hasTag(n):
		return "..."
	case n.Style == yamltree.Plain:
		return quoteForFlow(text)
	}
	return text
}

// quoteForFlow quotes the plain scalar text if it would not be read as one scalar inside `{ }` or `[ ]`.
func quoteForFlow(text string) string {
	if text == "" || strings.ContainsAny(text, ",[]{}?") || strings.ContainsAny(text[:1], ":\"'&*!|>%@#`") ||
		strings.HasPrefix(text+" ", "- ") {
		return "'" + strings.ReplaceAll(text, "'", "''") + "'"
	}
	return text
}

// isLoneName reports whether n is one `${name}` without quotes. Such a value takes the type of its param, but inside
// brackets it needs quotes, which would make it a string.
func isLoneName(n *yamltree.Node) bool {
	text := n.Span.Text()
	return n.Kind == yamltree.Scalar && n.Style == yamltree.Plain && n.Has(yamltree.HasTemplate) &&
		strings.HasPrefix(text, "${") && strings.IndexByte(text, '}') == len(text)-1
}

// isWholeFile reports whether n is all that an `$include` or a `$text` has read. A help must not copy such a value into
// the including file.
func isWholeFile(n *yamltree.Node) bool {
	return n.Style == yamltree.Whole || n.Via != nil && textBefore(n.Span) == ""
}

// hasTag reports whether n follows a `!!str`, which its span does not include.
func hasTag(n *yamltree.Node) bool {
	return strings.HasSuffix(strings.TrimSpace(textBefore(n.Span)), "!!str")
}

// textBefore returns the text between the start of the line and s.
func textBefore(s source.Span) string {
	if s.IsZero() {
		return ""
	}
	before := s.File.Text[:s.Start]
	return before[strings.LastIndexByte(before, '\n')+1:]
}

// keyText returns the key name with its colon, quoted if YAML needs that, or "" if name is empty.
func keyText(name string) string {
	if name == "" {
		return ""
	}
	key := yamltree.NewString(name, yamltree.Plain, source.Span{})
	return strings.TrimSuffix(string(yamltree.Append(nil, key)), "\n") + ": "
}

// offerSet returns the advice to write `$set` with the value n below key, which is a result of keyText.
func offerSet(key string, n *yamltree.Node) string {
	if isLoneName(n) && key != "" {
		return offerBlock(key, KeySet+": "+n.Span.Text())
	}
	return "write `" + key + "{ $set: " + flowText(n) + " }`"
}

// offerList returns the advice to write the value n as a list below key, which is a result of keyText. A text such as
// `vim, git` was meant as several items.
func offerList(key string, n *yamltree.Node) string {
	if isLoneName(n) && key != "" {
		return offerBlock(key, "- "+n.Span.Text())
	}
	items := []string{flowText(n)}
	if n.Style == yamltree.Plain && items[0] != "..." && !n.Has(yamltree.HasTemplate) {
		items = strings.Split(n.Span.Text(), ", ")
		for i, item := range items {
			items[i] = quoteForFlow(item)
		}
	}
	return "write `" + key + "[" + strings.Join(items, ", ") + "]`"
}

// offerBlock returns the advice to write line on its own below key.
func offerBlock(key, line string) string {
	return "write\n  " + strings.TrimSpace(key) + "\n    " + line
}

// itemText returns the scalar n as an item of `$remove` must have it, with quotes if they are needed.
func itemText(n *yamltree.Node) string {
	if text := flowText(n); text != "..." {
		return text
	}
	return n.Value
}
