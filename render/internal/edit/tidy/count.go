package tidy

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/items"
)

// overrideKeys are the directives that remove or change an inherited value.
var overrideKeys = []string{
	directives.KeySet, directives.KeyReplace, directives.KeyUnset, directives.KeyRemove, directives.KeyMerge,
}

// directivesToPreserve lists the directives in value that tidying must not remove, such as `$include` and `$force`.
// Unlike an override or a list edit, they express a choice of their author: a file, a priority or an order. Each entry
// has the name and the operand, so that the lists from before and after a step can be compared.
func directivesToPreserve(value *node) (all []string) {
	plain := []string{directives.KeyPrepend, directives.KeyInsert, directives.KeyAppend, directives.KeyMatch}
	walk(value, func(n *node) {
		for _, e := range n.Entries {
			if name := e.Key.Name; strings.HasPrefix(name, "$") && !slices.Contains(plain, name) &&
				!slices.Contains(overrideKeys, name) {
				all = append(all, name+items.DataKey(e.Value))
			}
		}
	})
	return all
}

// countOverrides counts the overrides in a value, and each item of a `$remove`.
func countOverrides(value *node) (count int) {
	walk(value, func(n *node) {
		if directives.Displaces(n) || n.Get(directives.KeyMerge) != nil {
			count++
		}
		count += len(n.Get(directives.KeyRemove).List())
	})
	return count
}

// countDirectives counts the maps of directives in a value.
func countDirectives(value *node) (count int) {
	walk(value, func(n *node) {
		if directives.IsDirective(n) {
			count++
		}
	})
	return count
}
