package explain

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/screen"
)

// lineWidth is the maximum width of a printed line. Only a single long word, such as a path, can exceed it.
const lineWidth = 100

// layout formats the history of a path for lines of a given width.
type layout struct{ width int }

// layoutFor returns the layout for w, which is narrower than lineWidth only on a narrow terminal.
func layoutFor(w io.Writer) layout {
	return layout{min(lineWidth, cmp.Or(screen.Of(w).Width, lineWidth))}
}

// formatTable aligns rows in columns and indents them. A row that is wider than l.width is folded. It escapes the
// line breaks in rows, after which a CI service would read a user's text as a command.
func (l layout) formatTable(indent string, rows [][]string) string {
	for _, row := range rows {
		for i, field := range row {
			row[i] = diag.Clean(field)
		}
	}
	var out strings.Builder
	for i, line := range diag.Columns(rows, "  ") {
		line = strings.TrimRight(indent+line, " ")
		if screen.Width(line) > l.width {
			line = l.foldRow(line, rows[i], indent)
		}
		out.WriteString(line + "\n")
	}
	return out.String()
}

// foldRow makes line, the aligned form of fields, fit into l.width: it drops the padding, or else moves the last
// fields to the next line.
func (l layout) foldRow(line string, fields []string, indent string) string {
	if tight := strings.TrimRight(indent+strings.Join(fields, "  "), " "); screen.Width(tight) <= l.width {
		return tight
	}
	moved := ""
	indent += "       "
	for _, field := range slices.Backward(fields[min(2, len(fields)):]) {
		if screen.Width(line) <= l.width {
			break
		}
		line = strings.TrimRight(strings.TrimSuffix(line, field), " ")
		moved = strings.TrimSpace(field + "  " + moved)
	}
	if moved == "" {
		return l.wrap(line, indent)
	}
	return l.wrap(line, indent) + "\n" + l.wrap(indent+moved, indent)
}

// wrap breaks a long line at blanks, and indents the lines after the first.
func (l layout) wrap(line, indent string) string {
	var out []byte
	used := 0
	isEmpty := true
	for word := range strings.SplitAfterSeq(line, " ") {
		size := screen.Width(strings.TrimSuffix(word, " "))
		if size > 0 && !isEmpty && used+size > l.width {
			out = append(bytes.TrimRight(out, " "), "\n"+indent...)
			used = len(indent)
		}
		out = append(out, word...)
		used += size + 1
		isEmpty = isEmpty && size == 0
	}
	return string(out)
}

// remainingWidth returns how many characters of a line are left for the empty column of rows, in a table that is
// indented by two spaces. It is negative if the table is already too wide.
func (l layout) remainingWidth(rows [][]string) int {
	used := 0
	for _, line := range diag.Columns(rows, "  ") {
		used = max(used, screen.Width(line))
	}
	return l.width - len("  ") - used
}
