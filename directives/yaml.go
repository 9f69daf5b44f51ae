package directives

import (
	"slices"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// The types of YAML trees, for other modules.
type (
	// Node is a scalar, a map or a list, with its source location. It is immutable.
	Node = yamltree.Node
	// NodeKind says whether a node is a scalar, a map or a list.
	NodeKind = yamltree.Kind
	// NodeMarks are flags that say what a tree contains, such as directives.
	NodeMarks = yamltree.Marks
	// ScalarType is the type of a scalar, such as string or integer.
	ScalarType = yamltree.Type
	// ScalarStyle is how a scalar was written, such as in quotes.
	ScalarStyle = yamltree.Style
	// Entry is a key of a map with its value.
	Entry = yamltree.Entry
	// Key is the key of an entry.
	Key = yamltree.Key
	// Via is the chain of includes through which a node was loaded.
	Via = yamltree.Via
	// Line is a line of a printed tree.
	Line = yamltree.Line
	// Path leads to values in a tree, see [ParsePath].
	Path = yamltree.Path
	// Step is a key, a position or a wildcard in a path.
	Step = yamltree.Step
	// Wild is the wildcard of a step.
	Wild = yamltree.Wild
	// Cursor matches a path step by step.
	Cursor = yamltree.Cursor
)

// The kinds of nodes.
const (
	ScalarNode = yamltree.Scalar
	MapNode    = yamltree.Map
	ListNode   = yamltree.List
)

// ParseYAML parses text. name is the file name to use in source locations and diagnostics. The tree of an empty text is
// nil.
func ParseYAML(name string, text []byte) (*Node, []diag.Diagnostic) {
	return yamltree.Parse(source.New(name, text))
}

// AppendYAML appends a tree to dst, as tailor writes configs.
func AppendYAML(dst []byte, n *Node) []byte { return yamltree.Append(dst, n) }

// ParsePath reads a path such as `os.hostname`, which may have wildcards as in `storage.disks[*]`.
func ParsePath(text string) (Path, error) { return yamltree.ParsePattern(text) }

// NewLayer reads a text that includes no files, and checks its directives. The error is the first one that it finds, a
// *render.Diagnostic. For a text with includes, call [ParseYAML], [Includer.Include] and [Check].
func NewLayer(name string, text []byte) (*Layer, error) {
	root, faults := ParseYAML(name, text)
	refuse := Includer{Load: func(directive string, path *Node) (string, *Node, []diag.Diagnostic) {
		return path.Value, nil, []diag.Diagnostic{diag.New(CodeDirectiveValue, path.Span,
			"`"+directive+"` cannot read a file here", "write the content of the file in its place")}
	}}
	doc, more := refuse.Include(root, PathNames{})
	for _, d := range slices.Concat(faults, more, Check(doc.Root, false)) {
		if d.Severity == diag.Error {
			return nil, &d
		}
	}
	return &Layer{Root: doc.Root, Reason: name}, nil
}
