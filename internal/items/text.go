package items

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/internal/yamltree"
)

// Flow returns n as YAML in flow style, or "" for nil. The result is one line, unless n contains a block scalar.
func Flow(n *yamltree.Node) string {
	var parts []string
	switch {
	case n == nil:
		return ""
	case len(n.Entries) > 0:
		for _, e := range n.Entries {
			parts = append(parts, diag.Clean(e.Key.Name)+": "+Flow(e.Value))
		}
		return "{ " + strings.Join(parts, ", ") + " }"
	case len(n.Items) > 0:
		for _, item := range n.Items {
			parts = append(parts, Flow(item))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	}
	return strings.TrimSuffix(string(yamltree.Append(nil, n)), "\n")
}

// maxNameWidth is the width, in columns, to which [Brief] shortens a one-line scalar that does not fit.
const maxNameWidth = 60

// Brief returns item on one line, abbreviated if it is wider than width columns. An abbreviated map shows its [ID] and
// the entries that fit, as in `{ id: root, size: 4G, ... }`. The ID is shown even if it does not fit.
func Brief(item *yamltree.Node, width int) string {
	text := Flow(item)
	switch {
	case fitsOnLine(text, width):
		return text
	case len(item.Items) > 0:
		return "[" + Brief(item.Items[0], width-len("[, ...]")) + omissionSuffix(len(item.Items)-1) + "]"
	case len(item.Entries) > 0:
		return briefMap(item, width)
	case strings.Contains(text, "\n"):
		return shorten(diag.Clean(strings.Join(strings.Fields(item.Value), " ")), max(width, maxNameWidth/2))
	}
	return shorten(text, maxNameWidth)
}

// briefMap abbreviates a map that is not empty to its [ID] entry, or else its first entry, and the other entries that
// fit in width.
func briefMap(item *yamltree.Node, width int) string {
	key, _ := ID(item)
	first := max(0, item.Index(key))
	width -= len("{ , ... }")
	text := diag.Clean(item.Entries[first].Key.Name) + ": "
	text += Brief(item.Entries[first].Value, width-len(text))
	others := slices.Concat(item.Entries[:first], item.Entries[first+1:])
	for ; len(others) > 0; others = others[1:] {
		longer := text + ", " + diag.Clean(others[0].Key.Name) + ": " + Flow(others[0].Value)
		if !fitsOnLine(longer, width) {
			break
		}
		text = longer
	}
	return "{ " + text + omissionSuffix(len(others)) + " }"
}

// omissionSuffix returns ", ..." if omitted is positive, and "" if it is 0.
func omissionSuffix(omitted int) string { return strings.Repeat(", ...", min(omitted, 1)) }

// fitsOnLine reports whether text is a single line of at most width screen columns.
func fitsOnLine(text string, width int) bool {
	return !strings.Contains(text, "\n") && screen.Width(text) <= width
}

// shorten leaves out the middle of a long text, because paths differ at their end.
func shorten(text string, width int) string {
	runes := []rune(text)
	for kept := min(width, len(runes)) / 2; !fitsOnLine(text, width); kept-- {
		text = string(runes[:kept]) + "..." + string(runes[len(runes)-kept:])
	}
	return text
}
