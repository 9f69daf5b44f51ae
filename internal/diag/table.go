package diag

import (
	"fmt"
	"strings"
)

// Table is rows of text.
type Table [][]string

// Add adds a row.
func (t *Table) Add(fields ...string) { *t = append(*t, fields) }

// String aligns the columns.
func (t *Table) String() string { return strings.Join(append(Columns(*t, "  "), ""), "\n") }

// JoinFirst joins the first n words with commas, and counts the rest: "a, b and 3 more".
func JoinFirst(n int, words []string) string {
	text := strings.Join(words[:min(n, len(words))], ", ")
	if more := len(words) - n; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
