package source

import "strings"

// Conflict returns the span of the first line that is a git conflict marker (`<<<<<<<` or `>>>>>>>`), or the zero Span.
func (f *File) Conflict() Span {
	start := 0
	for line := range strings.Lines(f.Text) {
		text := strings.TrimRight(line, "\n")
		if word, _, _ := strings.Cut(text, " "); word == "<<<<<<<" || word == ">>>>>>>" {
			return f.Span(start, start+len(text))
		}
		start += len(line)
	}
	return Span{}
}
