package scaffold

import (
	"cmp"
	"io/fs"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/changeset"
)

// CodeUneditable is a file that tailor cannot edit without other changes.
const CodeUneditable = changeset.CodeUneditable

// Edit adds to a map or a list in a file of the user. All other bytes stay as they are.
type Edit struct {
	doc       render.Document
	node, now *yamltree.Node // the map or list, before and after
	apart     *yamltree.Node // a new value that gets a blank line above it, or nil
	byHand    string         // what the user must write if the edit is impossible
}

// Axis returns the edit that adds an axis, or values to an axis, to the definition of an image. The names must be
// valid.
func Axis(doc render.Document, axis string, values []string) *Edit {
	words := make([]string, len(values))
	for i, v := range values {
		words[i] = yamledit.Flow(axes.Word(v))
	}
	entry := scalar(axis) + ": [" + strings.Join(words, ", ") + "]"
	e := &Edit{doc: doc, node: doc.Node.Get("matrix"), now: yamledit.Value("{" + entry + "}")}
	e.byHand = "`" + entry + "` into `matrix`"
	list := e.now.Get(axis)
	switch known := e.node.Get(axis); {
	case e.node == nil:
		if !strings.HasPrefix(doc.Node.Span.Text(), "{") {
			e.now = yamledit.Value(entry)
		}
		if _, below, _ := strings.Cut(doc.File.Text[doc.Node.Get("name").Span.End:], "\n"); strings.HasPrefix(below, "\n") {
			e.apart = e.now
		}
		e.node = doc.Node
		e.byHand = "`matrix: {" + entry + "}` below `name`"
		e.now = yamledit.WithEntry(doc.Node, doc.Node.Index("name")+1, yamledit.Entry("matrix", e.now))
	case known != nil:
		e.node = known
		e.byHand = "`" + strings.Join(words, ", ") + "` into the list of `" + axis + "`"
		e.now = axes.WithValues(known, values...)
	case len(e.node.Entries) > 0:
		if last := e.node.Entries[len(e.node.Entries)-1]; strings.HasPrefix(last.Value.Span.Text(), "-") {
			list = yamledit.List(list.Items...)
		}
		e.now = yamledit.With(e.node, yamledit.Keys(axis), list)
	}
	return e
}

// Member returns the edit that adds a directory to a list of members in tailor.yaml.
func Member(doc render.Document, dir string) *Edit {
	now := yamledit.Inline(yamledit.WithItems(doc.Node, len(doc.Node.Items), yamledit.String(dir)))
	return &Edit{doc: doc, node: doc.Node, now: now, byHand: "`" + scalar(dir) + "` into `images.members`"}
}

// Path returns the path of the file, from the root of the workspace.
func (e *Edit) Path() string { return e.doc.File.Path }

// After returns the text of the file after the edit. If the edit would change something else, for example because of an
// alias, that is an error.
func (e *Edit) After() (string, []diag.Diagnostic) {
	file := e.doc.File
	after, err := e.apply([]byte(file.Text))
	if err == nil {
		return string(after), nil
	}
	line, _ := e.node.Span.Position()
	text := strings.TrimLeft(file.Line(line), " ")
	end := file.Offset(line, 1) + len(file.Line(line))
	d := diag.New(CodeUneditable, file.Span(end-len(text), end),
		"`tailor add` cannot edit this without changing something else", "manually write "+e.byHand)
	d.Notes = []string{"an alias refers to it, or it uses YAML syntax that tailor cannot edit"}
	return "", []diag.Diagnostic{d}
}

// apply returns the bytes of the file after the edit.
func (e *Edit) apply(raw []byte) ([]byte, error) {
	doc, _ := yamledit.Open(e.Path(), raw)
	switch {
	case doc.File.Text != e.doc.File.Text:
		return nil, changeset.ErrChanged
	case yamledit.Repeats(e.doc.Root, e.node):
		return nil, yamledit.ErrUnsupportedForm
	}
	doc.File, doc.Root = e.doc.File, e.doc.Root // the edit has their spans
	comments := yamledit.Comments{}
	if e.apart != nil {
		comments[e.apart.Span] = yamledit.Comment{Above: []string{""}}
	}
	return doc.Rewrite(yamledit.Replace(doc.Root, e.node, e.now), comments)
}

// stage adds the edit to some changes.
func (e *Edit) stage(to Changes) error {
	raw, err := to.Read(e.Path())
	if raw == nil {
		return cmp.Or[error](err, to.Fault(e.Path(), fs.ErrNotExist))
	}
	if raw, err = e.apply(raw); err != nil {
		return to.Fault(e.Path(), err)
	}
	return to.Write(e.Path(), raw)
}
