// Package explain says why a config is as it is.
//
// A [Printer] prints the merge order of cells, the history of a value, and configs with the place of each line, as text
// or as JSON. Other packages use [Blame] and [Cites].
//
//	p := explain.Printer{Path: func(f *source.File) string { return f.Path }}
//	err := p.Order(os.Stdout, plan.Cells)
//
// docs/reference/explain.md describes `tailor explain`.
package explain

import (
	"fmt"
	"io"
	"strings"

	"tailor/internal/jsonout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// Printer prints explanations.
type Printer struct {
	// Parents are the cells that each slug is made from. The map may be nil.
	Parents map[string][]bundle.Parent
	// Path returns the path to print for a file.
	Path func(*source.File) string
	// Color gives the places of each file in a blame their own color.
	Color bool
	// JSON prints JSON instead of text.
	JSON bool
}

// place is a place as JSON.
type place struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"col"`
}

func (p place) String() string {
	if p.File == source.CommandLinePath {
		return p.File
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

func (p Printer) place(s source.Span) place {
	line, col := s.Position()
	return place{p.Path(s.File), line, col}
}

func (p Printer) places(spans []source.Span) []place {
	out := make([]place, len(spans))
	for i, s := range spans {
		out[i] = p.place(s)
	}
	return out
}

// root is the section that is explained. All printed paths start with it.
const root = "config"

// pathOf returns the text of a path below `config`.
func pathOf(steps yamltree.Path) string {
	return append(yamltree.Path{}.Key(root), steps...).String()
}

// printAll writes a block of text for each of the things, separated by empty lines, or all of them as JSON.
func printAll[T any](p Printer, w io.Writer, things []T, block func(T) string) error {
	if p.JSON {
		return jsonout.Print(w, things)
	}
	blocks := make([]string, len(things))
	for i, thing := range things {
		blocks[i] = block(thing)
	}
	_, err := io.WriteString(w, strings.Join(blocks, "\n"))
	return err
}
