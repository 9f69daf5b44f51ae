package diff

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"tailor/internal/source"
	"tailor/internal/textdiff"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/explain"
)

// Cause is a line of a source that a difference comes from.
type Cause struct {
	// Side is "from" or "to".
	Side string `json:"side"`
	File string `json:"file"`
	// Line and Column are where the value is, counted from 1.
	Line   int `json:"line"`
	Column int `json:"column"`
	// Text is the line without the blanks around it; of a long line it is the part that begins with the value.
	Text string `json:"text"`
	// Reason says when the file applies, such as `edition=pro`; "" where that is not known.
	Reason string `json:"reason"`

	path string // of the file in its workspace
}

// causes returns the lines that made an edit. Removed and added are the lines of the two configs that it changed. Each
// kind of cause is looked for only when there is none of those before: the values with their params, what took a value
// away, and the includes.
func (c *comparison) causes(e edit, removed, added []explain.Line, old, cell *document) []Cause {
	if e.old == nil || e.now == nil { // the first line stands for the whole value
		removed = removed[:min(1, len(removed))]
		added = added[:min(1, len(added))]
	}
	of := func(from, to []*yamltree.Node) []Cause {
		return settle(append(c.from.causes("from", from, old.Cell), c.to.causes("to", to, cell.Cell)...))
	}
	own := of(origins(removed), origins(added))
	lines := func(find func(explain.Line, render.Rendering) []source.Span) []Cause {
		return of(places(removed, old.Rendering, find), places(added, cell.Rendering, find))
	}
	sites := func(l explain.Line, _ render.Rendering) []source.Span { return l.Node.Via.Sites() }
	for _, find := range []func() []Cause{
		func() []Cause { return slices.Concat(own, lines(explain.Line.Params)) },
		func() []Cause {
			switch {
			case e.old == nil:
				return of(old.takenAway(cell, e.here), nil)
			case e.now == nil:
				return of(nil, cell.takenAway(old, e.was))
			}
			return nil
		},
		func() []Cause { return lines(sites) },
	} {
		made := slices.DeleteFunc(find(), func(cause Cause) bool { return !c.isNew(cause, old.Cell, cell.Cell) })
		if len(made) > 0 {
			return settle(made)
		}
	}
	return own
}

// causes returns the lines on which values are written that a cell is made from.
func (s Side) causes(side string, values []*yamltree.Node, cell *render.Cell) []Cause {
	out := make([]Cause, len(values))
	for i, n := range values {
		file := n.Span.File
		line, column := n.Span.Position()
		out[i] = Cause{side, s.Path(file), line, column, excerpt(n.Span, line), cell.Reason(n), file.Path}
	}
	return out
}

// excerpt returns the line of a place without the blanks around it. Of a long one it returns what starts at the place.
func excerpt(at source.Span, line int) string {
	const longest, short = 120, 60
	start := func(text string) []rune { return []rune(text[:min(len(text), utf8.UTFMax*(longest+1))]) }
	text := at.File.Line(line)
	if bare := strings.TrimSpace(text); len(start(bare)) <= longest {
		return bare
	}
	rest := start(text[at.Start-at.File.Offset(line, 1):])
	if len(rest) > short {
		return "... " + string(rest[:short]) + " ..."
	}
	return "... " + string(rest)
}

// origins returns where the values on lines of a config are written.
func origins(lines []explain.Line) []*yamltree.Node {
	var out []*yamltree.Node
	for _, line := range lines {
		if !line.Span.IsZero() {
			out = append(out, &yamltree.Node{Span: line.Span, Via: line.Node.Via})
		}
	}
	return out
}

// places returns the places that a function finds for lines of a config, such as those of the params in them.
func places(
	lines []explain.Line, r render.Rendering, find func(explain.Line, render.Rendering) []source.Span,
) []*yamltree.Node {
	var out []*yamltree.Node
	for i, line := range lines {
		if i > 0 && line.Part > 0 && line.Node == lines[i-1].Node {
			continue // the same block of text
		}
		for _, at := range find(line, r) {
			if !at.IsCommandLine() { // `--set` applies to both sides
				out = append(out, &yamltree.Node{Span: at})
			}
		}
	}
	return out
}

// isNew reports whether the other side does not have the line of a cause: in the same file of the other workspace, or,
// for two cells of one workspace, in any file that the other cell is made from.
func (c *comparison) isNew(cause Cause, old, cell *render.Cell) bool {
	side, other := 0, cell
	if cause.Side == "to" {
		side, other = 1, old
	}
	if c.isOne {
		if c.sources[side] == nil {
			c.sources[side] = slices.Sorted(slices.Values(sourcesOf(other)))
		}
		_, found := slices.BinarySearch(c.sources[side], cause.path)
		return !found
	}
	lines, known := c.edited[cause.path]
	if !known {
		before := c.from.Source(cause.path)
		now := c.to.Source(cause.path)
		if before != nil && now != nil {
			lines = editedLines(before.Text, now.Text)
		}
		c.edited[cause.path] = lines
	}
	return len(lines[side]) < cause.Line || lines[side][cause.Line-1]
}

// sourcesOf returns the paths of the files that a cell is merged from.
func sourcesOf(c *render.Cell) []string {
	out := make([]string, 0, len(c.Layers))
	for _, layer := range c.Layers {
		out = append(out, layer.Sources(c.Image)...)
	}
	return out
}

// editedLines reports for each line of two texts whether the other one does not have it. Indentation does not count.
func editedLines(old, now string) [2][]bool {
	bare := func(text string) string {
		var out strings.Builder
		for line := range strings.Lines(text) {
			out.WriteString(strings.TrimSpace(line) + "\n")
		}
		return out.String()
	}
	out := [2][]bool{{}, {}}
	for _, line := range textdiff.Lines(bare(old), bare(now)) {
		if line[0] != '+' {
			out[0] = append(out[0], line[0] == '-')
		}
		if line[0] != '-' {
			out[1] = append(out[1], line[0] == '+')
		}
	}
	return out
}

// sorted sorts causes and keeps each line of a side once.
func sorted(all []Cause) []Cause {
	slices.SortFunc(all, func(a, b Cause) int {
		return cmp.Or(byLine(a, b), a.Column-b.Column, cmp.Compare(a.Reason, b.Reason))
	})
	return slices.CompactFunc(all, func(a, b Cause) bool { return byLine(a, b) == 0 })
}

func byLine(a, b Cause) int {
	return cmp.Or(cmp.Compare(a.Side, b.Side), cmp.Compare(a.path, b.path), a.Line-b.Line)
}

// settle sorts causes and keeps each line once. One that has the same place on both sides is that of the second.
func settle(all []Cause) []Cause {
	all = sorted(all)
	return slices.DeleteFunc(slices.Clone(all), func(c Cause) bool {
		_, onBoth := slices.BinarySearchFunc(all, Cause{Side: "to", path: c.path, Line: c.Line}, byLine)
		return c.Side == "from" && onBoth
	})
}
