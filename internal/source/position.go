package source

import (
	"slices"
	"unicode/utf8"
)

// lineIndex converts byte offsets to lines and columns without scanning the text.
type lineIndex struct {
	lines         []int // where each line starts
	continuations []int // the offsets of the UTF-8 continuation bytes
}

// index returns the lineIndex of f, which it builds and caches on first use.
func (f *File) index() *lineIndex {
	if cached := f.cachedIndex.Load(); cached != nil {
		return cached
	}
	x := &lineIndex{lines: []int{0}}
	for i := 0; i < len(f.Text); i++ {
		r, size := utf8.DecodeRuneInString(f.Text[i:])
		if r == '\n' {
			x.lines = append(x.lines, i+1)
		}
		for range size - 1 {
			i++
			x.continuations = append(x.continuations, i)
		}
	}
	f.cachedIndex.Store(x)
	return x
}

// runesBefore returns how many characters start before an offset.
func (x *lineIndex) runesBefore(offset int) int {
	trailing, _ := slices.BinarySearch(x.continuations, offset)
	return offset - trailing
}

// Position returns the line and the column of a byte offset. Both start at 1, and columns count characters. An offset
// outside of the text is moved to its nearest end.
func (f *File) Position(offset int) (line, col int) {
	x := f.index()
	offset = min(max(offset, 0), len(f.Text))
	line, _ = slices.BinarySearch(x.lines, offset+1)
	return line, 1 + x.runesBefore(offset) - x.runesBefore(x.lines[line-1])
}

// Offset returns the byte offset of a line and a column, which both start at 1. It clamps col to the end of the line,
// and line to the end of the text.
func (f *File) Offset(line, col int) int {
	start, end := f.lineBounds(line)
	for i := range f.Text[start:end] {
		col--
		if col < 1 {
			return start + i
		}
	}
	return end
}

// Line returns line n without its line break, or "". The first line is 1.
func (f *File) Line(n int) string {
	start, end := f.lineBounds(n)
	return f.Text[start:end]
}

// lineBounds returns the byte range of a line without its line break. A line after the last one is the empty range at
// the end of the text.
func (f *File) lineBounds(line int) (start, end int) {
	lines := f.index().lines
	line = max(line, 1)
	switch {
	case line > len(lines):
		return len(f.Text), len(f.Text)
	case line == len(lines):
		return lines[line-1], len(f.Text)
	}
	return lines[line-1], lines[line] - 1
}
