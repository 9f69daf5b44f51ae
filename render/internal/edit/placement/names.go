package placement

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// sourceValue returns the goal value of ch as a source must write it: escaped, and with the `${NAME}`s that it had
// in another place.
func (ch *change) sourceValue() *yamltree.Node {
	return cmp.Or(ch.cell.moved[items.DataKey(ch.goal)], ch.cell.withNames(ch.goal))
}

// assignment is a new value for a site.
type assignment struct {
	site

	param string // the name of the param of the image that the site defines, or ""
	value *yamltree.Node
}

// assignments returns the ways to make s produce the goal value of ch, the least invasive first: change a param that s
// uses, change the text around its names, or write the literal value.
func (d *Draft) assignments(ch *change, s site) []assignment {
	if ch.goal.Kind != yamltree.Scalar {
		return []assignment{{site: s, value: ch.sourceValue()}}
	}
	var given *yamltree.Node
	if ch.old.Via != nil {
		given = ch.old.Via.Params
	}
	var all []assignment
	for _, a := range d.solveTemplate(ch.cell.merged, given, assignment{site: s, value: ch.goal}) {
		if restored := ch.cell.withMovedLines(a.value, ch.goal); a.node == s.node && restored != a.value {
			all = append(all, assignment{site: s, value: restored})
		}
		all = append(all, a)
	}
	return all
}

// paramAssignments returns the assignments to params that make a change.
func (d *Draft) paramAssignments(ch *change) []assignment {
	if ch.goal == nil || ch.old == nil || !template.Is(ch.old.Span.Text()) {
		return nil
	}
	s := d.origin(ch.old)
	if s.node == nil {
		return nil
	}
	return slices.DeleteFunc(d.assignments(ch, s), func(a assignment) bool { return a.node == s.node })
}

// solveTemplate returns the assignments, each sufficient alone, after which the site of goal yields goal.value once its
// names are filled in. It follows params recursively. partParams are the params passed to the part that has the site,
// or nil.
func (d *Draft) solveTemplate(v *mergedCell, partParams *yamltree.Node, goal assignment) []assignment {
	var out []assignment
	now := goal.value
	pieces := splitTemplate(goal.node, v, partParams)
	for i, p := range pieces {
		rest, starts := strings.CutPrefix(now.Value, joinPieces(pieces[:i]))
		text, ends := strings.CutSuffix(rest, joinPieces(pieces[i+1:]))
		inner := assignment{d.origin(v.names.Params.Get(p.name)), p.name, now}
		if n := partParams.Get(p.name); n != nil {
			inner.site = d.origin(n)
			inner.param = ""
		}
		if inner.node == nil || !starts || !ends || v.faults > 0 {
			continue
		}
		if len(pieces) > 1 || goal.node.Style != yamltree.Plain {
			inner.value = paramValue(text, inner.node)
		}
		out = append(out, d.solveTemplate(v, nil, inner)...)
	}
	if goal.value = keepNames(pieces, now); goal.value != nil {
		out = append(out, goal)
	}
	goal.value = spell.Literal(now)
	return append(out, goal)
}

// paramValue returns a node for a param that must expand to text. It is a string if old is one, and otherwise keeps the
// type that text has in YAML, such as a number.
func paramValue(text string, old *yamltree.Node) *yamltree.Node {
	if n := yamledit.Value(text); n != nil && n.Value == text && old.Type != yamltree.String {
		return n
	}
	return yamltree.NewString(text, old.Style, yamledit.String("").Span)
}

// piece is a name in a template with its value, or the text between two names.
type piece struct{ name, text string }

func joinPieces(pieces []piece) string {
	var b strings.Builder
	for _, p := range pieces {
		b.WriteString(p.text)
	}
	return b.String()
}

// splitTemplate returns the pieces of a template, or nil for a value without names.
func splitTemplate(n *yamltree.Node, v *mergedCell, partParams *yamltree.Node) (out []piece) {
	if len(directives.UsedNames(n)) == 0 {
		return nil
	}
	parts, _ := template.Parse(nil, n.Value) // it has names
	for _, p := range parts {
		if p.IsName {
			value, _ := v.names.Fill(yamledit.String(template.Ref(p.Text)), "")
			out = append(out, piece{p.Text, cmp.Or(partParams.Get(p.Text), value).Value})
		} else if p.Text != "" {
			out = append(out, piece{text: p.Text})
		}
	}
	return out
}

// keepNames returns the string now as a template that uses the names in old wherever their values still occur, or nil
// if none does: `box-${edition}` and "hub-pro" give `hub-${edition}`. A name must not become part of another word.
func keepNames(old []piece, now *yamltree.Node) *yamltree.Node {
	var text strings.Builder
	done := 0
	oldEnd := 0
	for i, start := range locatePieces(old, now.Value) {
		p := old[i]
		oldEnd += len(p.text)
		if p.name == "" || start < 0 {
			continue
		}
		end := start + len(p.text)
		was := adjoiningText(joinPieces(old), oldEnd-len(p.text), oldEnd)
		is := adjoiningText(now.Value, start, end)
		if (is[0] == "" || is[0] == was[0]) && (is[1] == "" || is[1] == was[1]) {
			text.WriteString(template.Escape(now.Value[done:start]) + template.Ref(p.name))
			done = end
		}
	}
	kept := linesOf(old).restore(text.String() + template.Escape(now.Value[done:]))
	if now.Kind != yamltree.Scalar || template.Names(kept) == nil {
		return nil
	}
	return yamltree.NewString(kept, now.Style, now.Span)
}

// locatePieces returns the offset of each piece in text, or -1. It matches the last pieces against the end of text, and
// the others in order where they are unambiguous.
func locatePieces(pieces []piece, text string) []int {
	starts := slices.Repeat([]int{-1}, len(pieces))
	for n := len(pieces); n > 0 && strings.HasSuffix(text, pieces[n-1].text); n-- {
		text = strings.TrimSuffix(text, pieces[n-1].text)
		starts[n-1] = len(text)
		pieces = pieces[:n-1]
	}
	done := 0
	for i, p := range pieces {
		if p.text == "" && i > 0 && starts[i-1] < 0 { // an empty value has a place only after its neighbor
			continue
		}
		if before, after, ok := strings.Cut(text[done:], p.text); ok && (before == "" || !strings.Contains(after, p.text)) {
			starts[i] = done + len(before)
			done = len(text) - len(after)
		}
	}
	return starts
}

// adjoiningText returns what joins text[start:end] to a longer word on its left and on its right: letters and digits,
// or the dot of a version number. A side that ends in punctuation, as in `/opt/`, needs no boundary and gives "".
func adjoiningText(text string, start, end int) [2]string {
	isAlnum := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	isDot := func(i int) bool {
		return i > 0 && i+1 < len(text) && text[i] == '.' && strings.Trim(text[i-1:i+2], "0123456789") == "."
	}
	left := text[len(strings.TrimRightFunc(text[:start], isAlnum)):start]
	right := text[end : len(text)-len(strings.TrimLeftFunc(text[end:], isAlnum))]
	value := text[start:end]
	if isDot(start - 1) {
		left = "."
	} else if strings.TrimLeftFunc(value, isAlnum) == value {
		left = ""
	}
	if isDot(end) {
		right = "."
	} else if strings.TrimRightFunc(value, isAlnum) == value {
		right = ""
	}
	return [2]string{left, right}
}
