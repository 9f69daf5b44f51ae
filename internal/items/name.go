// Package items names the items of a list, and finds which items of two lists belong together.
//
//	for _, m := range items.Pair(old.Items, now.Items) {
//		if m.New < 0 {
//			fmt.Println("removed", items.Name(old.Items[m.Old]))
//		}
//	}
//
// All commands use it, so they agree on what an item is called and on whether it was changed or replaced. Items are
// found by hash; no function compares every item with every other.
package items

import (
	"cmp"
	"strconv"

	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// ID returns the key and the scalar value that identify a map item, such as `id` and `root`. For a scalar it returns ""
// and the item itself. value is nil for an item without an identifier.
func ID(item *yamltree.Node) (key string, value *yamltree.Node) {
	if item.Kind == yamltree.Scalar {
		return "", item
	}
	for _, key := range ic.IDKeys {
		if value := item.Get(key.Name); !value.IsNull() && value.Kind == yamltree.Scalar {
			return key.Name, value
		}
	}
	return "", nil
}

// Name returns the text of the [ID] of an item, or "".
func Name(item *yamltree.Node) string {
	if _, value := ID(item); value != nil {
		return value.Value
	}
	return ""
}

// Names returns a distinct name for each item of list: the result of name, which is usually [Name], or the index of the
// item if that is empty. The second item that is called `a` becomes `a #2`.
func Names(list []*yamltree.Node, name func(*yamltree.Node) string) []string {
	out := make([]string, len(list))
	seen := make(map[string]int, len(list))
	for i, item := range list {
		base := cmp.Or(name(item), strconv.Itoa(i))
		for out[i] = base; seen[out[i]] > 0; out[i] = base + " #" + strconv.Itoa(seen[base]) {
			seen[base]++
		}
		seen[out[i]] = 1
	}
	return out
}

// DataKey returns a string for use as a map key. Two items have the same DataKey if and only if they are
// [yamltree.Equal].
func DataKey(item *yamltree.Node) string {
	var buf [64]byte
	return string(yamltree.AppendData(buf[:0], item))
}

// IdentityKey returns a string for use as a map key. It is the same for items with the same [ID], and for equal items
// without an ID.
func IdentityKey(item *yamltree.Node) string {
	if key, value := ID(item); key != "" {
		return "=" + key + DataKey(value)
	}
	return DataKey(item)
}

// MayBeSame reports whether a and b may be two versions of one item: both are maps, and they do not have different
// values for a decisive key of [ic.IDKeys].
func MayBeSame(a, b *yamltree.Node) bool {
	for _, key := range ic.IDKeys {
		if x, y := a.Get(key.Name), b.Get(key.Name); key.Decisive && x != nil && y != nil && !yamltree.Equal(x, y) {
			return false
		}
	}
	return a.Kind == yamltree.Map && b.Kind == yamltree.Map
}
