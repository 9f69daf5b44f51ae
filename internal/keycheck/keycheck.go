// Package keycheck compares a finished config with the keys, shapes and values of Image Customizer, which [ic.Config]
// describes.
//
// The user may build with a newer Image Customizer that knows more. So by default an unknown key or value is reported
// only if it resembles a known one. docs/reference/checks.md has the rules.
package keycheck

import (
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// The codes of this package, all warnings; docs/errors.md explains each with an example.
const (
	// CodeKey is a key that Image Customizer does not know in that map.
	CodeKey diag.Code = "T0480"
	// CodeValue is a value that its key does not allow.
	CodeValue diag.Code = "T0481"
	// CodeShape is a value of the wrong shape, such as a text in place of a list.
	CodeShape diag.Code = "T0482"
)

// Mistake is a warning about one key or value.
type Mistake struct {
	diag.Diagnostic

	// At leads from the top of the config to Value, which is the wrong value or that of the wrong key.
	At    yamltree.Path
	Value *yamltree.Node
}

// IsFileMode reports whether the mistake is about the permissions of a file. The schema of Image Customizer allows more
// of these than the program does.
func (m Mistake) IsFileMode() bool {
	t := ic.Config
	for _, step := range m.At {
		if step.Index < 0 {
			t = t.Element().Get(step.Key)
		}
	}
	return t != nil && t.Syntax == ic.Mode
}

// Checker checks the configs of one image. It is not safe for concurrent use.
type Checker struct {
	// Strict also reports unknown keys and values that resemble no known one.
	Strict bool

	previous *yamltree.Node       // the config of the previous call of Check
	guesses  map[unknownKey]guess // cache of guessKey
	path     yamltree.Path        // of the value being checked
	mistakes []Mistake
}

// Check returns the mistakes in a config. It skips the values that the config shares with that of the previous call,
// and so does not return their mistakes again. Neighboring cells share most values.
func (c *Checker) Check(config *yamltree.Node) []Mistake {
	c.mistakes = nil
	if config != c.previous {
		c.checkValue(config, c.previous, nil, ic.Config)
	}
	c.previous = config
	return c.mistakes
}

// checkValue checks n against its type. previous is the value at the same path in the previous config, or nil. key is
// nil for an item.
func (c *Checker) checkValue(n, previous *yamltree.Node, key *yamltree.Key, t *ic.Type) {
	switch {
	case !hasShape(n, t):
		c.wrongShape(n, key, t)
	case n.Kind == yamltree.Map:
		c.checkEntries(n, previous, t)
	case n.Kind == yamltree.List:
		c.checkItems(n, previous.List(), t.Item)
	case !isAllowed(n, t):
		c.wrongValue(n, t)
	}
}

// checkEntries checks the entries of the map n, whose type is t. It skips those that n shares with previous.
func (c *Checker) checkEntries(n, previous *yamltree.Node, t *ic.Type) {
	for i, e := range n.Entries {
		var before *yamltree.Node
		if previous != nil && i < len(previous.Entries) && previous.Entries[i].Key == e.Key {
			before = previous.Entries[i].Value
		}
		if e.Value == before {
			continue
		}
		c.path = append(c.path, yamltree.Step{Key: e.Key.Name, Index: -1})
		if known := t.Get(e.Key.Name); known != nil {
			c.checkValue(e.Value, before, e.Key, known)
		} else {
			c.wrongKey(e, n, t)
		}
		c.path = c.path[:len(c.path)-1]
	}
}

// checkItems checks each item of the list n against the item type t. It skips those that previous has at the same
// index.
func (c *Checker) checkItems(n *yamltree.Node, previous []*yamltree.Node, t *ic.Type) {
	for i, item := range n.Items {
		var before *yamltree.Node
		if i < len(previous) {
			before = previous[i]
		}
		if item != before {
			c.path = append(c.path, yamltree.Step{Index: i})
			c.checkValue(item, before, nil, t)
			c.path = c.path[:len(c.path)-1]
		}
	}
}

// displayPath returns the current path as messages show it.
func (c *Checker) displayPath() string {
	return append(yamltree.Path{}.Key("config"), c.path.General()...).String()
}

// warn adds a mistake about the value at the current path.
func (c *Checker) warn(n *yamltree.Node, d diag.Diagnostic) {
	d.Severity = diag.Warning
	d.Path = c.displayPath()
	c.mistakes = append(c.mistakes, Mistake{Diagnostic: d, At: slices.Clone(c.path), Value: n})
}

// warnMaybeNewer adds a mistake about a key or value that resembles no known one, with a note that it may belong to a
// newer Image Customizer.
func (c *Checker) warnMaybeNewer(n *yamltree.Node, d diag.Diagnostic) {
	d.Notes = []string{"tailor knows Image Customizer " + ic.Version +
		". If you build with a newer one, remove `imageCustomizer` from `checks`"}
	c.warn(n, d)
}

// labelOf returns the label that points at n. For the content of a `$text` file, which may be secret, it points at the
// directive instead.
func labelOf(n *yamltree.Node, key *yamltree.Key) []diag.Label {
	sites := n.Via.Sites()
	if n.Style == yamltree.Whole && len(sites) > 0 {
		return []diag.Label{{Span: sites[0], Via: sites[1:]}}
	}
	return []diag.Label{{Span: n.Shown(key), Via: sites}}
}
