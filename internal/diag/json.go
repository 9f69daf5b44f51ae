package diag

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf16"

	"tailor/internal/source"
)

// jsonLocation is the JSON form of a span. Spans in file names and command lines have no line, and include sites have
// no end.
type jsonLocation struct {
	File      string `json:"file"`
	Line      int    `json:"line,omitempty"`
	Column    int    `json:"column"`
	EndLine   int    `json:"endLine,omitempty"`
	EndColumn int    `json:"endColumn,omitempty"`
}

// jsonLabel is the JSON form of a [Label].
type jsonLabel struct {
	jsonLocation

	Text    string         `json:"text"`
	Primary bool           `json:"primary"`
	Via     []jsonLocation `json:"via"`
}

// formatJSON returns d as a JSON object, indented as an element of an array. Empty lists are `[]`, never null.
func (p Printer) formatJSON(d *Diagnostic) string {
	labels := make([]jsonLabel, 0, len(d.Labels))
	for i, l := range d.locatedLabels() {
		o := jsonLabel{jsonLocation: p.startLocation(l.Span), Text: l.Text, Primary: i == 0, Via: []jsonLocation{}}
		o.EndLine, o.EndColumn = l.Span.File.Position(max(l.Span.Start, l.Span.End))
		if o.Line == 0 {
			o.EndLine = 0
		}
		for _, site := range l.Via {
			if !site.IsZero() {
				o.Via = append(o.Via, p.startLocation(site))
			}
		}
		labels = append(labels, o)
	}
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("  ", "  ")
	err := encoder.Encode(struct {
		Severity string      `json:"severity"`
		Code     Code        `json:"code"`
		Message  string      `json:"message"`
		Path     string      `json:"path"`
		Labels   []jsonLabel `json:"labels"`
		Notes    []string    `json:"notes"`
		Help     string      `json:"help"`
		Cells    []string    `json:"cells"`
	}{
		d.Severity.String(), d.Code, d.Message, d.Path, labels,
		append([]string{}, d.Notes...), d.Help, append([]string{}, d.Cells...),
	})
	if err != nil {
		panic(err) // texts and numbers always are JSON
	}
	return "  " + escapeUnprintable(strings.TrimSpace(b.String()))
}

// startLocation returns the file, line and column at which s starts.
func (p Printer) startLocation(s source.Span) jsonLocation {
	at := jsonLocation{File: p.path(s.File)}
	at.Line, at.Column = s.Position()
	if s.File.Kind != source.Content {
		at.Line = 0
	}
	return at
}

// escapeUnprintable replaces the unprintable characters in a JSON text, other than line breaks, with `\uXXXX` escapes.
func escapeUnprintable(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r == '\n' || strconv.IsPrint(r) {
			b.WriteRune(r)
			continue
		}
		for _, unit := range utf16.Encode([]rune{r}) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}
