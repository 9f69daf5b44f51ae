package explain

import (
	"bytes"
	"slices"
	"strings"

	"tailor/internal/diag"
)

// lineWidth is the maximum width of a printed line. Only a single long word, such as a path, can exceed it.
const lineWidth = 100

// formatTable aligns rows in columns and indents them. A row that is wider than lineWidth is folded.
func formatTable(indent string, rows [][]string) string {
	var out strings.Builder
	for i, line := range diag.Columns(rows, "  ") {
		line = strings.TrimRight(indent+line, " ")
		if diag.Width(line) > lineWidth {
			line = foldRow(line, rows[i], indent)
		}
		out.WriteString(line + "\n")
	}
	return out.String()
}

// foldRow makes line, the aligned form of fields, fit into lineWidth: it drops the padding, or else moves the last
// fields to the next line.
func foldRow(line string, fields []string, indent string) string {
	if tight := strings.TrimRight(indent+strings.Join(fields, "  "), " "); diag.Width(tight) <= lineWidth {
		return tight
	}
	moved, indent := "", indent+"       "
	for _, field := range slices.Backward(fields[min(2, len(fields)):]) {
		if diag.Width(line) <= lineWidth {
			break
		}
		line, moved = strings.TrimRight(strings.TrimSuffix(line, field), " "), strings.TrimSpace(field+"  "+moved)
	}
	if moved == "" {
		return wrap(line, indent)
	}
	return wrap(line, indent) + "\n" + wrap(indent+moved, indent)
}

// wrap breaks a long line at blanks, and indents the lines after the first.
func wrap(line, indent string) string {
	var out []byte
	used, isEmpty := 0, true
	for word := range strings.SplitAfterSeq(line, " ") {
		size := diag.Width(strings.TrimSuffix(word, " "))
		if size > 0 && !isEmpty && used+size > lineWidth {
			out, used = append(bytes.TrimRight(out, " "), "\n"+indent...), len(indent)
		}
		out, used, isEmpty = append(out, word...), used+size+1, isEmpty && size == 0
	}
	return string(out)
}

// remainingWidth returns how many characters of a line are left for the empty column of rows, in a table that is
// indented by two spaces. It is negative if the table is already too wide.
func remainingWidth(rows [][]string) int {
	used := 0
	for _, line := range diag.Columns(rows, "  ") {
		used = max(used, diag.Width(line))
	}
	return lineWidth - len("  ") - used
}
