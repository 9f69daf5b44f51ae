package yamltree

import (
	"strings"

	"github.com/goccy/go-yaml/lexer"
	"github.com/goccy/go-yaml/token"
)

// Highlight returns YAML with the color codes of a terminal. It only inserts codes, and resets them at the end of each
// line, so the result can be split into lines.
func Highlight(text string) (colored string) {
	defer func() {
		if recover() != nil { // the lexer panics on some texts
			colored = text
		}
	}()
	var out strings.Builder
	rest := text
	for _, t := range lexer.Tokenize(text) {
		color := tokenColor(t)
		for line := range strings.Lines(t.Origin) {
			word := strings.TrimSpace(line)
			before, after, found := strings.Cut(rest, word)
			if !found { // the lexer changes the text of some escapes
				break
			}
			if color != "" && word != "" {
				word = "\x1b[" + color + "m" + word + "\x1b[0m"
			}
			out.WriteString(before + word)
			rest = after
		}
	}
	return out.String() + rest
}

// tokenColor returns the ANSI code for the color of t, or "" for punctuation.
func tokenColor(t *token.Token) string {
	const faint, green, magenta, cyan = "2", "32", "35", "36"
	if t.NextType() == token.MappingValueType {
		return cyan
	}
	switch t.Type {
	case token.CommentType:
		return faint
	case token.StringType, token.SingleQuoteType, token.DoubleQuoteType:
		return green
	case token.IntegerType, token.BinaryIntegerType, token.OctetIntegerType, token.HexIntegerType, token.FloatType,
		token.InfinityType, token.NanType, token.BoolType, token.NullType:
		return magenta
	default:
		return ""
	}
}
