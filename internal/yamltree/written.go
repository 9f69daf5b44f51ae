package yamltree

import (
	"go.yaml.in/yaml/v3"

	"tailor/internal/source"
)

// ParseAsWritten parses f without expanding aliases and merge keys: an alias is a scalar such as `*name`, and `<<` is
// an ordinary key. [Parse] must have returned a node for f.
func ParseAsWritten(f *source.File) *Node {
	doc, _ := decode(f.Text) // cannot fail, because Parse succeeded
	keepAliases(&doc)
	r := reader{file: f, text: f.Text, line: 1, column: 1, anchors: map[*yaml.Node]*Node{}}
	return r.node(doc.Content[0], 0)
}

// keepAliases turns the aliases and merge keys in n into strings, in place, so that reader does not expand them.
func keepAliases(n *yaml.Node) {
	switch {
	case n.Kind == yaml.AliasNode:
		n.Kind = yaml.ScalarNode
		n.Value = "*" + n.Value
		n.Tag = "!!str"
	case n.Tag == "!!merge":
		n.Tag = "!!str"
		n.Style = yaml.TaggedStyle
	}
	for _, child := range n.Content {
		keepAliases(child)
	}
}

// SkipBlanks returns the first offset, from the given one on, that is neither blank nor in a comment.
func SkipBlanks(text string, offset int) int { return skipBlanks(text, offset) }
