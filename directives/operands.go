package directives

import (
	"strings"

	"tailor/internal/yamltree"
)

// Role says what the merge does with an [Operand].
type Role uint8

// The roles.
const (
	// WholeValue is a value for the path of the directive.
	WholeValue Role = iota
	// NewItems is a list of items that the list at that path gets.
	NewItems
	// MergedItems is a list of items that are merged onto inherited ones.
	MergedItems
	// NamedItems is a list of items that only identify inherited ones, as in `$remove`.
	NamedItems
	// FilePath is the path of a file whose content replaces the directive.
	FilePath
)

// Operand is an argument of a directive, such as the list of an `$append` or the `items` of a `$merge`.
type Operand struct {
	Directive string
	Role      Role
	// At is the path of Node, relative to the map that contains the directive.
	At   yamltree.Path
	Node *yamltree.Node
}

// Operands returns the operands of the directives in a map, in their order. Code that looks into directives should use
// it, so that it copes with a new row of the [Table].
func Operands(n *yamltree.Node) (out []Operand) {
	for _, e := range n.Entries {
		if strings.HasPrefix(e.Key.Name, "$") {
			out = append(out, Operand{Directive: e.Key.Name, At: yamltree.Path{}.Key(e.Key.Name), Node: e.Value}.split()...)
		}
	}
	return out
}

// split returns the operands in o.Node, the whole value of a directive, with the roles that its [Directive.Value]
// implies.
func (o Operand) split() []Operand {
	switch lookupDirective(o.Directive).Value {
	case "body", "markerBody":
	case "listBody":
		o.Role = NewItems
	case "removeBody":
		o.Role = NamedItems
	case "mergeBody":
		return o.operandsAtKey(MergedItems, "items")
	case "insertBody":
		return o.operandsAtKey(NewItems, "items")
	case "path", "paths":
		return o.operandsAtKey(FilePath, "path")
	default:
		return nil
	}
	return []Operand{o}
}

// operandsAtKey returns the value of key in o.Node, or in each of its items, as operands with the given role. A scalar
// is shorthand for that value, as `$use: PATH` is for `$use: { path: PATH }`.
func (o Operand) operandsAtKey(role Role, key string) (out []Operand) {
	for i, item := range o.Node.Items {
		out = append(out, Operand{o.Directive, role, o.At.Item(i), item}.operandsAtKey(role, key)...)
	}
	if value := o.Node.Get(key); value != nil {
		out = append(out, Operand{o.Directive, role, o.At.Key(key), value})
	} else if o.Node.Kind == yamltree.Scalar {
		out = append(out, Operand{o.Directive, role, o.At, o.Node})
	}
	return out
}

// Displaces reports whether n is a `$set`, `$replace` or `$unset`, which override the contributions before them.
func Displaces(n *yamltree.Node) bool {
	return IsUnset(n) || n.Get(KeySet) != nil || n.Get(KeyReplace) != nil
}
