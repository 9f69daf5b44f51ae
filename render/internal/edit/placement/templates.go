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

// findTemplates fills c.templates. It must run before the changes of c are made.
func (c *Cell) findTemplates() {
	c.templates = map[*yamltree.Node]*yamltree.Node{}
	var removed []removedTemplate
	var additions []*change
	for _, ch := range c.changes {
		if ch.old != nil && ch.goal != nil && ch.old.Kind == ch.goal.Kind {
			c.templates[ch.goal] = c.merged.raw.At(ch.at)
			continue
		}
		additions = append(additions, ch)
		eachScalar(ch.at, ch.old, func(at yamltree.Path, n *yamltree.Node) {
			if raw := c.merged.raw.At(at); raw.Has(yamltree.HasTemplate) {
				removed = append(removed, removedTemplate{raw, n, nearestKey(at), ch})
			}
		})
	}
	for _, ch := range additions {
		eachScalar(ch.wanted, ch.goal, func(at yamltree.Path, n *yamltree.Node) {
			best := 0
			for _, t := range removed {
				if score := t.likeness(ch, nearestKey(at), n); score > best {
					best = score
					c.templates[n] = t.raw
				}
			}
		})
	}
}

// likeness says how certainly n, which ch adds below key, is t in a new place. It is 0 if they are unrelated. Numbers
// and booleans are often equal by chance, so they must keep their key or their map.
func (t removedTemplate) likeness(ch *change, key string, n *yamltree.Node) int {
	isEqual := yamltree.Equal(t.value, n)
	isString := n.Type == yamltree.String
	switch {
	case isEqual && key == t.key:
		return 3
	case isEqual && (isString || !ch.isItem() && slices.Equal(parent(ch.at), parent(t.by.at))):
		return 2
	case isString && key == t.key && keepsHalf(t.value.Value, n.Value):
		return 1
	}
	return 0
}

// keepsHalf reports whether now has at least half of old, either in whole lines or at its start and its end.
func keepsHalf(old, now string) bool {
	shorter := min(len(old), len(now))
	start, end := 0, 0
	for start < shorter && old[start] == now[start] {
		start++
	}
	for start+end < shorter && old[len(old)-1-end] == now[len(now)-1-end] {
		end++
	}
	inLines := 0
	for line := range strings.Lines(old) {
		if strings.Contains(now, line) {
			inLines += len(line)
		}
	}
	return 2*max(start+end, inLines) >= len(old)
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

func nearestKey(at yamltree.Path) string {
	for last(at).Index >= 0 {
		at = parent(at)
	}
	return last(at).Key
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
					return form
				}
			}
		}
		return spell.Literal(n)
	})
}

// restoreLines returns the template text, in which each line that old expands to has the names of old again.
func restoreLines(old []piece, text string) string {
	var raw, filled strings.Builder
	for _, p := range old {
		filled.WriteString(template.Escape(p.text))
		if p.name == "" || p.text == "" || strings.Contains(p.text, "\n") {
			raw.WriteString(template.Escape(p.text))
		} else {
			raw.WriteString(template.Ref(p.name))
		}
	}
	rawLines := strings.Split(raw.String(), "\n")
	filledLines := strings.Split(filled.String(), "\n")
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if at := slices.Index(filledLines, line); at >= 0 && !slices.Contains(rawLines, line) {
			lines[i] = rawLines[at]
		}
	}
	return strings.Join(lines, "\n")
}
