package diag

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/rivo/uniseg"

	"tailor/internal/screen"
	"tailor/internal/source"
)

const (
	bold, red, yellow, blue = "\x1b[1m", "\x1b[1;31m", "\x1b[1;33m", "\x1b[1;34m"

	maxLineRunes = 160 // most characters to show of a source line
	leadingBytes = 30  // bytes to show before a mark in a longer line
	ellipsis     = "..."
)

// frame writes a diagnostic in the text format.
type frame struct {
	Printer

	out         strings.Builder
	terminal    screen.Terminal
	accent      string // the colour of the severity
	gutterWidth int    // of the line numbers
	gapPending  bool   // an empty row must be written before the next text
}

// mark is a label with its position in a source line. start and end are byte offsets until frame.writeMarkedLine
// converts them to screen columns.
type mark struct {
	Label

	primary    bool
	line       int    // 0 for the name of a file or a command line
	lineText   string // the source line
	start, end int
}

// formatText returns d in the [Text] format, with source excerpts for its labels.
func (p Printer) formatText(d *Diagnostic, t screen.Terminal) string {
	f := &frame{Printer: p, terminal: t, accent: red, gutterWidth: 2}
	if d.Severity == Warning {
		f.accent = yellow
	}
	f.out.WriteString(t.Wrap(f.paint(f.accent, title(d))+f.paint(bold, ": "+Clean(d.Message)), len("  ")) + "\n")
	var excerpts [][]mark // one for each file and its includes
	maxLine := 0
	for i, l := range d.locatedLabels() {
		m := newMark(l)
		m.primary = i == 0
		if m.showsLine() {
			maxLine = max(maxLine, m.line)
		}
		i := slices.IndexFunc(excerpts, func(e []mark) bool {
			return e[0].Span.File.Path == l.Span.File.Path && (e[0].line == 0) == (m.line == 0) && slices.Equal(e[0].Via, l.Via)
		})
		if i < 0 {
			excerpts = append(excerpts, []mark{m})
		} else {
			excerpts[i] = append(excerpts[i], m)
		}
	}
	if maxLine > 0 {
		f.gutterWidth = len(strconv.Itoa(maxLine))
	}
	arrow := "--> "
	for _, marks := range excerpts {
		f.writeExcerpt(arrow, marks)
		arrow = "::: "
	}
	for _, remark := range d.footers() {
		f.writeFooter(remark)
	}
	return f.out.String()
}

// newMark returns the mark for l. A span of several lines is cut off at the end of its first line.
func newMark(l Label) mark {
	f := l.Span.File
	m := mark{Label: l, lineText: f.Text}
	offset := 0
	if f.Kind == source.Content {
		m.line, _ = f.Position(l.Span.Start)
		m.lineText = f.Line(m.line)
		offset = f.Offset(m.line, 1)
	}
	m.start = min(max(l.Span.Start-offset, 0), len(m.lineText))
	m.end = min(max(l.Span.End-offset, m.start), len(m.lineText))
	return m
}

// showsLine reports whether the source line of m is worth printing. For a label without text it is not, if the line is
// empty or if m covers a whole file name, which the heading of the excerpt already shows.
func (m *mark) showsLine() bool {
	whole := m.line == 0 && m.Span.File.Kind != source.CommandLine && m.start == 0 && m.end == len(m.lineText)
	return m.Text != "" || m.lineText != "" && !whole
}

// writeExcerpt writes a heading with arrow and the place of the first mark, then the marked lines, then the chain of
// includes. All marks are in the same file.
func (f *frame) writeExcerpt(arrow string, marks []mark) {
	f.flushGap()
	first := marks[0]
	f.out.WriteString(strings.Repeat(" ", f.gutterWidth) + f.paint(blue, arrow) + f.Place(first.Span) + "\n")
	marks = slices.DeleteFunc(marks, func(m mark) bool { return !m.showsLine() })
	slices.SortStableFunc(marks, func(a, b mark) int { return cmp.Or(a.line-b.line, a.start-b.start) })
	if len(marks) > 0 {
		f.writeRow("", "")
		f.gapPending = true
	}
	for i := 0; i < len(marks); {
		if i > 0 {
			f.writeBetween(first.Span.File, marks[i-1].line, marks[i].line)
		}
		i += f.writeMarkedLine(marks[i:])
	}
	for _, site := range first.Via {
		f.writeFooter("included at " + f.Place(site))
	}
	f.gapPending = f.gapPending || len(first.Via) > 0
}

