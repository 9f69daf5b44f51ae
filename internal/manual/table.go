package manual

import (
	"slices"
	"strings"

	"tailor/internal/screen"
)

const (
	columnGap    = "  "
	minWrapWidth = 24 // narrower columns of wrapped text are hard to read
)

// table formats a table as columns with wrapped cells, or as a list if the columns do not fit.
func (p *printer) table(lines []string) string {
	rows := make([][]string, 0, len(lines))
	for _, line := range slices.Concat(lines[:1], lines[2:]) { // the second line only has dashes
		clear(p.pointedTo) // each row is read on its own
		rows = append(rows, p.cells(line))
	}
	widths, fit := columnWidths(rows, p.prose.Width)
	if !fit {
		return p.tableAsList(rows)
	}
	return tableAsColumns(rows, widths)
}

// columnWidths narrows the widest columns until the table fits into width, and reports whether that is possible without
// a break in a word.
func columnWidths(rows [][]string, width int) (widths []int, fit bool) {
	widths = make([]int, len(rows[0]))
	minWidths := slices.Repeat([]int{minWrapWidth}, len(widths))
	total := len(columnGap) * (len(widths) - 1)
	for i := range widths {
		for _, row := range rows {
			widths[i] = max(widths[i], screen.Width(row[i]))
			minWidths[i] = max(minWidths[i], widestWord(row[i]))
		}
		total += widths[i]
	}
	for ; total > width; total-- {
		widest := -1
		for i := range widths {
			if widths[i] > minWidths[i] && (widest < 0 || widths[i] > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 {
			return nil, false
		}
		widths[widest]--
	}
	return widths, true
}

// widestWord returns the width of the widest word in a cell. Code counts as one word, so that readers can copy it.
func widestWord(cell string) (width int) {
	for _, phrase := range screen.SplitPhrases(cell) {
		width = max(width, screen.Width(strings.TrimSpace(phrase)))
	}
	return width
}

// cells returns the cells in a row of a table, without their markup.
func (p *printer) cells(line string) []string {
	cells := strings.Split(strings.TrimSuffix(line[1:], " |"), " |")
	for i, cell := range cells {
		cells[i] = p.inline(strings.ReplaceAll(strings.TrimSpace(cell), `\|`, "|"))
	}
	return cells
}

// tableAsColumns underlines the first row. If a row takes several lines, an empty line separates the rows.
func tableAsColumns(rows [][]string, widths []int) string {
	underlines := make([]string, len(widths))
	for i, width := range widths {
		underlines[i] = strings.Repeat("-", width)
	}
	texts := make([]string, len(rows))
	separator := "\n"
	for i, row := range rows {
		texts[i] = sideBySide(row, widths)
		if strings.Contains(texts[i], "\n") {
			separator = "\n\n"
		}
	}
	return texts[0] + "\n" + strings.Join(underlines, columnGap) + "\n" + strings.Join(texts[1:], separator)
}

// sideBySide wraps each cell of a row in its column.
func sideBySide(row []string, widths []int) string {
	var lines []string
	start := 0
	for i, cell := range row {
		column := screen.Terminal{Width: widths[i]}
		for n, text := range strings.Split(column.Wrap(cell, 0), "\n") {
			if n == len(lines) {
				lines = append(lines, "")
			}
			if text != "" {
				lines[n] += strings.Repeat(" ", start-screen.Width(lines[n])) + text
			}
		}
		start += widths[i] + len(columnGap)
	}
	return strings.Join(lines, "\n")
}

// tableAsList starts each row with its first cell, and indents the other cells below it, after their titles.
func (p *printer) tableAsList(rows [][]string) string {
	const below = indent + indent + indent
	titles := rows[0]
	var lines []string
	if titles[0] != "" {
		lines = append(lines, p.prose.Wrap(titles[0]+":", 0))
	}
	for _, row := range rows[1:] {
		lines = append(lines, p.bold(p.prose.Wrap(indent+row[0], len(indent))))
		for i := 1; i < len(row); i++ {
			if row[i] != "" {
				lines = append(lines, p.prose.Wrap(below+titles[i]+": "+row[i], len(below+indent)))
			}
		}
	}
	return strings.Join(lines, "\n")
}
