package explain

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// blameSeparator is between the place of a line and its text.
const blameSeparator = " | "

// palette has the ANSI color codes that tell the files of a blame apart.
var palette = []int{36, 33, 35, 32, 34, 31, 96, 93, 95, 92, 94, 91}

// blameText returns the config of r with the place of each line before it, and the places of its params after it.
// If the places would take more than half of a terminal that is too narrow for the lines, they get the number of their
// file in place of its path, and a list of the files comes first.
func (p Printer) blameText(r render.Rendering, t screen.Terminal) string {
	lines := Blame(r.Config)
	texts := p.blameLines(r, lines, t)
	places := make([]string, len(lines))
	var files []*source.File
	for i, l := range lines {
		if l.Span.IsZero() {
			continue
		}
		places[i] = p.placeOf(l.Span).String()
		if !slices.Contains(files, l.Span.File) {
			files = append(files, l.Span.File)
		}
	}
	paint := func(f *source.File, text string) string {
		if !p.Color || text == "" {
			return text
		}
		return fmt.Sprintf("\x1b[%dm%s\x1b[0m", palette[slices.Index(files, f)%len(palette)], text)
	}
	var out strings.Builder
	if t.Width > 0 && widest(places) > t.Width/2 && widest(places)+len(blameSeparator)+widest(texts) > t.Width {
		number := func(f *source.File) string { return "[" + strconv.Itoa(slices.Index(files, f)+1) + "]" }
		for _, f := range files {
			out.WriteString(paint(f, number(f)+" "+p.Path(f)) + "\n")
		}
		out.WriteString("\n")
		for i, l := range lines {
			places[i] = number(l.Span.File) + strings.TrimPrefix(places[i], p.Path(l.Span.File))
		}
	}
	column := widest(places)
	for i, text := range texts {
		at := paint(lines[i].Span.File, places[i])
		for _, part := range wrapBeside(t, column+len(blameSeparator), text) {
			out.WriteString(at + strings.Repeat(" ", column-screen.Width(at)) + blameSeparator + part + "\n")
			at = ""
		}
	}
	return out.String()
}

// blameLines returns the text of each of lines, with a comment that has the places of its params.
func (p Printer) blameLines(r render.Rendering, lines []Line, t screen.Terminal) []string {
	texts := make([]string, len(lines))
	for i, l := range lines {
		texts[i] = l.Text
	}
	if t.Color {
		texts = strings.Split(yamltree.Highlight(diag.EscapeControls(strings.Join(texts, "\n"))), "\n")
	}
	for i, l := range lines {
		if l.Part > 0 {
			continue
		}
		separator := "  # with "
		seen := map[place]bool{}
		for _, at := range p.placesOf(l.Params(r)) {
			if !seen[at] {
				texts[i] += separator + at.String()
				separator = ", "
				seen[at] = true
			}
		}
	}
	return texts
}

// wrapBeside breaks a line of a config into parts that fit on t to the right of the first used columns.
func wrapBeside(t screen.Terminal, used int, text string) []string {
	if t.Width <= used {
		return []string{text}
	}
	t.Width -= used
	indent := len(text) - len(strings.TrimLeft(text, " "))
	return strings.Split(t.Wrap(text, indent+len("    ")), "\n")
}

// widest returns the width of the widest of texts.
func widest(texts []string) (width int) {
	for _, text := range texts {
		width = max(width, screen.Width(text))
	}
	return width
}
