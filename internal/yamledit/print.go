package yamledit

import (
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// printer writes new values in the style of a document.
type printer struct {
	safeMode

	indents         map[yamltree.Kind]int // the indentation of a block map or list, relative to its key
	existing, added Comments
}

const defaultIndent = 2

func defaultIndents() map[yamltree.Kind]int {
	return map[yamltree.Kind]int{yamltree.Map: defaultIndent, yamltree.List: defaultIndent}
}

// Print returns the text of a new file with the members of a map or a list.
func Print(n *yamltree.Node, comments Comments) string {
	return (&printer{indents: defaultIndents(), added: comments}).blockText(members(n), 0)
}

// learnIndents sets e.indents from the last block map and the last block list in written that are the value of a key.
func (e *editor) learnIndents(written *yamltree.Node) {
	written.Walk(func(n *yamltree.Node) {
		for _, m := range n.Entries {
			if isBlock(m.Value) {
				e.indents[m.Value.Kind] = e.column(m.Value.Span.Start) - e.column(m.Key.Span.Start)
			}
		}
	})
}

func spaces(n int) string { return strings.Repeat(" ", max(n, 0)) }

// isBlock reports whether a value is a map or a list with members and without brackets.
func isBlock(n *yamltree.Node) bool { return n.Size() > 1 && !inBrackets(n) }

// needsBlockStyle reports whether the new value n is a map or a list to be written with a line for each member. A value
// that was in brackets keeps them, unless they were empty, one of its scalars is not safe in brackets, or it is too
// long for one line.
func needsBlockStyle(n *yamltree.Node) bool {
	needs := !inBrackets(n) || strings.Trim(n.Span.Text(), "[]{} ") == ""
	if !needs {
		n.Walk(func(n *yamltree.Node) { needs = needs || !safeInBrackets(n.Value, n.Style) })
	}
	return n.Size() > 1 && (needs || tooLongForLine(n))
}

// tooLongForLine reports whether n takes more than 100 bytes in flow style.
func tooLongForLine(n *yamltree.Node) bool {
	const maxLength = 100
	return n.Size() > maxLength || len(Flow(n)) > maxLength
}

// safeInBrackets reports whether a scalar with this value can keep its style between brackets.
func safeInBrackets(value string, style yamltree.Style) bool {
	return style == yamltree.SingleQuoted || style == yamltree.DoubleQuoted ||
		style == yamltree.Plain && !strings.ContainsAny(value, ",[]{}?") && !strings.HasPrefix(value, ":")
}

// gatherComments returns the comments that from has for n. If bracketed is true, it includes those of all values nested
// in n.
func gatherComments(n *yamltree.Node, bracketed bool, from Comments) Comment {
	c := from[n.Span]
	if bracketed && len(from) > 0 {
		n.Walk(func(n *yamltree.Node) { c = c.Plus(from[n.Span]) })
	}
	return c
}

// blockText returns the members in all in block style, indented to column, with their comments.
func (p *printer) blockText(all []member, column int) string {
	var b strings.Builder
	for _, m := range all {
		inline := !needsBlockStyle(m.Value)
		c := gatherComments(m.Value, inline, p.existing).Plus(gatherComments(m.Value, inline, p.added))
		head := "-"
		if m.Key != nil {
			head = KeyText(m.Key, false) + ":"
		}
		first, rest := p.valueText(m, column, column+defaultIndent)
		for m.Key == nil && strings.HasPrefix(first, " #") { // the comments of its first member go above the dash
			c.Above = append(c.Above, first[1:])
			first, rest, _ = strings.Cut(rest, "\n")
			first = " " + strings.TrimLeft(first, " ")
		}
		b.WriteString(commentLines(c.Above, column) + spaces(column) + head + first + trailingComment(c.Behind) + "\n" + rest)
		b.WriteString(commentLines(c.Below, column))
	}
	return b.String()
}

// valueText returns the text after the colon or dash of m, a member that starts at column. first is the remainder of
// that line, with a leading space unless it is empty, and rest holds the following lines. The lines of a block scalar
// are indented to textColumn.
func (p *printer) valueText(m member, column, textColumn int) (first, rest string) {
	n := m.Value
	switch {
	case needsBlockStyle(n) && m.Key != nil:
		return "", p.blockText(members(n), column+p.indents[n.Kind])
	case needsBlockStyle(n):
		first, rest, _ = strings.Cut(p.blockText(members(n), column+len("- ")), "\n")
		return " " + strings.TrimLeft(first, " "), rest
	case n.IsNull() && n.Value == "" && m.Key != nil:
		return "", ""
	case n.Kind != yamltree.Scalar || p.quoteBlocks && n.Style != yamltree.Plain:
		return " " + Flow(n), ""
	}
	first, rest, _ = strings.Cut(scalarText(n), "\n")
	var b strings.Builder
	for line := range strings.Lines(rest) {
		if line != "\n" {
			line = spaces(textColumn) + strings.TrimPrefix(line, spaces(defaultIndent))
		}
		b.WriteString(line)
	}
	return " " + first, b.String()
}

// Flow returns n in flow style, on one line, as it is written between brackets.
func Flow(n *yamltree.Node) string {
	if n.Kind == yamltree.Scalar {
		if !safeInBrackets(n.Value, n.Style) {
			n = yamltree.NewString(n.Value, yamltree.DoubleQuoted, n.Span)
		}
		return strings.TrimSuffix(string(yamltree.Append(nil, n)), "\n")
	}
	inside := flowMembers(members(n))
	padded := n.Kind == yamltree.Map
	if inBrackets(n) {
		padded = n.Span.Text()[1] == ' '
	}
	if padded && inside != "" {
		inside = " " + inside + " "
	}
	if n.Kind == yamltree.Map {
		return "{" + inside + "}"
	}
	return "[" + inside + "]"
}

// flowMembers returns the members in all in flow style, separated by commas, without the enclosing brackets.
func flowMembers(all []member) string {
	texts := make([]string, len(all))
	for i, m := range all {
		texts[i] = Flow(m.Value)
		if m.Key != nil {
			texts[i] = KeyText(m.Key, true) + ": " + texts[i]
		}
	}
	return strings.Join(texts, ", ")
}

// KeyText returns the YAML text of k, for a map in brackets if inFlow is true, and for a block map otherwise.
func KeyText(k *yamltree.Key, inFlow bool) string {
	n := yamltree.NewScalar(k.Name, k.Type, k.Style, source.Span{})
	if inFlow || k.Style != yamltree.Plain {
		return Flow(n)
	}
	return strings.TrimSuffix(string(yamltree.Append(nil, n)), "\n")
}

// scalarText returns the YAML text of the scalar n, with a final line break. The lines of a block scalar are indented
// by defaultIndent. A folded block keeps its source text if that still parses to the same value.
func scalarText(n *yamltree.Node) string {
	if n.Style == yamltree.Folded {
		text := reindentFolded(n.Span.Text())
		if again, _ := yamltree.Parse(source.New("", []byte("- "+text))); len(again.List()) == 1 &&
			yamltree.Equal(again.Items[0], n) {
			return text
		}
	}
	return string(yamltree.Append(nil, n))
}

// reindentFolded returns the source text of a folded block scalar indented by defaultIndent, and without the comment on
// its header line.
func reindentFolded(text string) string {
	header, body, _ := strings.Cut(text, "\n")
	header, _, _ = strings.Cut(header, "#")
	pad := "\n" + body[:len(body)-len(strings.TrimLeft(body, " "))]
	return strings.TrimSpace(header) + strings.ReplaceAll("\n"+body, pad, "\n"+spaces(defaultIndent)) + "\n"
}
