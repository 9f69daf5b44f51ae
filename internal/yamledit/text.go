package yamledit

import (
	"slices"
	"strings"

	"tailor/internal/yamltree"
)

// text is the text of a document. Each line ends with a line feed.
type text string

// member is an entry of a map, or an item of a list, which has no key.
type member = yamltree.Entry

// members returns the entries of the map n, or the items of the list n as members without a key.
func members(n *yamltree.Node) []member {
	if n.Kind == yamltree.Map {
		return n.Entries
	}
	out := make([]member, len(n.Items))
	for i, item := range n.Items {
		out[i].Value = item
	}
	return out
}

// slot is an existing member of a map or a list, with its position in the text.
type slot struct {
	member

	head     int  // the offset of its key or dash, or of the item itself in brackets
	flow     bool // its map or list is in brackets
	ownLines bool // in those brackets, each member has its own lines
}

// slots returns the members of n, a map or a list in t, with their positions.
func (t text) slots(n *yamltree.Node) []slot {
	all := members(n)
	out := make([]slot, len(all))
	at := n.Span.Start
	flow := inBrackets(n)
	for i, m := range all {
		at = t.skipBlanks(at)
		if flow {
			at = t.skipBlanks(at + 1) // past the bracket or the comma
		}
		out[i] = slot{member: m, head: at, flow: flow}
		at = m.Value.Span.End
	}
	if flow &&
		!slices.ContainsFunc(out, func(s slot) bool {
			return !t.startsLine(s.head) || !t.nextIsOneOf(t.endWithComma(s), "#\n")
		}) {
		for i := range out {
			out[i].ownLines = true
		}
	}
	return out
}

// inBrackets reports whether n is a map or a list that is written in flow style: `{...}` or `[...]`.
func inBrackets(n *yamltree.Node) bool {
	written := n.Span.Text()
	return n.Kind != yamltree.Scalar && (strings.HasPrefix(written, "[") || strings.HasPrefix(written, "{"))
}

// isAlias reports whether n, a node from [yamltree.ParseAsWritten], is an alias such as `*name`.
func isAlias(n *yamltree.Node) bool {
	return n.Kind == yamltree.Scalar && strings.HasPrefix(n.Span.Text(), "*")
}

func isBlockScalar(n *yamltree.Node) bool {
	return n.Style == yamltree.Literal || n.Style == yamltree.Folded
}

// skipBlanks returns the first offset from at on that is neither white space nor in a comment.
func (t text) skipBlanks(at int) int { return yamltree.SkipBlanks(string(t), min(at, len(t))) }

// skipSpaces returns the first offset from at on that is neither a space nor a tab.
func (t text) skipSpaces(at int) int { return len(t) - len(strings.TrimLeft(string(t[at:]), " \t")) }

func (t text) lineStart(at int) int { return strings.LastIndexByte(string(t[:at]), '\n') + 1 }

// nextLine returns the start of the line after an offset, or the end of the text.
func (t text) nextLine(at int) int { return at + strings.IndexByte(string(t[at:]), '\n') + 1 }

// column returns the zero-based column of the offset at, in bytes.
func (t text) column(at int) int { return at - t.lineStart(at) }

// startsLine reports whether at is the first offset in its line after the indentation.
func (t text) startsLine(at int) bool { return t.skipSpaces(t.lineStart(at)) == at }

// nextIsOneOf reports whether the first byte from at on that is not a space or a tab is one of characters.
func (t text) nextIsOneOf(at int, characters string) bool {
	at = t.skipSpaces(at)
	return at < len(t) && strings.IndexByte(characters, t[at]) >= 0
}

// valueStart returns the offset after the colon or dash of s, and after the anchor of its value if it has one.
func (t text) valueStart(s slot) int {
	at := s.head
	if s.Key != nil {
		at = t.skipBlanks(s.Key.Span.End)
	}
	if s.Key != nil || !s.flow {
		at = min(at+1, len(t))
	}
	if t.nextIsOneOf(at, "&") {
		at = t.skipSpaces(at)
		at += strings.IndexAny(string(t[at:]), " \t\n,]}")
	}
	return at
}

// slotTop returns the offset of the comment lines directly above s, or of the line of s if there are none. It ignores
// comment lines before the offset floor.
func (t text) slotTop(s slot, floor int) int {
	at := t.lineStart(s.head)
	for at > floor && t.nextIsOneOf(t.lineStart(at-1), "#") {
		at = t.lineStart(at - 1)
	}
	return at
}

// slotBottom returns the offset of the first line after s. Comments below s that are indented deeper belong to s.
func (t text) slotBottom(s slot) int {
	last := s.Value
	for len(last.Entries)+len(last.Items) > 0 {
		all := members(last)
		last = all[len(all)-1].Value
	}
	at := t.nextLine(s.Value.Span.End)
	if isBlockScalar(last) { // its span ends before the blank lines that it keeps
		for range strings.Count(last.Value[len(strings.TrimRight(last.Value, " \t\n")):], "\n") - 1 {
			at = t.nextLine(at)
		}
	}
	for t.nextIsOneOf(at, "#") && t.skipSpaces(at)-at > t.column(s.head) {
		at = t.nextLine(at)
	}
	return at
}

// hasOwnLines reports whether each member of a value in brackets has lines of its own.
func (t text) hasOwnLines(n *yamltree.Node) bool { return n.Size() > 1 && t.slots(n)[0].ownLines }

// endWithComma returns the end of a slot in brackets, with the comma that follows it on its line.
func (t text) endWithComma(s slot) int {
	if t.nextIsOneOf(s.Value.Span.End, ",") {
		return t.skipSpaces(s.Value.Span.End) + 1
	}
	return s.Value.Span.End
}
