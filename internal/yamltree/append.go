package yamltree

import (
	"bytes"
	"cmp"
	"strings"
)

// indent is the number of spaces for each level.
const indent = 2

// emptyMap is written for a nil node.
var emptyMap = &Node{Kind: Map}

// Append writes n as one YAML document in block style and returns the extended dst. A string keeps its style if all
// YAML readers read it alike; otherwise it gets double quotes. A nil n is written as `{}`.
func Append(dst []byte, n *Node) []byte { return (*Series)(nil).appendTree(dst, n) }

// appendTree implements [Append]. If s is not nil, it reuses text from the previous tree.
func (s *Series) appendTree(dst []byte, n *Node) []byte {
	if n = cmp.Or(n, emptyMap); isBlock(n) {
		return s.appendBlock(dst, n, 0)
	}
	return append(appendLeaf(dst, n, indent), '\n')
}

// isBlock reports whether n is a map or a list that is not empty. Its entries or items have lines of their own.
func isBlock(n *Node) bool { return len(n.Entries)+len(n.Items) > 0 }

// appendBlock writes the entries or items of n, each on a new line with depth spaces before it.
func (s *Series) appendBlock(dst []byte, n *Node, depth int) []byte {
	for _, e := range n.Entries {
		dst = append(appendKey(appendSpaces(dst, depth), e.Key), ':')
		switch {
		case isBlock(e.Value):
			start := len(dst)
			if cached := s.lookup(e.Value, depth); cached != nil {
				dst = append(dst, cached...)
			} else {
				dst = s.appendBlock(append(dst, '\n'), e.Value, depth+indent)
			}
			s.record(e.Value, textRange{start, len(dst), depth})
		case isBlankNull(e.Value):
			dst = append(dst, '\n')
		default:
			dst = append(appendLeaf(append(dst, ' '), e.Value, depth+indent), '\n')
		}
	}
	for _, item := range n.Items {
		start := len(dst)
		if isBlock(item) {
			dst = s.appendBlock(dst, item, depth+indent)
		} else {
			dst = append(appendLeaf(appendSpaces(dst, depth+indent), item, depth+indent), '\n')
		}
		dst[start+depth] = '-' // in place of a space of the indentation
	}
	return dst
}

func appendSpaces(dst []byte, count int) []byte {
	for ; count > 8; count -= 8 {
		dst = append(dst, "        "...)
	}
	return append(dst, "        "...)[:len(dst)+count] // copying a constant is faster than copying a part of it
}

// isBlankNull reports whether n is a null without text, as in `key:`.
func isBlankNull(n *Node) bool { return n.Kind == Scalar && n.Type == Null && n.Value == "" }

// appendLeaf writes a scalar, an empty map or an empty list. The lines of a block scalar have depth spaces before them.
func appendLeaf(dst []byte, n *Node, depth int) []byte {
	switch {
	case n.Kind == Map:
		return append(dst, "{}"...)
	case n.Kind == List:
		return append(dst, "[]"...)
	case isBlankNull(n):
		return append(dst, "null"...)
	case n.Type != String || n.Has(isPlainText):
		return append(dst, n.Value...)
	}
	switch safeStyle(n.Value, n.Style) {
	case Literal, Whole:
		return appendLiteral(dst, n.Value, depth)
	case SingleQuoted:
		return appendSingleQuoted(dst, n.Value)
	default:
		return appendDoubleQuoted(dst, n.Value)
	}
}

// appendKey writes k without a colon. It keeps the style of k if that is safe, and uses double quotes otherwise.
func appendKey(dst []byte, k *Key) []byte {
	if k.Style == Plain && isSimpleKey(k.Name) {
		return append(dst, k.Name...)
	}
	marker := strings.HasPrefix(k.Name, "---") || strings.HasPrefix(k.Name, "...") // would start or end a document
	switch {
	case k.Style == Plain && k.Name != "" && !alwaysNeedsQuotes(k.Name) && !marker:
		return append(dst, k.Name...)
	case k.Style == SingleQuoted && singleQuoteSafe(k.Name):
		return appendSingleQuoted(dst, k.Name)
	}
	return appendDoubleQuoted(dst, k.Name)
}

// isSimpleKey reports whether s is not empty and has no byte below 'A'. Such a key needs no quotes if its source had
// none. This is a quick test that covers most keys.
func isSimpleKey(s string) bool {
	for i := range len(s) {
		if s[i] < 'A' {
			return false
		}
	}
	return s != ""
}

// appendLiteral writes s as a literal block scalar whose lines are indented by depth spaces. It adds the indentation
// and chomping indicators that s needs, and no final line break.
func appendLiteral(dst []byte, s string, depth int) []byte {
	dst = append(dst, '|')
	if startsBlank(s) {
		dst = append(dst, '0'+indent)
	}
	body, ended := strings.CutSuffix(s, "\n")
	switch {
	case !ended:
		dst = append(dst, '-')
	case strings.HasSuffix(body, "\n"):
		dst = append(dst, '+')
	}
	for line := range strings.SplitSeq(body, "\n") {
		dst = append(dst, '\n')
		if line != "" {
			dst = append(appendSpaces(dst, depth), line...)
		}
	}
	return dst
}

// Line describes a line of the text that [Append] writes.
type Line struct {
	// Node is the value on the line, or the map or list that starts below its key.
	Node *Node
	// Key is the last key on the line, or nil.
	Key *Key
	// Steps lead from the root of the tree to Node.
	Steps Path
	// Part is the index of the line within a block scalar. It is 0 for the first line of any value.
	Part int
}

// Lines describes each line of Append(nil, n).
func Lines(n *Node) []Line {
	return appendLines(make([]Line, 0, n.Size()), Line{Node: cmp.Or(n, emptyMap)})
}

// appendLines appends a Line for each line of the text of line.Node, whose key and path are those of line.
func appendLines(lines []Line, line Line) []Line {
	if !isBlock(line.Node) {
		var buf [64]byte
		for range 1 + bytes.Count(appendLeaf(buf[:0], line.Node, 0), []byte("\n")) {
			lines = append(lines, line)
			line.Part++
		}
		return lines
	}
	if line.Key != nil {
		lines = append(lines, line)
	}
	for _, e := range line.Node.Entries {
		lines = appendLines(lines, Line{e.Value, e.Key, line.Steps.Key(e.Key.Name), 0})
	}
	for i, item := range line.Node.Items {
		lines = appendLines(lines, Line{item, nil, line.Steps.Item(i), 0})
	}
	return lines
}
