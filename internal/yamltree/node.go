// Package yamltree reads YAML into trees of [Node], and writes them.
//
// A Node never changes after it was made, so trees share what they have in common. It records its source span, and a
// scalar keeps its literal text: `0755` is written as `0755`.
//
//	root, faults := yamltree.Parse(source.New("image.yaml", raw))
//	text := yamltree.Append(nil, root)
package yamltree

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// Kind is the shape of a Node.
type Kind uint8

// The kinds.
const (
	Scalar Kind = iota
	Map
	List
)

// String returns the word that messages use: "scalar", "map" or "list".
func (k Kind) String() string {
	return [...]string{"scalar", "map", "list"}[k]
}

// Type is the type of a scalar, as yaml.v3 reads it.
type Type uint8

// The types.
const (
	String Type = iota
	Null
	Bool
	Int
	Float
	Time
)

// String returns the word that messages use.
func (t Type) String() string {
	return [...]string{"string", "null", "boolean", "integer", "float", "date"}[t]
}

// Style is how a scalar was written.
type Style uint8

// The styles.
const (
	Plain        Style = iota
	SingleQuoted       // '...'
	DoubleQuoted       // "..."
	Literal            // a block that starts with |
	Folded             // a block that starts with >
	Whole              // the text of a whole file, see Text; written as a literal block
)

// Key is the key of a map entry. Two keys are equal if their names are.
type Key struct {
	Name  string
	Type  Type
	Style Style
	// Shadows is true if the key is written explicitly and overrides the same key from a merge key (`<<`).
	Shadows bool
	Span    source.Span
}

// Entry is a key of a map and its value.
type Entry struct {
	Key   *Key
	Value *Node
}

// Node is a scalar, a map or a list; a nil *Node means no value. Make nodes with [Parse], [NewScalar], [NewString],
// [NewMap] and [NewList].
type Node struct {
	Kind  Kind
	Type  Type  // of a scalar
	Style Style // of a scalar
	marks Marks
	depth uint16    // levels of nesting below this node; 0 for a leaf
	index *keyIndex // of a large map
	size  int       // the number of values in the tree, this node included
	bytes int       // the total length of the keys and scalars in the tree
	// Span is the source text of the node. A block map starts at its first key. The span of an implicit null, as in
	// `key:`, is empty.
	Span source.Span
	// Value is the text of a scalar: as it is written if it is plain, else without quotes, escapes and indentation.
	Value   string
	Entries []Entry // of a map, with distinct keys
	Items   []*Node // of a list
	Via     *Via    // the `$include` that the node came from, or nil
}

// Via is a chain of includes. Site is the span of one `$include`, and Outer is the include that the file of Site came
// from, or nil.
type Via struct {
	Site  source.Span
	Outer *Via
	// Params are the params that were substituted at this include, or nil.
	Params *Node
}

// Sites returns the places of the includes, the innermost first.
func (v *Via) Sites() []source.Span {
	var sites []source.Span
	for ; v != nil; v = v.Outer {
		sites = append(sites, v.Site)
	}
	return sites
}

// Root returns the file that contains the outermost `$include` of n, or the file of n itself if n was not included. It
// returns nil for a node without a span.
func (n *Node) Root() *source.File {
	file := n.Span.File
	for v := n.Via; v != nil; v = v.Outer {
		file = v.Site.File
	}
	return file
}

// Marks is a set of flags that summarize a whole tree, so that a traversal can skip subtrees that lack what it looks
// for.
type Marks uint16

// The marks.
const (
	HasDirective  Marks = 1 << iota // a key that starts with `$`, or the plain text `$unset`
	HasTemplate                     // a string with `${` in it
	HasUnresolved                   // a value that is not known yet, see NewUnresolved
	isPlainText                     // a plain scalar that can be written without quotes
)

// NewScalar makes a scalar. A value with the style Plain is written verbatim, so it must be valid YAML. Use [NewString]
// for arbitrary text.
func NewScalar(value string, typ Type, style Style, span source.Span) *Node {
	return summarize(&Node{Kind: Scalar, Type: typ, Style: style, Value: value, Span: span})
}

// NewUnresolved makes a node that stands for a value of any kind which is not known yet, such as a file whose path
// depends on the cell.
func NewUnresolved(span source.Span) *Node {
	n := NewScalar("...", String, DoubleQuoted, span)
	n.marks |= HasUnresolved
	return n
}

// IsUnresolved reports whether n was made by [NewUnresolved].
func (n *Node) IsUnresolved() bool { return n.Has(HasUnresolved) && n.Kind == Scalar }

// NewMap makes a map of entries with distinct keys.
func NewMap(entries []Entry, span source.Span) *Node {
	return summarize(&Node{Kind: Map, Entries: entries, Span: span})
}

