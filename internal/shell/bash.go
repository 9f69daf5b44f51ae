package shell

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// bashArgCount is the number of arguments that the completion script for bash passes; see [Read].
const bashArgCount = 4

// compTypeList is the COMP_TYPE of bash when it lists the candidates, after a second TAB.
const compTypeList = "63"

// bashWord is the word that is being completed on a bash command line.
type bashWord struct {
	text  string // without quotes
	start int    // the offset in text from which readline replaces the word
	quote string // the quote that is still open, or ""
}

// parseBashRequest parses the arguments of the completion script for bash. It splits the text of the line itself,
// because bash splits its own list of words at `=` and `:` and leaves the quotes in. It expands nothing.
func parseBashRequest(args []string) Request {
	// A token is an operator, with an optional file descriptor; blanks; text in single quotes, then the closing quote;
	// text in double quotes, likewise; a backslash with its character; or plain text.
	tokens := regexp.MustCompile(`(?s)(\d*[<>]|[|&;()])|([ \t\n]+)|'([^']*)('?)|` +
		`"((?:[^"\\]|\\.|\\$)*)("?)|\\(.?)|([^ \t\n'"\\<>|&;()]+)`)
	escapedInQuotes := regexp.MustCompile(`\\([$"\\\x60])`)
	line := strings.ReplaceAll(args[0], "\\\n", "")
	breaks := args[1]
	columns, _ := strconv.Atoi(args[3]) // there are no notes without a width
	var words []string
	var word bashWord
	inWord := false
	redirect := false
	for _, m := range tokens.FindAllStringSubmatch(line, -1) {
		operator, blanks, single, double, escaped, plain := m[1], m[2], m[3], m[5], m[7], m[8]
		if operator+blanks != "" {
			if inWord && !redirect {
				words = append(words, word.text)
			}
			redirect = redirect && !inWord || strings.ContainsAny(operator, "<>")
			word = bashWord{}
			inWord = false
			continue
		}
		inWord = true
		if quote := m[0][:1]; quote == "'" || quote == `"` {
			word.start = len(word.text)
			if m[4]+m[6] == "" {
				word.quote = quote
			}
		}
		if i := strings.LastIndexAny(plain, breaks); i >= 0 {
			word.start = len(word.text) + i + 1
		}
		word.text += single + escapedInQuotes.ReplaceAllString(double, "$1") + escaped + plain
	}
	req := Request{Current: word.text, Redirect: redirect, format: func(a Answer) []string {
		if args[2] == compTypeList {
			return word.listing(a, columns)
		}
		return word.insertions(a)
	}}
	if len(words) > 0 {
		req.Words = words[1:]
	}
	return req
}

// insertions returns the escaped text that readline inserts for each candidate of a.
func (w bashWord) insertions(a Answer) []string {
	lines := make([]string, len(a.Candidates))
	for i, c := range a.Candidates {
		lines[i] = w.escape(w.insertedPart(c))
	}
	return lines
}

// insertedPart returns the part of a candidate that readline inserts.
func (w bashWord) insertedPart(c Candidate) string { return c.Text[min(w.start, len(c.Text)):] }

// escape escapes a text for bash, inside the open quote or outside of quotes.
func (w bashWord) escape(text string) string {
	special := " \t\n\"'\\$`!&|;<>()[]{}*?#~^"
	switch w.quote {
	case "'":
		return strings.ReplaceAll(text, "'", `'\''`)
	case `"`:
		special = "\"\\$`"
	}
	var b strings.Builder
	for _, c := range []byte(text) {
		if strings.IndexByte(special, c) >= 0 {
			b.WriteByte('\\')
		}
		b.WriteByte(c)
	}
	return b.String()
}

// listing formats the candidates of a for display on a terminal that is columns wide. If there are notes and they fit,
// it adds them and pads each candidate so that bash prints it on its own line.
func (w bashWord) listing(a Answer, columns int) []string {
	widest := 0
	hasNotes := false
	for _, c := range a.Candidates {
		widest = max(widest, utf8.RuneCountInString(w.insertedPart(c)))
		hasNotes = hasNotes || c.Note != ""
	}
	lines := make([]string, len(a.Candidates))
	for i, c := range a.Candidates {
		lines[i] = w.insertedPart(c)
		noteWidth := columns - widest - len("  ()") - 1
		if !hasNotes || noteWidth < minNoteWidth {
			continue
		}
		lines[i] = fmt.Sprintf("%-*s", widest, lines[i])
		if note := c.shortenedNote(noteWidth); note != "" {
			lines[i] += "  (" + note + ")"
		}
		lines[i] = fmt.Sprintf("%-*s", columns/2, lines[i])
	}
	return lines
}

// minNoteWidth is the number of columns that must be free for notes to be shown.
const minNoteWidth = 12
