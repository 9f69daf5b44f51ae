package subprocess

import (
	"errors"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"tailor/internal/shell"
)

// ParseError is a syntax error in a command, or syntax that only a shell understands.
type ParseError struct {
	// Start and End are the byte offsets of the error.
	Start, End    int
	Message, Help string
}

// Error returns the message.
func (e *ParseError) Error() string { return e.Message }

// Parse splits a command into words as a shell does, with quotes and backslashes. Pipes, variables and other syntax of
// shells are errors. Without a `{}`, the file becomes the last argument. The error is a *[ParseError].
func Parse(text string) (c Command, _ error) {
	plain := strings.ReplaceAll(text, "#", "_") // hide `#` from the parser, so that it starts no comment
	prevEnd := 0
	for word, err := range syntax.NewParser().WordsSeq(strings.NewReader(plain)) {
		if err != nil {
			bad, _ := errors.AsType[syntax.ParseError](err)
			return nil, parseErrorAt(text, shell.Offset(bad.Pos))
		}
		start, end := shell.Span(word)
		if at := strings.IndexByte(strings.ReplaceAll(text[prevEnd:start], "\\\n", "  "), '\n'); at >= 0 {
			return nil, parseErrorAt(text, prevEnd+at)
		}
		value, err := unquote(text, word.Parts, false)
		if err != nil {
			return nil, err
		}
		c = append(c, value)
		prevEnd = end
	}
	if len(c) == 0 {
		help := "write a program and its arguments, such as `yamllint {}`"
		return nil, &ParseError{0, len(text), "the command is empty", help}
	}
	if !strings.Contains(text, "{}") {
		c = append(c, "{}")
	}
	return c, nil
}

// unquote returns the literal value of parts, which were parsed from text. inQuotes is true inside double quotes. Any
// expansion, such as `$x`, is a *[ParseError].
func unquote(text string, parts []syntax.WordPart, inQuotes bool) (string, error) {
	var b strings.Builder
	for _, part := range parts {
		start, end := shell.Span(part)
		switch _, isLiteral := part.(*syntax.Lit); {
		case isLiteral:
			b.WriteString(unescape(text[start:end], inQuotes))
		case text[start] == '\'':
			b.WriteString(text[start+1 : end-1])
		case text[start] == '"':
			inside, err := unquote(text, part.(*syntax.DblQuoted).Parts, true)
			if err != nil {
				return "", err
			}
			b.WriteString(inside)
		default:
			return "", parseErrorAt(text, start)
		}
	}
	return b.String(), nil
}

// unescape removes the backslash escapes from text as a shell does, inside or outside of double quotes.
func unescape(text string, inQuotes bool) string {
	pairs := []string{"\\\n", "", `\\`, `\`, `\`, ""}
	if inQuotes {
		pairs = append(pairs[:4], `\$`, "$", "\\`", "`", `\"`, `"`)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// parseErrorAt returns the error for the character at offset at in text: an unclosed quote, or syntax that needs a
// shell.
func parseErrorAt(text string, at int) *ParseError {
	at = min(at, len(text)-1)
	if quote := text[at : at+1]; quote == `"` || quote == `'` {
		return &ParseError{at, at + 1, "the quote `" + quote + "` is not closed", "close it, or escape it with `\\`"}
	}
	return &ParseError{
		at, at + 1, "this needs a shell, but the command runs without one",
		"quote it to use it as text, or run a shell: `sh -c '...' sh {}`, where the config is `$1`",
	}
}
