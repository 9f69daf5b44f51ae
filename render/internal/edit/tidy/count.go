package tidy

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/items"
)

// overrides are the directives that take back or change what is inherited.
var overrides = []string{
	directives.KeySet, directives.KeyReplace, directives.KeyUnset, directives.KeyRemove, directives.KeyMerge,
}

// handwork returns a text for each directive in a value that is more than a way to write data: a file, a priority, an
// order. No step may lose one.
func handwork(value *node) (all []string) {
	plain := []string{directives.KeyPrepend, directives.KeyInsert, directives.KeyAppend, directives.KeyMatch}
	walk(value, func(n *node) {
		for _, e := range n.Entries {
			if name := e.Key.Name; strings.HasPrefix(name, "$") && !slices.Contains(plain, name) &&
				!slices.Contains(overrides, name) {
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
