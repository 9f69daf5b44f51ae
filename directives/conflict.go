package directives

import (
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/internal/yamltree"
)

// Fault is an error in a merged value.
type Fault struct {
	diag.Diagnostic

	// Unordered is true when `scalar: last` lets a later value win, but the two layers have the same rank.
	Unordered bool
}

// conflictFault returns the error for contributions that cannot be combined. Its primary label points at the last one.
func conflictFault(at *pathState, from []Contribution) Fault {
	last := from[len(from)-1]
	d := diag.Diagnostic{Code: CodeConflict, Path: at.path, Message: conflictMessage(at, from), Notes: conflictNotes(from),
		Help: conflictHelp(at, from)}
	mixedPriorities := slices.ContainsFunc(from, func(c Contribution) bool {
		return c.highestPriority(none) != last.highestPriority(none)
	})
	for i, c := range slices.Backward(from) {
		text := Shown(c.Node)
		if mixedPriorities || c.highestPriority(none) == Forced {
			text += c.highestPriority(none).By()
		}
		if i < len(from)-1 {
			text += " set here"
		}
		d.Labels = append(d.Labels, label(Visible(c.Node), text+reasonSuffix(c.Layer)))
	}
	return Fault{Diagnostic: d}
}

// unorderedFault returns the error about two different scalars under `scalar: last` whose layers have the same rank.
func unorderedFault(at *pathState, from []Contribution) Fault {
	f := conflictFault(at, from)
	f.Unordered = true
	f.Notes = []string{"`scalar: last` lets the later fragment win, but neither of these two is more specific"}
	f.Help = "set the value in a more specific fragment, or in only one of these two"
	return f
}

// conflictMessage returns the message for the conflicting contributions in from: "conflicting values" if they have one
// shape, and otherwise "conflicting shapes" with a list of the shapes.
func conflictMessage(at *pathState, from []Contribution) string {
	name := "`" + at.path + "`"
	if at.path == "" {
		name = "the whole document"
	}
	var kinds []string
	for _, c := range from {
		if k := "a " + c.Kind().String(); !slices.Contains(kinds, k) {
			kinds = append(kinds, k)
		}
	}
	last := len(kinds) - 1
	if last == 0 {
		return "conflicting values for " + name
	}
	return "conflicting shapes for " + name + ": " + strings.Join(kinds[:last], ", ") + " and " + kinds[last]
}

// By returns a suffix for messages: " by default", " by force", or "" for a plain value.
func (p Priority) By() string {
	switch p {
	case Default:
		return " with `$default`"
	case Forced:
		return " with `$force`"
	default:
		return ""
	}
}

// reasonSuffix returns the reason of l as a suffix for a label, such as " (edition=pro)", or "" if l has none.
func reasonSuffix(l *Layer) string {
	if l.Reason == "" {
		return ""
	}
	return " (" + l.Reason + ")"
}

// conflictNotes explains why the first and last contribution conflict if they are scalars that look equal, such as `1`
// and `"1"`. Otherwise it returns nil.
func conflictNotes(from []Contribution) []string {
	a, b := from[0].Node, from[len(from)-1].Node
	if a.Kind != yamltree.Scalar || b.Kind != yamltree.Scalar {
		return nil
	}
	if a.Type != b.Type && a.Value == b.Value {
		return []string{"the types differ (" + typeWithArticle(a.Type) + " and " + typeWithArticle(b.Type) +
			"), and Image Customizer treats " + Shown(a) + " and " + Shown(b) + " differently"}
	}
	x, err := strconv.ParseFloat(a.Value, 64)
	y, _ := strconv.ParseFloat(b.Value, 64)
	if a.Type == b.Type && a.Type != yamltree.String && (err == nil && x == y || strings.EqualFold(a.Value, b.Value)) {
		return []string{"values are compared as text, because Image Customizer may read them as text: " + Shown(a) +
			" and " + Shown(b) + " differ"}
	}
	return nil
}

// typeWithArticle returns the name of t for use in a sentence, such as "a string" or "null".
func typeWithArticle(t yamltree.Type) string {
	switch t {
	case yamltree.Null:
		return "null"
	case yamltree.Int:
		return "an " + t.String()
	default:
		return "a " + t.String()
	}
}

// Visible returns the node that a diagnostic about the contribution n should point at: n without the single directives
// around it, such as `x` for `{ $set: x }`.
func Visible(n *yamltree.Node) *yamltree.Node {
	for IsDirective(n) && len(n.Entries) == 1 {
		n = n.Entries[0].Value
	}
	return n
}

// Shown formats the contribution n for a message: a scalar as it is written, list edits by the names of their
// directives, and other values by their kind, such as "a map".
func Shown(n *yamltree.Node) string {
	if n = Body(n); IsDirective(n) {
		names := make([]string, len(n.Entries))
		for i, e := range n.Entries {
			names[i] = e.Key.Name
		}
		return diag.List(names)
	}
	if n.Kind != yamltree.Scalar {
		return "a " + n.Kind.String()
	}
	text := n.Value
	if n.Style == yamltree.SingleQuoted || n.Style == yamltree.DoubleQuoted {
		text = n.Span.Text()
	}
	if n.Type == yamltree.Null && text == "" {
		return "null"
	}
	return "`" + truncate(text) + "`"
}

// ShownText formats a scalar for a message as it appears in the config. Unlike [Shown], it does not use the source
// text, so it suits strings whose names are filled in.
func ShownText(n *yamltree.Node) string {
	if n.Type == yamltree.Null {
		return Shown(n)
	}
	if n.Style == yamltree.Literal || n.Style == yamltree.Folded || n.Style == yamltree.Whole {
		return "`" + truncate(n.Value) + "`"
	}
	return "`" + truncate(strings.TrimSuffix(string(yamltree.Append(nil, n)), "\n")) + "`"
}

// truncate returns the first line of text, cut to 60 columns, with "..." appended if anything was omitted.
func truncate(text string) string {
	const longest = 60
	line, _, more := strings.Cut(text, "\n")
	columns := 0
	for i, r := range line {
		columns += max(1, screen.Width(string(r)))
		if columns > longest {
			return line[:i] + "..."
		}
	}
	if more {
		return line + "..."
	}
	return text
}

// label returns a label that points at n and lists the includes through which n was loaded.
func label(n *yamltree.Node, text string) diag.Label {
	return diag.Label{Span: n.Span, Text: text, Via: n.Via.Sites()}
}

// faultAt returns an error that points at n and lists the includes through which n was loaded.
func faultAt(code diag.Code, n *yamltree.Node, message, help string) diag.Diagnostic {
	d := diag.New(code, n.Span, message, help)
	d.Labels[0].Via = n.Via.Sites()
	return d
}