// writeBetween writes what lies between the marked lines from and to: the source line if there is exactly one, or an
// ellipsis if there are more.
func (f *frame) writeBetween(file *source.File, from, to int) {
	if to == from+2 {
		f.writeRow(strconv.Itoa(from+1), f.windowAt(file.Line(from+1), 0).visibleText())
	} else if to > from+2 {
		f.out.WriteString(f.paint(blue, ellipsis) + "\n")
	}
}

// writeMarkedLine writes the source line of marks[0], and underlines the marks that start in its visible part. It
// returns how many marks it consumed.
func (f *frame) writeMarkedLine(marks []mark) int {
	number := ""
	if marks[0].line > 0 {
		number = strconv.Itoa(marks[0].line)
	}
	w := f.windowAt(marks[0].lineText, marks[0].start)
	f.writeRow(number, w.visibleText())
	n := 0
	for n == 0 || n < len(marks) && marks[n].line == marks[0].line && marks[n].start <= w.to {
		m := &marks[n]
		m.end = max(w.column(m.end), w.column(m.start)+1)
		m.start = w.column(m.start)
		n++
	}
	f.drawMarks(marks[:n])
	return n
}

// drawMarks underlines marks below their source line. The text of the last mark goes beside the underline, and the
// other texts go below it.
func (f *frame) drawMarks(marks []mark) {
	underline := make([]byte, 0, maxLineRunes)
	color := blue
	byLength := func(a, b mark) int { return (a.end - a.start) - (b.end - b.start) }
	for _, m := range slices.SortedStableFunc(slices.Values(marks), byLength) { // short marks cover long ones
		sign := byte('-')
		if m.primary {
			sign = '^'
			color = f.accent
		}
		underline = append(underline, strings.Repeat(" ", max(0, m.end-len(underline)))...)
		for i := m.start; i < m.end; i++ {
			if underline[i] == ' ' {
				underline[i] = sign
			}
		}
	}
	line := string(underline)
	if last := marks[len(marks)-1]; last.end == len(underline) && f.hasRoom(line+" "+Clean(last.Text)) {
		line += " " + Clean(last.Text)
		marks = marks[:len(marks)-1]
	}
	f.writeRow("", f.paint(color, line))
	marks = slices.DeleteFunc(slices.Clone(marks), func(m mark) bool { return m.Text == "" })
	if len(marks) > 0 {
		f.writeRow("", f.paint(blue, connectorBars(marks, marks[len(marks)-1].start+1)))
	}
	for i, m := range slices.Backward(marks) {
		line := connectorBars(marks[:i], m.start)
		f.writeLabel(line+strings.Repeat(" ", m.start-len(line)), Clean(m.Text))
	}
}

// writeLabel writes the text of a label after indent. On a terminal, it moves left and wraps as far as it must.
func (f *frame) writeLabel(indent, text string) {
	for !f.hasRoom(indent+text) && strings.HasSuffix(indent, "  ") {
		indent = indent[:len(indent)-1]
	}
	for line := range strings.SplitSeq(f.content().Wrap(indent+text, len(indent)), "\n") {
		f.writeRow("", f.paint(blue, line))
	}
}

// content returns the part of the terminal to the right of the gutter.
func (f *frame) content() screen.Terminal {
	return screen.Terminal{Width: max(0, f.terminal.Width-f.gutterWidth-len(" | "))}
}

// hasRoom reports whether text fits into one row.
func (f *frame) hasRoom(text string) bool {
	return f.terminal.Width == 0 || screen.Width(text) <= f.content().Width
}

