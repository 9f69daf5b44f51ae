// Package spell knows how a source writes a value, an override or the name of an item, and what goes with a value that
// is taken out. It makes trees, and knows no workspace.
package spell

import (
	"slices"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Without returns a layer without the value at a path, and without all that then says nothing.
func Without(root *yamltree.Node, at yamltree.Path) *yamltree.Node { return Pruned(root, at)[0] }

// Pruned returns trees without the value at a path. The first one has lost all that then says nothing; the last one
// keeps the empty map or list, which a config may need.
func Pruned(root *yamltree.Node, at yamltree.Path) []*yamltree.Node {
	var out []*yamltree.Node
	for hollow := true; hollow && len(at) > 0; at = at[:len(at)-1] {
		around := root.At(at[:len(at)-1])
		rest := yamledit.With(around, at[len(at)-1:], nil)
		out = append(out, yamledit.Replace(root, around, rest))
		if plain := rest.Get(directives.KeyAppend); plain != nil && len(rest.Entries) == 1 {
			out = append(out, yamledit.Replace(root, around, plain))
		}
		inDirective := slices.ContainsFunc(at, func(s yamltree.Step) bool {
			return s.Key == directives.KeyMerge || s.Key == directives.KeyInsert
		})
		onlyNamed := len(at) > 1 && at[len(at)-2].Index >= 0 && rest.Size() == 2 // an item that was merged by its key
		hollow = rest.Size() == 1 || onlyNamed || inDirective && at[len(at)-1].Key == "items"
	}
	slices.Reverse(out)
	return out
}

// Directive makes a directive. It stands on the line of its key if its value is short.
func Directive(name string, value *yamltree.Node) *yamltree.Node {
	if value.Size() == 1 {
		return yamledit.Inline(yamledit.Map(name, value))
	}
	return yamledit.Map(name, value)
}

// WithoutPolicies returns the ways to write a value whose lists break a policy, as a set with an item twice does.
// `$append` overrides a policy: the first way has it around the value, and the last one around each list.
func WithoutPolicies(value *yamltree.Node) []*yamltree.Node {
	appended := func(n *yamltree.Node) *yamltree.Node {
		if len(n.Items) == 0 {
			return n
		}
		return Directive(directives.KeyAppend, n)
	}
	ways := []*yamltree.Node{appended(value), yamledit.Transform(value, appended)}
	return slices.DeleteFunc(ways, func(n *yamltree.Node) bool { return n == value })
}

// IDOf returns a map with the entry that names an item, or nil if no entry tells it from all others.
func IDOf(list []*yamltree.Node, i int) *yamltree.Node {
	key, id := items.ID(list[i])
	isTwin := func(n *yamltree.Node) bool { return n != list[i] && yamltree.Equal(n.Get(key), id) }
	if key == "" || list[i].Get(key) != id || slices.ContainsFunc(list, isTwin) {
		return nil
	}
	return yamledit.Map(key, id)
}

// Anchor returns how `$remove` and `$insert` name an item.
func Anchor(list []*yamltree.Node, i int) *yamltree.Node {
	if id := IDOf(list, i); id != nil {
		return yamledit.Map(directives.KeyMatch, yamledit.Inline(id))
	}
	return yamledit.InPlaceOf(yamledit.List(), list[i]) // with an identity of its own
}

// Literal escapes what tailor would take for a name or for `$unset`.
func Literal(tree *yamltree.Node) *yamltree.Node {
	return yamledit.Transform(tree, func(n *yamltree.Node) *yamltree.Node {
		switch {
		case n.Kind != yamltree.Scalar:
		case directives.IsUnset(n):
			return yamltree.NewString(n.Value, yamltree.DoubleQuoted, n.Span)
		case n.Has(yamltree.HasTemplate):
			return yamltree.NewString(template.Escape(n.Value), n.Style, n.Span)
		}
		return n
	})
}

// KeepingNames returns a wanted value as a source must write it, with the templates of what stays. raw is the current
// value before its names are filled in. writeNew gives the form of the values that are new or changed.
func KeepingNames(raw, current, want *yamltree.Node, writeNew func(*yamltree.Node) *yamltree.Node) *yamltree.Node {
	switch {
	case !raw.Has(yamltree.HasTemplate) || current.Kind != want.Kind:
		return writeNew(want)
	case yamltree.Equal(current, want):
		return raw
	}
	out := writeNew(want)
	for _, name := range want.Keys() {
		value := KeepingNames(raw.Get(name), current.Get(name), want.Get(name), writeNew)
		out = yamledit.With(out, yamledit.Keys(name), value)
	}
	for _, m := range PairItems(current.Items, want.Items) {
		if m.Old >= 0 && m.New >= 0 && raw.Items[m.Old].Has(yamltree.HasTemplate) {
			item := KeepingNames(raw.Items[m.Old], current.Items[m.Old], want.Items[m.New], writeNew)
			out = yamledit.With(out, yamltree.Path{}.Item(m.New), item)
		}
	}
	return out
}
