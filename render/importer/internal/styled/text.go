package styled

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Read returns the value of a parsed file, and the comments before its first key. Aliases are written out. file is nil
// for a tree without a text.
func Read(file *source.File, tree *yamltree.Node) (root *Value, head string) {
	root = valueOf(yamledit.Annotate(cmp.Or(file, &source.File{}).Text, tree))
	head = strings.Join(root.Comments[:], "")
	root.Comments = Comments{}
	return root, head
}

func valueOf(a *yamledit.Annotated) *Value {
	v := &Value{Kind: a.Value.Kind, Key: a.Key, Flow: a.Flow, Gap: a.Gap}
	if v.Kind == yamltree.Scalar {
		v.Scalar = a.Value
	}
	for position, lines := range [][]string{Above: a.Above, Behind: a.Behind, Below: a.Below} {
		v.Comments[position] = strings.Join(append(lines, ""), "\n")
	}
	for _, inner := range a.Members {
		v.Add(valueOf(inner))
	}
	return v
}

// String returns the text of a file with the entries of a map.
func (v *Value) String() string {
	comments := yamledit.Comments{}
	return yamledit.Print(v.node(comments), comments)
}

// node returns a tree in which each value has a span of its own, and adds the comments for these spans.
func (v *Value) node(comments yamledit.Comments) *yamltree.Node {
	if v.Scalar != nil {
		n := *v.Scalar
		text := v.Scalar.Span.Text()
		n.Span = (&source.File{Text: text}).Span(0, len(text))
		return &n
	}
	if v.Flow && !slices.ContainsFunc(v.Children, (*Value).needsLines) {
		return yamledit.Value(yamledit.Flow(v.Tree())) // with the quotes that brackets need
	}
	entries := make([]yamltree.Entry, len(v.Children))
	items := make([]*yamltree.Node, len(v.Children))
	for i, c := range v.Children {
		items[i] = c.node(comments)
		entries[i] = yamltree.Entry{Key: c.Key, Value: items[i]}
		own := yamledit.Comment{Above: c.lines(Above), Behind: c.lines(Behind), Below: c.lines(Below)}
		if i > 0 && c.Gap && !v.Children[i-1].takesBlankLine() {
			own.Above = slices.Insert(own.Above, 0, "")
		}
		comments[items[i].Span] = own
	}
	n := yamledit.List(items...)
	if v.Kind == yamltree.Map {
		n = yamltree.NewMap(entries, n.Span)
	}
	return n
}

func (v *Value) lines(position int) []string {
	return strings.FieldsFunc(v.Comments[position], func(r rune) bool { return r == '\n' })
}

// needsLines reports whether a value cannot stand in brackets: it has comments, or is a block scalar.
func (v *Value) needsLines() bool {
	return v.Comments != Comments{} || slices.ContainsFunc(v.Children, (*Value).needsLines) ||
		v.Scalar != nil && v.Scalar.Style >= yamltree.Literal
}

// takesBlankLine reports whether a value ends with a block scalar that keeps the blank lines after it.
func (v *Value) takesBlankLine() bool {
	if len(v.Children) > 0 {
		return v.Children[len(v.Children)-1].takesBlankLine()
	}
	return v.Scalar != nil && v.Scalar.Style >= yamltree.Literal &&
		(strings.HasSuffix("\n"+v.Scalar.Value, "\n\n") || strings.HasPrefix(v.Scalar.Span.Text(), ">+"))
}

// TreeWith returns a tree for package yamledit, with given nodes in place of some values. It has no comments.
func (v *Value) TreeWith(given map[*Value]*yamltree.Node) *yamltree.Node {
	if given[v] != nil {
		return given[v]
	} else if v.Scalar != nil {
		return v.node(nil)
	}
	entries := make([]yamltree.Entry, len(v.Children))
	items := make([]*yamltree.Node, len(v.Children))
	for i, c := range v.Children {
		items[i] = c.TreeWith(given)
		entries[i] = yamltree.Entry{Key: c.Key, Value: items[i]}
	}
	n := yamledit.List(items...)
	if v.Kind == yamltree.Map {
		n = yamltree.NewMap(entries, n.Span)
	}
	if v.Flow && v.Get("items") == nil { // the given items may have comments
		return yamledit.Inline(n)
	}
	return n
}
