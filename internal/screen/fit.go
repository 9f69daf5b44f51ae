package screen

import (
	"slices"
	"strings"
)

const (
	// minColumn is the narrowest column in which text is wrapped.
	minColumn = 24
	// rowIndent indents the rest of a row that continues on the next line, and textIndent that of a sentence.
	rowIndent, textIndent = 4, 2
)

// Fit breaks the lines of text that are wider than t. Two or more spaces separate the columns of a table. The last
// column is wrapped in place if it has room. Otherwise the columns that do not fit move to the next line, in all rows
// of the table.
func (t Terminal) Fit(text string) string {
	if t.Width == 0 {
		return text
	}
	paragraphs := strings.Split(text, "\n\n")
	for i, paragraph := range paragraphs {
		paragraphs[i] = t.fitLines(strings.Split(paragraph, "\n"))
	}
	return strings.Join(paragraphs, "\n\n")
}

// fitLines fits lines, and joins them. A column that must move to the next line in one row moves in all of them.
func (t Terminal) fitLines(lines []string) string {
	moved := map[int]bool{}
	for _, line := range lines {
		r := splitRow(line)
		if at := t.firstMoved(r); at > 0 {
			moved[r.column(at)] = true
		}
	}
	var fitted []string
	for _, line := range lines {
		r := splitRow(line)
		at := 1
		for at < len(r.fields) && !moved[r.column(at)] {
			at++
		}
		fitted = append(fitted, t.wrapRow(row{r.indent, r.fields[:at]}))
		if at < len(r.fields) {
			fitted = append(fitted, t.fitLines([]string{row{r.indent + rowIndent, r.fields[at:]}.String()}))
		}
	}
	return strings.Join(fitted, "\n")
}

// firstMoved returns the index of the first field of r that must move to the next line, or 0 if none must.
func (t Terminal) firstMoved(r row) int {
	for i := 1; i < len(r.fields); i++ {
		room := t.Width - r.column(i)
		if trimmedWidth(r.fields[i]) > room && (i < len(r.fields)-1 || !wrapsIn(r.fields[i], room)) {
			return i
		}
	}
	return 0
}

// wrapsIn reports whether field is easy to read in a column of that width.
func wrapsIn(field string, width int) bool {
	tooWide := func(part string) bool { return trimmedWidth(part) > width }
	return width >= minColumn && !slices.ContainsFunc(SplitPhrases(field), func(phrase string) bool {
		if strings.Contains(phrase, "`") {
			return tooWide(phrase)
		}
		return slices.ContainsFunc(strings.SplitAfter(phrase, ","), tooWide)
	})
}

// wrapRow returns the text of r with its last field wrapped.
func (t Terminal) wrapRow(r row) string {
	if last := len(r.fields) - 1; last > 0 {
		return t.Wrap(r.String(), r.column(last))
	}
	return t.Wrap(r.String(), r.indent+textIndent)
}

// row is a line of text. Each field includes the spaces that follow it. A sentence is a row with one field.
type row struct {
	indent int
	fields []string
}

func splitRow(line string) row {
	text := strings.TrimLeft(line, " ")
	r := row{indent: len(line) - len(text), fields: []string{""}}
	for _, phrase := range SplitPhrases(text) {
		if strings.HasSuffix(r.fields[len(r.fields)-1], "  ") && phrase != "" {
			r.fields = append(r.fields, "")
		}
		r.fields[len(r.fields)-1] += phrase
	}
	return r
}

// column returns the column at which field i starts.
func (r row) column(i int) int { return r.indent + Width(strings.Join(r.fields[:i], "")) }

func (r row) String() string {
	return strings.TrimRight(strings.Repeat(" ", r.indent)+strings.Join(r.fields, ""), " ")
}
