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
	// Parents maps each slug to the cells whose images it is built from. It may be nil.
	Parents map[string][]bundle.Parent
	// Path returns the path to print for a file.
	Path func(*source.File) string
	// Color gives the places of each file in a blame their own color.
	Color bool
	// JSON prints JSON instead of text.
	JSON bool
}

// place is a position in a source file, as it is printed in text and JSON.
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

func (p Printer) placeOf(s source.Span) place {
	line, col := s.Position()
	return place{p.Path(s.File), line, col}
}

func (p Printer) placesOf(spans []source.Span) []place {
	out := make([]place, len(spans))
	for i, s := range spans {
		out[i] = p.placeOf(s)
	}
	return out
}

// The sections that are explained. Each printed path starts with one of them.
const (
	configSection = "config"
	paramsSection = "params"
)

// pathOf formats steps as a path that starts with `config`, such as `config.os.hostname`.
func pathOf(steps yamltree.Path) string {
	return append(yamltree.Path{}.Key(configSection), steps...).String()
}

// printAll writes format(entry) for each of entries, separated by empty lines. If p.JSON is set, it writes entries as
// JSON instead.
func printAll[T any](p Printer, w io.Writer, entries []T, format func(T) string) error {
	if p.JSON {
		return jsonout.Print(w, entries)
	}
	blocks := make([]string, len(entries))
	for i, entry := range entries {
		blocks[i] = format(entry)
	}
	_, err := io.WriteString(w, strings.Join(blocks, "\n"))
	return err
}