// connectorBars returns a line with a vertical bar at the start column of each mark that starts before endColumn.
func connectorBars(marks []mark, endColumn int) string {
	line := ""
	for _, m := range marks {
		if m.start >= len(line) && m.start < endColumn {
			line += strings.Repeat(" ", m.start-len(line)) + "|"
		}
	}
	return line
}

// window is the visible part of a source line, line[from:to].
type window struct {
	line     string
	from, to int
}

// windowAt returns a window on all of line or, if line is too long, on the part around the byte offset at.
func (f *frame) windowAt(line string, at int) window {
	if utf8.RuneCountInString(line) <= maxLineRunes && f.hasRoom(expandTabs(line)) {
		return window{line, 0, len(line)}
	}
	from := max(0, at-leadingBytes)
	if room := f.content().Width; room > 0 {
		from = max(0, min(at-min(leadingBytes, room/3), len(line)-room+len(ellipsis)))
	}
	for from > 0 && !utf8.RuneStart(line[from]) {
		from--
	}
	to := from
	maxRunes := maxLineRunes
	if from > 0 {
		maxRunes -= len(ellipsis)
	}
	for range maxRunes {
		_, size := utf8.DecodeRuneInString(line[to:])
		if !f.hasRoom(window{line, from, to + size}.visibleText()) {
			break
		}
		to += size
	}
	return window{line, from, to}
}

// visibleText returns the text of w, safe for a terminal, with an ellipsis at each end that is cut off.
func (w window) visibleText() string {
	shown := expandTabs(w.line[w.from:w.to])
	if w.from > 0 {
		shown = ellipsis + shown
	}
	if w.to < len(w.line) {
		shown += ellipsis
	}
	return shown
}

// column returns the screen column, counted from 0, at which the byte offset at appears in visibleText.
func (w window) column(at int) int {
	column := uniseg.StringWidth(expandTabs(w.line[w.from:min(max(at, w.from), w.to)]))
	if w.from > 0 {
		column += len(ellipsis)
	}
	return column
}

// expandTabs replaces each tab with four spaces, and escapes the rest of text with [Clean].
func expandTabs(text string) string {
	parts := strings.Split(text, "\t")
	for i, part := range parts {
		parts[i] = Clean(part)
	}
	return strings.Join(parts, "    ")
}

// flushGap writes the empty row that follows an excerpt, if one is pending.
func (f *frame) flushGap() {
	if f.gapPending {
		f.writeRow("", "")
		f.gapPending = false
	}
}

// writeRow writes one row: the gutter with the line number, which may be empty, a vertical bar, and content.
func (f *frame) writeRow(number, content string) {
	gap := strings.Repeat(" ", max(0, f.gutterWidth-len(number)))
	f.out.WriteString(f.paint(blue, gap+number+" |") + strings.TrimRight(" "+content, " ") + "\n")
}

// writeFooter writes text, such as a note or the help, after a `=` below the excerpts. Continuation lines are indented.
// On a terminal, sentences are wrapped. A continuation line without backquotes is code to copy, and is not.
func (f *frame) writeFooter(text string) {
	f.flushGap()
	indent := strings.Repeat(" ", f.gutterWidth+1)
	lines := strings.Split(text, "\n")
	hang := indent + strings.Repeat(" ", len("= help: "))
	f.out.WriteString(f.terminal.Wrap(indent+f.paint(blue, "=")+" "+Clean(lines[0]), len(hang)) + "\n")
	for _, line := range lines[1:] {
		if line = strings.TrimRight(hang+Clean(line), " "); strings.Contains(line, "`") {
			line = f.terminal.Wrap(line, len(hang))
		}
		f.out.WriteString(line + "\n")
	}
}

// paint wraps text in the ANSI sequence color, if colors are enabled.
func (f *frame) paint(color, text string) string {
	if !f.Color || text == "" {
		return text
	}
	return color + text + "\x1b[0m"
}
