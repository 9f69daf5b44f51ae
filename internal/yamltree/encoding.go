package yamltree

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// checkText reports a text that is too large, is not UTF-8, or has characters that YAML readers disagree about.
func checkText(f *source.File) *diag.Diagnostic {
	var d diag.Diagnostic
	at := strings.IndexFunc(f.Text, isForbidden)
	switch {
	case len(f.Text) > MaxFile:
		d = diag.New(CodeFileSize, f.Whole(), fmt.Sprintf("the file is larger than %d KiB", MaxFile>>10),
			"split it into several files, and combine them with `$include`")
	case detectWideEncoding(f.Text) != "":
		d = diag.New(CodeEncoding, f.Whole(), "the file is "+detectWideEncoding(f.Text)+", not UTF-8",
			"save it as UTF-8; in Windows PowerShell, write `| Out-File -Encoding utf8` instead of `>`")
	case !utf8.ValidString(f.Text):
		at = strings.IndexRune(f.Text, utf8.RuneError)
		d = diag.New(CodeEncoding, f.Span(at, at+1), "the file is not UTF-8",
			"save it as UTF-8; this byte is not valid in that encoding")
	case at >= 0 && f.Text[at] == '\r' && !strings.Contains(f.Text, "\n"):
		d = diag.New(CodeCharacter, f.Span(at, at+1), "the lines end with CR alone", "save the file with LF or CRLF")
	case at >= 0:
		r, size := utf8.DecodeRuneInString(f.Text[at:])
		escape := strings.Trim(fmt.Sprintf("%+q", r), "'")
		d = diag.New(CodeCharacter, f.Span(at, at+size), fmt.Sprintf("the character %U is not allowed", r),
			"remove it, or write it as an escape in double quotes: `\""+escape+"\"`")
	default:
		return nil
	}
	return &d
}

// isForbidden reports whether r is a control character, a line break of Unicode or a byte order mark.
func isForbidden(r rune) bool {
	switch r {
	case '\t', '\n':
		return false
	case 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF:
		return true
	}
	return r < ' ' || r >= 0x7F && r < 0xA0
}

// detectWideEncoding returns "UTF-16" or "UTF-32" for a text that seems to be in that encoding, else "". Without a byte
// order mark, such a text has a NUL in each of its first Latin letters, or in its last line break.
func detectWideEncoding(text string) string {
	if len(text) < len("a\x00b\x00") {
		return ""
	}
	var nuls [4]bool
	for i := range nuls {
		nuls[i] = text[i] == 0
	}
	end := text[len(text)-2:]
	switch {
	case text[:4] == "\xff\xfe\x00\x00", text[:4] == "\x00\x00\xfe\xff", nuls[1] && nuls[2] && nuls[0] != nuls[3]:
		return "UTF-32"
	case text[:2] == "\xff\xfe", text[:2] == "\xfe\xff", nuls[0] == nuls[2] && nuls[1] == nuls[3] && nuls[0] != nuls[1],
		(end == "\n\x00" || end == "\x00\n") && strings.ContainsAny(text[:2], "\x00\x01\x02\x03\x04\x05\x06"):
		return "UTF-16"
	}
	return ""
}
