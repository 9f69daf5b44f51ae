// Package source has the texts that tailor reads, and places in them.
//
// A [File] is read once and never changes. A [Span] is a range of bytes in a File. All nodes and messages have one.
// Lines and columns are computed only for printing:
//
//	f := source.New("gizmo/image.yaml", raw)
//	line, col := f.Position(span.Start) // both start at 1, columns count characters
package source

import (
	"cmp"
	"strings"
	"sync/atomic"
)

// Kind says what a File stands for.
type Kind uint8

const (
	// Content is the content of a file on disk.
	Content Kind = iota
	// PathName is the name of a file, for problems with the name itself.
	PathName
	// CommandLine is the arguments of tailor, joined by spaces.
	CommandLine
	// OutputPath is a path that is printed verbatim, and is not relative to the root of the workspace.
	OutputPath
)

// File is a text with a path.
type File struct {
	// Path is relative to the root of the workspace, with slashes.
	Path string
	Text string
	Kind Kind

	cachedIndex atomic.Pointer[lineIndex] // built on first use
}

// New makes a File from the bytes of the file at path. It removes a byte order mark and turns CRLF into LF.
func New(path string, raw []byte) *File {
	text := strings.TrimPrefix(string(raw), "\ufeff")
	return &File{Path: path, Text: strings.ReplaceAll(text, "\r\n", "\n")}
}

// NewPath makes a File for the name of a file, so that messages can point into it.
func NewPath(path string) *File {
	return &File{Path: path, Text: path, Kind: PathName}
}

// NewOutputPath is like [NewPath], for a path that does not start at the root of the workspace, such as one in an
// output directory. Diagnostics print it unchanged.
func NewOutputPath(path string) *File {
	return &File{Path: path, Text: path, Kind: OutputPath}
}

// CommandLinePath is the path of the File for a command line.
const CommandLinePath = "command line"

// NewCommandLine makes a File for the command line.
func NewCommandLine(args string) *File {
	return &File{Path: CommandLinePath, Text: args, Kind: CommandLine}
}

// Equal reports whether two files have the same path, text and kind. go-cmp needs it to compare diagnostics.
func (f *File) Equal(other *File) bool {
	return f == other || f != nil && other != nil && f.Path == other.Path && f.Text == other.Text && f.Kind == other.Kind
}

// Span returns the span of the bytes [start, end) of f.
func (f *File) Span(start, end int) Span {
	return Span{File: f, Start: start, End: end}
}

// Whole returns the span for a diagnostic about f as a whole. That is the empty span at the start for the kind Content,
// and the entire text for a path or a command line.
func (f *File) Whole() Span {
	if f.Kind != Content {
		return f.Span(0, len(f.Text))
	}
	return f.Span(0, 0)
}

// Find returns the span of the first occurrence of text, or [File.Whole].
func (f *File) Find(text string) Span {
	if i := strings.Index(f.Text, text); i >= 0 && text != "" {
		return f.Span(i, i+len(text))
	}
	return f.Whole()
}

// Span is the bytes [Start, End) of a File. The zero Span means no place.
type Span struct {
	File       *File
	Start, End int
}

// IsZero reports whether s has no file.
func (s Span) IsZero() bool { return s.File == nil }

// IsCommandLine reports whether s is a part of a command line.
func (s Span) IsCommandLine() bool { return s.File != nil && s.File.Kind == CommandLine }

// Text returns the bytes of s, or "" for the zero Span.
func (s Span) Text() string {
	if s.File == nil {
		return ""
	}
	return s.File.Text[s.Start:s.End]
}

// Position returns the line and the column of the start, or 0, 0 for the zero Span.
func (s Span) Position() (line, col int) {
	if s.File == nil {
		return 0, 0
	}
	return s.File.Position(s.Start)
}

// Compare orders spans by path, then start, then end; the zero Span comes first.
func (s Span) Compare(t Span) int {
	return cmp.Or(strings.Compare(s.path(), t.path()), s.Start-t.Start, s.End-t.End)
}

// path returns the path of the file of s, or "" if s has no file.
func (s Span) path() string {
	if s.File == nil {
		return ""
	}
	return s.File.Path
}

// Word is the value of a command-line argument or a YAML scalar, with its source span.
type Word struct {
	Value string
	Span  Span
}

// Part returns the span of w.Value[start:end]. It returns all of w.Span if the source does not contain the value
// verbatim, for example because it uses escapes.
func (w Word) Part(start, end int) Span {
	at := strings.Index(w.Span.Text(), w.Value)
	if at < 0 {
		return w.Span
	}
	return w.Span.File.Span(w.Span.Start+at+start, w.Span.Start+at+end)
}

// Values returns the texts of words.
func Values(words []Word) []string {
	values := make([]string, len(words))
	for i, word := range words {
		values[i] = word.Value
	}
	return values
}
