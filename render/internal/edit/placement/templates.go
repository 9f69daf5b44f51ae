package placement

import (
	"slices"
	"strings"

	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// This file keeps the `${NAME}`s of a value that is written anew, because it was moved or the key above it was renamed.

// removedTemplate is a scalar with names that a change removes.
type removedTemplate struct {
	raw, value *yamltree.Node // before and after its names are filled in
	key        string         // the nearest key above it
	by         *change
}

// findTemplates fills c.templates and c.movedLines. It must run before the changes of c are made.
func (c *Cell) findTemplates() {
	c.templates = map[*yamltree.Node]*yamltree.Node{}
	c.movedLines = lineTemplates{}
	var removed []removedTemplate
	var additions []*change
	for _, ch := range c.changes {
		if ch.old != nil && ch.goal != nil && ch.old.Kind == ch.goal.Kind {
			c.templates[ch.goal] = c.merged.raw.At(ch.at)
			c.addMovedLines(c.merged.raw.At(ch.at), ch.goal.Value)
			continue
		}
		additions = append(additions, ch)
		eachScalar(ch.at, ch.old, func(at yamltree.Path, n *yamltree.Node) {
			if raw := c.merged.raw.At(at); raw.Has(yamltree.HasTemplate) {
				removed = append(removed, removedTemplate{raw, n, last(keyPath(at)).Key, ch})
				c.addMovedLines(raw, "")
			}
		})
	}
	for _, ch := range additions {
		eachScalar(ch.wanted, ch.goal, func(at yamltree.Path, n *yamltree.Node) {
			best := 0
			for _, t := range removed {
				if score := t.likeness(ch, last(keyPath(at)).Key, n); score > best {
					best = score
					c.templates[n] = t.raw
				}
			}
		})
	}
}

// likeness says how certainly n, which ch adds below key, is t in a new place. It is 0 if they are unrelated. Values
// are often equal by chance, so one with another key must stay in its map.
func (t removedTemplate) likeness(ch *change, key string, n *yamltree.Node) int {
	from := keyPath(t.by.at)
	switch isEqual := yamltree.Equal(t.value, n); {
	case isEqual && key == t.key:
		return 3
	case isEqual && last(from).Key == t.key && slices.Equal(parent(from), parent(keyPath(ch.at))):
		return 2
	case key == t.key:
		kept := keepNames(splitTemplate(t.raw, ch.cell.merged, nil), n)
		if text := withoutNames(t.raw.Value); kept != nil && text != "" && keepsHalf(text, withoutNames(kept.Value)) {
			return 1
		}
	}
	return 0
}

func withoutNames(text string) string {
	return strings.TrimSpace(template.ExpandKnown(text, func(string) (string, bool) { return "", true }))
}

// keepsHalf reports whether now has at least half of old at its start and its end.
func keepsHalf(old, now string) bool {
	shorter := min(len(old), len(now))
	start, end := 0, 0
	for start < shorter && old[start] == now[start] {
		start++
	}
	for start+end < shorter && old[len(old)-1-end] == now[len(now)-1-end] {
		end++
	}
	return 2*(start+end) >= len(old)
}

// eachScalar calls visit for each scalar in n, which is at the path at and may be nil.
func eachScalar(at yamltree.Path, n *yamltree.Node, visit func(yamltree.Path, *yamltree.Node)) {
	if n != nil && n.Kind == yamltree.Scalar {
		visit(at, n)
	}
	for _, key := range n.Keys() {
		eachScalar(at.Key(key), n.Get(key), visit)
	}
	for i, item := range n.List() {
		eachScalar(at.Item(i), item, visit)
	}
}

// keyPath returns the path of the nearest key at or above at.
func keyPath(at yamltree.Path) yamltree.Path {
	for last(at).Index >= 0 {
		at = parent(at)
	}
	return at
}

// withNames returns value, a part of c.Want, as a source must write it: escaped, and with the names of c.templates
// wherever they still give that value.
func (c *Cell) withNames(value *yamltree.Node) *yamltree.Node {
	return yamledit.Transform(value, func(n *yamltree.Node) *yamltree.Node {
		if n.Kind != yamltree.Scalar {
			return n
		}
		if raw := c.templates[n]; raw.Has(yamltree.HasTemplate) {
			unchanged := yamltree.NewString(raw.Value, raw.Style, n.Span)
			for _, form := range []*yamltree.Node{unchanged, keepNames(splitTemplate(raw, c.merged, nil), n)} {
				if filled, _ := c.merged.names.Fill(form, ""); yamltree.Equal(filled, n) {
					return c.withMovedLines(form, n)
				}
			}
		}
		return c.withMovedLines(spell.Literal(n), n)
	})
}
