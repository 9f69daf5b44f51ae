package yamledit

import (
	"bytes"
	"iter"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// Comment holds the comment lines of a map entry or a list item, each with its `#`. An empty string stands for a blank
// line.
type Comment struct {
	// Above and Below are on lines of their own. Behind is at the end of the first line of the entry or item.
	Above, Behind, Below []string
}

// Comments maps the span of a value to its comments.
type Comments map[source.Span]Comment

// Lines returns all lines of the comment.
func (c Comment) Lines() []string { return slices.Concat(c.Above, c.Behind, c.Below) }

// Without returns c without the lines for which drop returns true.
func (c Comment) Without(drop func(line string) bool) Comment {
	rest := func(lines []string) []string { return slices.DeleteFunc(slices.Clone(lines), drop) }
	return Comment{rest(c.Above), rest(c.Behind), rest(c.Below)}
}

// Plus returns c with the lines of d that c does not have yet.
func (c Comment) Plus(d Comment) Comment {
	d = d.Without(c.Has)
	return Comment{slices.Concat(c.Above, d.Above), slices.Concat(c.Behind, d.Behind), slices.Concat(c.Below, d.Below)}
}

// Has reports whether line is one of the lines of c.
func (c Comment) Has(line string) bool { return slices.Contains(c.Lines(), line) }

// Comments returns the comments of the document.
func (d *Document) Comments() Comments {
	found := Comments{}
	d.eachCommented(func(v *Annotated) { found[v.Value.Span] = v.Without(d.dropped[v.Value.Span].Has) })
	return found
}

// eachCommented calls visit for each value of d that has comments. The comments at the top of the file are attached to
// the first member of the root.
func (d *Document) eachCommented(visit func(*Annotated)) {
	if d.Root == nil || !strings.Contains(d.File.Text, "#") {
		return
	}
	root := Annotate(d.File.Text, yamltree.ParseAsWritten(d.File))
	if len(root.Members) > 0 { // only members have lines of their own
		first := root.Members[0]
		first.Above = append(root.Lines(), first.Above...)
		first.offsets = append(root.offsets, first.offsets...)
		root.offsets = nil
	}
	var walk func(*Annotated)
	walk = func(v *Annotated) {
		if len(v.offsets) > 0 {
			visit(v)
		}
		for _, inner := range v.Members {
			walk(inner)
		}
	}
	walk(root)
}

// Without returns a copy of d from which [Document.Rewrite] and [Document.Emptied] delete the comment lines in dropped.
func (d *Document) Without(dropped Comments) *Document {
	return &Document{d.File, d.Root, d.raw, dropped}
}

// commentDeletions returns the splices that delete the comments in d.dropped. They may overlap other splices.
func (d *Document) commentDeletions() (out []splice) {
	if len(d.dropped) == 0 {
		return nil
	}
	t := d.terminatedText()
	d.eachCommented(func(v *Annotated) {
		for _, start := range v.offsets {
			switch end := t.nextLine(start); {
			case !d.dropped[v.Value.Span].Has(strings.TrimSpace(string(t[start:end]))):
			case t.startsLine(start):
				out = append(out, splice{start: t.lineStart(start), end: end})
			default:
				out = append(out, splice{start: len(strings.TrimRight(string(t[:start]), " \t")), end: end - 1})
			}
		}
	})
	return out
}

// IsModeline reports whether a comment names a schema for editors.
func IsModeline(comment string) bool { return strings.Contains(comment, "yaml-language-server:") }

// Notes returns the comment lines of d in source order, except for modelines (see [IsModeline]).
func (d *Document) Notes() []string {
	isComment := map[string]bool{}
	for _, c := range d.Comments() {
		for _, line := range c.Lines() {
			isComment[line] = true
		}
	}
	var notes []string
	for line := range strings.Lines(d.File.Text) {
		for text := range PossibleComments(line) {
			if isComment[text] || d.Root == nil {
				notes = append(notes, text)
				break
			}
		}
	}
	return slices.DeleteFunc(notes, IsModeline)
}

// PossibleComments yields the rest of the line at each `#` of a text, without parsing it.
func PossibleComments(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for line := range strings.Lines(text) {
			for i := range len(line) {
				if line[i] == '#' && !yield(strings.TrimSpace(line[i:])) {
					return
				}
			}
		}
	}
}

// Emptied returns the bytes of the file without the lines that hold data. Blank lines and comments on lines of their
// own are kept. It returns nil if none of the [Document.Notes] would be left.
func (d *Document) Emptied() []byte {
	var out []byte
	notes := d.Notes()
	hasNotes := false
	for line := range bytes.Lines(d.raw) {
		text := strings.Trim(string(line), " \t\r\n\ufeff")
		isNote := slices.Contains(notes, text)
		hasNotes = hasNotes || isNote
		if isNote || text == "" || text[0] == '#' && IsModeline(text) {
			out = append(out, line...)
		}
	}
	if !hasNotes {
		return nil
	}
	return out
}

// insertComment inserts the lines of c around the existing member s. If the first line of s cannot take a trailing
// comment, c.Behind is written above it.
func (e *editor) insertComment(s slot, c Comment) {
	if len(c.Lines()) == 0 {
		return
	}
	start := e.lineStart(s.head)
	oneLine := !strings.Contains(s.Value.Span.Text(), "\n") || isBlockScalar(s.Value)
	if isBlock(s.Value) {
		oneLine = s.Key != nil // the line of a dash belongs to the first member
	}
	if !oneLine {
		c.Above = slices.Concat(c.Above, c.Behind)
		c.Behind = nil
	}
	e.commentsAbove = append(e.commentsAbove, splice{start, start, commentLines(c.Above, e.skipSpaces(start)-start)})
	e.insert(e.nextLine(s.head)-1, trailingComment(c.Behind))
	e.insert(e.slotBottom(s), commentLines(c.Below, e.column(s.head)))
}

// commentLines returns lines as text, each indented to column.
func commentLines(lines []string, column int) string {
	var b strings.Builder
	for _, line := range lines {
		b.WriteString(strings.TrimRight(spaces(column)+line, " ") + "\n")
	}
	return b.String()
}

// trailingComment joins comments for the end of a line, with a leading space. It returns "" if there are none.
func trailingComment(comments []string) string {
	return strings.TrimRight(" "+strings.Join(comments, " "), " ")
}
