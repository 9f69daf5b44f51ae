// Package yamledit changes YAML files by the smallest edits of their text.
//
// You change the tree of a document, and [Document.Rewrite] edits the text to match:
//
//	doc, faults := yamledit.Open("image.yaml", raw)
//	want := yamledit.With(doc.Root, yamledit.Keys("config", "os", "hostname"), yamledit.String("gizmo"))
//	raw, err := doc.Rewrite(want, nil)
//
// All other lines, comments, anchors and line ends are preserved byte for byte. The span of a node is its identity: a
// key or an item that has the span of an existing one is edited in place.
package yamledit

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// ErrUnsupportedForm reports that a file uses YAML syntax that [Document.Rewrite] cannot edit.
var ErrUnsupportedForm = errors.New("it uses YAML syntax that tailor cannot edit")

// Document is a YAML file. It never changes.
type Document struct {
	File *source.File
	// Root is nil for an empty document.
	Root *yamltree.Node

	raw     []byte   // the bytes of the file, with any byte order mark and CRLF
	dropped Comments // the comment lines to delete, see Document.Without
}

// Open parses raw, the content of the file at path. raw is empty for a new file.
func Open(path string, raw []byte) (*Document, []diag.Diagnostic) {
	file := source.New(path, raw)
	root, faults := yamltree.Parse(file)
	return &Document{File: file, Root: root, raw: raw}, faults
}

// Rewrite returns the bytes of the file, edited to have the data of want, and with the comments in added attached to
// their values. An alias is expanded if its value differs from that of its anchor after the edit. Rewrite parses the
// result, and returns ErrUnsupportedForm if that does not equal want.
func (d *Document) Rewrite(want *yamltree.Node, added Comments) ([]byte, error) {
	for _, c := range []safeMode{{}, {quoteBlocks: true}, {expandMerges: true}, {quoteBlocks: true, expandMerges: true}} {
		raw := d.applySplices(append(d.computeSplices(want, added, c), d.commentDeletions()...))
		if !strings.HasPrefix(d.File.Text, "\n") { // drop the blank lines that a removed first entry leaves
			raw = raw[len(raw)-len(bytes.TrimLeft(raw, "\r\n")):]
		}
		trimmed := bytes.TrimSuffix(bytes.TrimSuffix(raw, []byte("\n")), []byte("\r"))
		switch {
		case d.lacksFinalNewline() && parsesTo(trimmed, want):
			return trimmed, nil
		case parsesTo(raw, want):
			return raw, nil
		}
	}
	return nil, ErrUnsupportedForm
}

// parsesTo reports whether raw is YAML with the same data as want.
func parsesTo(raw []byte, want *yamltree.Node) bool {
	got, _ := yamltree.Parse(source.New("", raw))
	return yamltree.Equal(got, orEmpty(want))
}

// lacksFinalNewline reports whether the last line has no line feed.
func (d *Document) lacksFinalNewline() bool {
	return d.File.Text != "" && !strings.HasSuffix(d.File.Text, "\n")
}

// safeMode avoids syntax whose meaning depends on other lines, at the price of a larger edit. Rewrite enables its
// options when a smaller edit gives the wrong data.
type safeMode struct {
	quoteBlocks  bool // use quotes, because a block scalar can swallow the blank lines and comments below it
	expandMerges bool // replace `<<` with the entries that it provides
}

// splice replaces the bytes [start, end) of a text.
type splice struct {
	start, end int
	text       string
}

// terminatedText returns the text of the document with a line feed after the last line.
func (d *Document) terminatedText() text {
	if d.lacksFinalNewline() {
		return text(d.File.Text + "\n")
	}
	return text(d.File.Text)
}

// applySplices sorts splices, and returns the bytes of the file with them applied. Their offsets refer to d.File.Text,
// which has no byte order mark and no CR of a CRLF. Inserted lines get the line ending of the file.
func (d *Document) applySplices(splices []splice) []byte {
	slices.SortStableFunc(splices, func(a, b splice) int { return cmp.Or(a.start-b.start, a.end-b.end) })
	lineEnd := LineEnd(d.raw)
	rest := strings.TrimPrefix(string(d.raw), "\ufeff")
	out := slices.Clone(d.raw[:len(d.raw)-len(rest)])
	if d.lacksFinalNewline() {
		rest += lineEnd
	}
	offset := 0
	readTo := func(end int) string {
		from := rest
		for ; offset < end; offset++ {
			rest = strings.TrimPrefix(rest, "\r")[1:]
		}
		return from[:len(from)-len(rest)]
	}
	for _, s := range splices {
		out = append(append(out, readTo(s.start)...), strings.ReplaceAll(s.text, "\n", lineEnd)...)
		readTo(s.end)
	}
	return append(out, rest...)
}

// LineEnd returns the line ending that most lines of raw have: CRLF or LF.
func LineEnd(raw []byte) string {
	if 2*bytes.Count(raw, []byte("\r\n")) > bytes.Count(raw, []byte("\n")) {
		return "\r\n"
	}
	return "\n"
}
