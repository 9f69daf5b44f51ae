package yamltree

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"tailor/internal/source"
)

// NewString makes a string with the preferred style, or with another one if that is not safe for the text.
func NewString(value string, prefer Style, span source.Span) *Node {
	return NewScalar(value, String, safeStyle(value, prefer), span)
}

// safeStyle returns the style most like the preferred one in which every YAML reader reads s as it is.
func safeStyle(s string, prefer Style) Style {
	switch {
	case prefer == Plain && plainSafe(s):
		return Plain
	case prefer == Whole && literalSafe(s):
		return Whole
	case (prefer == Literal || prefer == Folded || prefer == Plain && strings.Contains(s, "\n")) && literalSafe(s):
		return Literal
	case (prefer == SingleQuoted || prefer == Plain && strings.ContainsAny(s, `"\`)) && singleQuoteSafe(s):
		return SingleQuoted
	}
	return DoubleQuoted
}

// plainSafe reports whether every reader reads the plain text s as the string s. It refuses some texts that would be
// safe.
func plainSafe(s string) bool {
	const maxLength = 1000 // readers refuse long plain keys
	hasSyntax := startsWithAny(s, "-?:,[]{}#&*!|>'\"%@`~=< ") || strings.HasPrefix(s, "...") ||
		strings.HasSuffix(s, " ") ||
		strings.HasSuffix(s, ":") || strings.Contains(s, ": ") || strings.Contains(s, " #") || strings.Contains(s, "<<")
	return s != "" && len(s) <= maxLength && !hasSyntax && !strings.ContainsFunc(s, isSpecial) && !keywordLike(s) &&
		!numberLike(s)
}

// isSpecial reports whether r is a control character, invalid UTF-8, or a non-ASCII character other than a letter or a
// digit.
func isSpecial(r rune) bool {
	return r < ' ' || r == 0x7F || r == utf8.RuneError || r > 0x7F && !unicode.IsLetter(r) && !unicode.IsDigit(r)
}

// keywordLike reports whether some version of YAML reads s as a boolean, a null or a special number.
func keywordLike(s string) bool {
	if len(s) > len("false") {
		return false
	}
	switch strings.ToLower(strings.TrimLeft(s, "+-.")) {
	case "y", "n", "yes", "no", "on", "off", "true", "false", "null", "nil", "none", "inf", "nan":
		return true
	}
	return false
}

// numberLike reports whether some reader may read s as a number, a date or a time. Versions such as 1.2.3 are safe.
func numberLike(s string) bool {
	s = strings.TrimLeft(s, "+-._")
	if s == "" {
		return true
	}
	if s[0] < '0' || s[0] > '9' {
		return false
	}
	const digits = "0123456789"
	version := strings.Trim(s, digits+".") == "" && strings.Count(s, ".") > 1
	return strings.Trim(s, digits+".abcdefABCDEFxXoO_:+-tTzZpP ,") == "" && !version
}

// plainSafeInBlock reports whether s, a plain scalar from a source file, can be written without quotes in block style.
// Text such as `a:` or `-` is a plain scalar only between brackets.
func plainSafeInBlock(s string) bool {
	indicator := startsWithAny(s, "-?:") && (len(s) == 1 || s[1] == ' ')
	return s != "" && !indicator && !strings.HasSuffix(s, ":") && !alwaysNeedsQuotes(s)
}

// alwaysNeedsQuotes reports whether some YAML reader would misread s as a plain scalar. Some readers lose tabs and line
// breaks, or treat `<<` at the end or before a colon as a merge key.
func alwaysNeedsQuotes(s string) bool {
	if strings.IndexByte(s, '\t') >= 0 || strings.IndexByte(s, '\n') >= 0 {
		return true
	}
	for _, rest, found := strings.Cut(s, "<<"); found; _, rest, found = strings.Cut(rest, "<<") {
		if rest = strings.TrimLeft(rest, "< "); rest == "" || rest[0] == ':' {
			return true
		}
	}
	return false
}

// needsEscape reports whether r must be written as an escape sequence, because some YAML reader changes it even in
// quotes.
func needsEscape(r rune) bool {
	return r < ' ' || r >= 0x7F && r <= 0xA0 || r >= 0xFFF0 && r <= 0xFFFF ||
		r == 0xAD || r == 0x2028 || r == 0x2029 || r == 0xFEFF
}

// singleQuoteSafe reports whether s can be written in single quotes, which have no escape sequences.
func singleQuoteSafe(s string) bool { return !strings.ContainsFunc(s, needsEscape) }

// literalSafe reports whether every YAML reader reads s unchanged from a literal block. goccy/go-yaml drops trailing
// spaces, and cannot keep trailing line breaks in a block with an indentation indicator.
func literalSafe(s string) bool {
	lost := strings.HasSuffix(s, " ") || strings.HasSuffix(s, "\n\n") && startsBlank(s)
	return !lost && strings.Trim(s, " \t\n") != "" &&
		!strings.ContainsFunc(s, func(r rune) bool { return needsEscape(r) && r != '\t' && r != '\n' })
}

// startsBlank reports whether the first line with text starts with a blank. A literal block then needs an indentation
// indicator.
func startsBlank(s string) bool {
	return startsWithAny(strings.TrimLeft(s, "\n"), " \t")
}

func appendSingleQuoted(dst []byte, s string) []byte {
	return append(append(append(dst, '\''), strings.ReplaceAll(s, "'", "''")...), '\'')
}

// appendDoubleQuoted writes s in double quotes, with escapes that every reader knows. An invalid byte becomes U+FFFD.
func appendDoubleQuoted(dst []byte, s string) []byte {
	dst = append(dst, '"')
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			dst = append(dst, '\\', byte(r))
		case r == '\n':
			dst = append(dst, `\n`...)
		case r == '\t':
			dst = append(dst, `\t`...)
		case r == '\r':
			dst = append(dst, `\r`...)
		case !needsEscape(r):
			dst = utf8.AppendRune(dst, r)
		case r <= 0xFF:
			dst = fmt.Appendf(dst, `\x%02X`, r)
		default:
			dst = fmt.Appendf(dst, `\u%04X`, r)
		}
	}
	return append(dst, '"')
}
