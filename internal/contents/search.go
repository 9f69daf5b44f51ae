package contents

import (
	"regexp"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// EachScalar calls visit for each scalar of the piece that is not null, and that is at or below a path which pattern
// matches. An empty pattern matches all. visit must copy the path to keep it.
func (p Piece) EachScalar(pattern yamltree.Path, visit func(yamltree.Path, *yamltree.Node)) {
	eachScalar(cursorAt(pattern, p.At), slices.Clone(p.At), p.Tree, visit)
}

// Reaches reports whether [Piece.EachScalar] may find something for pattern in a piece with the path at.
func Reaches(pattern, at yamltree.Path) bool { return !cursorAt(pattern, at).Lost() }

func cursorAt(pattern, at yamltree.Path) yamltree.Cursor {
	cursor := pattern.Start()
	for _, step := range at {
		cursor = descend(cursor, step)
	}
	return cursor
}

// descend is like [yamltree.Cursor.Down], except that everything below a match is a match too.
func descend(cursor yamltree.Cursor, step yamltree.Step) yamltree.Cursor {
	if cursor.Matches() {
		return cursor
	}
	return cursor.Down(step)
}

func eachScalar(c yamltree.Cursor, at yamltree.Path, n *yamltree.Node, visit func(yamltree.Path, *yamltree.Node)) {
	if n.IsNull() || c.Lost() {
		return
	}
	if n.Kind == yamltree.Scalar && c.Matches() {
		visit(at, n)
	}
	for _, e := range n.Entries {
		step := yamltree.Step{Key: e.Key.Name, Index: -1}
		eachScalar(descend(c, step), append(at, step), e.Value, visit)
	}
	for i, item := range n.Items {
		step := yamltree.Step{Index: i}
		eachScalar(descend(c, step), append(at, step), item, visit)
	}
}

// Line is a line of a scalar, without the blanks around it, and the place where it is written.
type Line struct {
	Text string
	Span source.Span
}

// MatchingLines returns the lines of the scalar n in which the first limit matches of re start.
func MatchingLines(n *yamltree.Node, re *regexp.Regexp, limit int) []Line {
	var lines []Line
	for _, match := range re.FindAllStringIndex(n.Value, limit) {
		start := match[0]
		// A pattern such as `^\s*word` also matches the empty lines before the word.
		if rest := strings.TrimLeft(n.Value[start:match[1]], " \t\n"); rest != "" {
			start = match[1] - len(rest)
		}
		if start == len(n.Value) && strings.HasSuffix(n.Value, "\n") {
			continue // no line follows the last line break
		}
		lines = append(lines, lineAt(n, start))
	}
	return slices.Compact(lines)
}

// lineAt returns the line of n that contains the byte at offset.
func lineAt(n *yamltree.Node, offset int) Line {
	before := n.Value[:strings.LastIndexByte(n.Value[:offset], '\n')+1]
	text, _, _ := strings.Cut(n.Value[len(before):], "\n")
	line := Line{Text: strings.TrimSpace(text), Span: n.Span}
	written := sourceLines(n)
	// Lines keep their numbers unless YAML has folded them, or a `${name}` has brought in more of them.
	number := strings.Count(before, "\n")
	if len(written) != strings.Count(strings.TrimRight(n.Value, "\n"), "\n")+1 {
		number = slices.IndexFunc(written, func(s source.Span) bool { return s.Text() == line.Text })
	}
	if number < 0 {
		number = slices.IndexFunc(written, func(s source.Span) bool { return strings.Contains(s.Text(), "${") })
	}
	if number >= 0 && number < len(written) {
		line.Span = written[number]
	}
	return line
}

// sourceLines returns the span of each line of the scalar n as it is written, without the blanks around the line.
func sourceLines(n *yamltree.Node) (lines []source.Span) {
	start := n.Span.Start
	for line := range strings.Lines(strings.TrimRight(n.Span.Text(), "\n")) {
		text := strings.TrimSpace(line)
		at := start + strings.Index(line, text)
		lines = append(lines, n.Span.File.Span(at, at+len(text)))
		start += len(line)
	}
	if len(lines) > 0 && (n.Style == yamltree.Literal || n.Style == yamltree.Folded) {
		return lines[1:] // without the header
	}
	return lines
}