// NewList makes a list.
func NewList(items []*Node, span source.Span) *Node {
	return summarize(&Node{Kind: List, Items: items, Span: span})
}

// summarize computes the size, depth, byte count and marks of n from its children, attaches an index to a large map,
// and returns n.
func summarize(n *Node) *Node {
	n.size = 1
	n.depth = 0
	n.marks = 0
	n.bytes = len(n.Value)
	if len(n.Entries) > smallMapKeys {
		n.index = &keyIndex{entries: n.Entries}
	}
	for _, e := range n.Entries {
		n.accumulate(e.Value)
		n.bytes += len(e.Key.Name)
		if strings.HasPrefix(e.Key.Name, "$") {
			n.marks |= HasDirective
		}
	}
	for _, item := range n.Items {
		n.accumulate(item)
	}
	if n.Kind == Scalar && n.Type == String && strings.Contains(n.Value, "${") {
		n.marks |= HasTemplate
	}
	if n.Kind == Scalar && n.Style == Plain && plainSafeInBlock(n.Value) {
		n.marks |= isPlainText
	}
	if n.Kind == Scalar && n.Style == Plain && n.Value == "$unset" {
		n.marks |= HasDirective
	}
	return n
}

// accumulate adds the size, byte count, depth and marks of child to those of n.
func (n *Node) accumulate(child *Node) {
	n.size += child.size
	n.bytes += child.bytes
	n.depth = max(n.depth, child.depth+1)
	n.marks |= child.marks
}

// ExtendList returns a copy of the list n with the given items, which must start with n.Items. It visits only the
// additional items.
func ExtendList(n *Node, items []*Node) *Node {
	extended := *n
	extended.Items = items
	for _, item := range items[len(n.Items):] {
		extended.accumulate(item)
	}
	return &extended
}

// Has reports whether the tree has all of the marks.
func (n *Node) Has(m Marks) bool { return n != nil && n.marks&m == m }

// Size returns the number of values in the tree, n included. A shared subtree is counted each time it occurs.
func (n *Node) Size() int {
	if n == nil {
		return 0
	}
	return n.size
}

// Bytes returns the total length of the keys and scalars in the tree. A shared subtree is counted each time it occurs.
func (n *Node) Bytes() int {
	if n == nil {
		return 0
	}
	return n.bytes
}

// Get returns the value of a key, or nil.
func (n *Node) Get(name string) *Node {
	if n == nil {
		return nil
	}
	if i := n.Index(name); i >= 0 {
		return n.Entries[i].Value
	}
	return nil
}

// List returns n.Items, or nil if n is nil.
func (n *Node) List() []*Node {
	if n == nil {
		return nil
	}
	return n.Items
}

// Keys returns the names of the keys of a map, in order.
func (n *Node) Keys() []string {
	if n == nil {
		return nil
	}
	names := make([]string, len(n.Entries))
	for i, e := range n.Entries {
		names[i] = e.Key.Name
	}
	return names
}

// IsNull reports whether n is nil or null.
func (n *Node) IsNull() bool {
	return n == nil || n.Kind == Scalar && n.Type == Null
}

// Walk calls visit for all values of the tree, n first.
func (n *Node) Walk(visit func(*Node)) {
	if n == nil {
		return
	}
	visit(n)
	for _, e := range n.Entries {
		e.Value.Walk(visit)
	}
	for _, item := range n.Items {
		item.Walk(visit)
	}
}

// NonNull returns the value of key in the map n, or nil if it is missing or null.
func NonNull(n *Node, key string) *Node {
	if n = n.Get(key); n.IsNull() {
		return nil
	}
	return n
}

// Label returns a diagnostic label with the span of n and its chain of includes.
func (n *Node) Label(text string) diag.Label {
	return diag.Label{Span: n.Span, Text: text, Via: n.Via.Sites()}
}

// Shown returns the span to underline when a diagnostic refers to n. For a scalar that is all of n. For a map or a list
// it is key if key directly precedes n, and otherwise the first key or the first line of n. key may be nil.
func (n *Node) Shown(key *Key) source.Span {
	at := n.Span
	if n.Kind == Scalar || at.File == nil {
		return at
	}
	if key != nil && key.Span.File == at.File && key.Span.End <= at.Start &&
		strings.TrimSpace(at.File.Text[key.Span.End:at.Start]) == ":" {
		return key.Span
	}
	if len(n.Entries) > 0 && n.Entries[0].Key.Span.Start == at.Start {
		return n.Entries[0].Key.Span
	}
	at.End = at.Start + len(firstLine(at.Text()))
	return at
}
