package yamledit

import (
	"cmp"
	"strings"

	"tailor/internal/yamltree"
)

// Annotated is a value with the comments and blank lines around it.
type Annotated struct {
	yamltree.Entry // an item has no key
	Comment

	Members []*Annotated
	// Flow is true for a map or a list in brackets, and Gap for a value after a blank line.
	Flow, Gap bool

	offsets []int // the offset of each comment in the text
}

// Annotate attaches the comments in text to the values of tree, which was parsed from it. text may be empty. Comments
// before the first key belong to the root. Comments inside an anchored value are not repeated for its aliases.
func Annotate(text string, tree *yamltree.Node) *Annotated {
	top := &Annotated{}
	r := &commentReader{text: text, last: top}
	r.advance(tree.Span.Start, top)
	root := r.value(member{Value: tree})
	r.advance(len(text), nil)
	root.Above = append(top.Lines(), root.Above...)
	root.offsets = append(top.offsets, root.offsets...)
	return root
}

// commentReader scans a text from one value to the next, and collects the comments between them.
type commentReader struct {
	text string
	end  int        // the offset up to which the text is read
	last *Annotated // the value that was read last
}

// value returns m and its nested members with their comments.
func (r *commentReader) value(m member) *Annotated {
	n := m.Value
	v := &Annotated{Entry: m, Flow: inBrackets(m.Value)}
	if m.Key != nil && r.advance(m.Key.Span.Start, v) {
		r.end = m.Key.Span.End
	}
	// The comments between a key and its block belong to the first member. The span of an alias points to its anchor,
	// which is already read.
	isUnread := (m.Key == nil || v.hasExplicitEnd()) && r.advance(n.Span.Start, v)
	for _, inner := range members(n) {
		v.Members = append(v.Members, r.value(inner))
	}
	if !isUnread || !v.hasExplicitEnd() {
		return v
	}
	if isBlockScalar(n) {
		header, _, _ := strings.Cut(n.Span.Text(), "\n")
		v.recordComment(&v.Behind, header, n.Span.Start)
	} else if v.Flow {
		r.advance(n.Span.End, nil)
	}
	r.end = n.Span.End
	r.last = v
	return v
}

// hasExplicitEnd reports whether the text shows where the value ends: it is a scalar, or has brackets.
func (v *Annotated) hasExplicitEnd() bool {
	return v.Flow || v.Value != nil && v.Value.Kind == yamltree.Scalar
}

// advance reads the comments between r.end and the offset start, and divides them between r.last and next, the value at
// start. next is nil at the end of the text or of a value in brackets. advance returns false if start is already read
// or is outside the text.
func (r *commentReader) advance(start int, next *Annotated) bool {
	if start < r.end || start > len(r.text) {
		return false
	}
	lines := strings.Split(r.text[r.end:start], "\n")
	r.last.recordComment(&r.last.Behind, lines[0], r.end)
	at := r.end + len(lines[0]) + 1
	lines = lines[1:]
	trailing := len(lines)
	if next != nil && next != r.last {
		trailing = r.countTrailing(lines)
	}
	for i, line := range lines {
		if i < trailing {
			r.last.recordComment(&r.last.Below, line, at)
		} else {
			next.recordComment(&next.Above, line, at)
			next.Gap = next.Gap || i < len(lines)-1 && strings.TrimSpace(line) == ""
		}
		at += len(line) + 1
	}
	r.end = start
	r.last = cmp.Or(next, r.last)
	return true
}

// recordComment appends the comment in line, if there is one, to comments, and records its offset in v. line must not
// contain a scalar, and starts at the offset at.
func (v *Annotated) recordComment(comments *[]string, line string, at int) {
	if i := strings.IndexByte(line, '#'); i >= 0 {
		*comments = append(*comments, strings.TrimSpace(line[i:]))
		v.offsets = append(v.offsets, at+i)
	}
}

// countTrailing returns how many of the lines between r.last and the next value belong to r.last: comments that are
// indented deeper than the next value, and comments that directly follow r.last and end with a blank line. The last
// element of lines is the text before the next value on its own line.
func (r *commentReader) countTrailing(lines []string) int {
	count := 0
	attached := true
	if !r.last.hasExplicitEnd() { // the second is inside the first
		return 0
	}
	for i := range len(lines) - 1 {
		if strings.TrimSpace(lines[i]) == "" && attached {
			count = i
			attached = false
		} else if strings.IndexByte(lines[i], '#') > len(lines[len(lines)-1]) {
			count = i + 1
		}
	}
	return count
}
