package yamltree

import (
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"tailor/internal/source"
)

// seekStart advances r.offset to the position of n, and returns the offset at which the text of n starts, after its
// anchor and tag. It only moves forward, so call it for the nodes in document order.
func (r *reader) seekStart(n *yaml.Node) int {
	for ; r.line < n.Line; r.line++ {
		r.offset += strings.IndexByte(r.text[r.offset:], '\n') + 1
		r.column = 1
	}
	for ; r.column < n.Column; r.column++ {
		_, size := utf8.DecodeRuneInString(r.text[r.offset:])
		r.offset += size
	}
	if isImplicitNull(n) { // right after its key or dash
		return max(r.end, len(strings.TrimRight(r.text[:r.offset], " \t\n")))
	}
	start := r.offset
	for startsWithAny(r.text[start:], "&!") {
		start = skipBlanks(r.text, r.wordAt(start).End)
	}
	return start
}

// isImplicitNull reports whether n is a null without text, as in `key:`.
func isImplicitNull(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && n.Value == "" && n.Style&^yaml.TaggedStyle == 0
}

// wordAt returns the span from an offset to the next blank, comma or closing bracket.
func (r *reader) wordAt(start int) source.Span {
	end := strings.IndexAny(r.text[start:], " \t\n,]}")
	if end < 0 {
		end = len(r.text) - start
	}
	return r.file.Span(start, start+end)
}

// skipClosingBracket moves r.end past the closing bracket of the map or list at the offset start. It does nothing for
// block style.
func (r *reader) skipClosingBracket(start int) {
	if !startsWithAny(r.text[start:], "[{") {
		return
	}
	for done := false; !done && r.end < len(r.text); r.end++ {
		r.end = skipBlanks(r.text, r.end)
		done = startsWithAny(r.text[r.end:], "]}")
	}
}

// skipBlanks returns the first offset, at or after the given one, that is neither white space nor in a comment.
func skipBlanks(text string, offset int) int {
	for {
		rest := strings.TrimLeft(text[offset:], " \t\n")
		offset = len(text) - len(rest)
		if !strings.HasPrefix(rest, "#") {
			return offset
		}
		offset += len(firstLine(rest))
	}
}

// startsWithAny reports whether a text starts with one of the characters.
func startsWithAny(text, characters string) bool {
	return text != "" && strings.IndexByte(characters, text[0]) >= 0
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// scalarEnd returns the end offset of the scalar n, which begins at text[start].
func scalarEnd(text string, start int, n *yaml.Node) int {
	switch styles[n.Style&^yaml.TaggedStyle] {
	case SingleQuoted, DoubleQuoted:
		return quotedEnd(text, start)
	case Literal, Folded:
		start += len(firstLine(text[start:]))
	case Plain, Whole:
	}
	for _, c := range []byte(n.Value) {
		if strings.IndexByte(" \t\n", c) < 0 { // blanks change when lines are folded
			start += strings.IndexByte(text[start:], c) + 1
		}
	}
	return start
}

// quotedEnd returns the offset after the closing quote of the scalar whose opening quote is text[start], or len(text)
// if there is none.
func quotedEnd(text string, start int) int {
	quote := text[start]
	for i := start + 1; i < len(text); i++ {
		switch {
		case text[i] == '\\' && quote == '"', quote == '\'' && strings.HasPrefix(text[i:], "''"):
			i++
		case text[i] == quote:
			return i + 1
		}
	}
	return len(text)
}
