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

// value returns the new value of a change as a source must write it.
func (ch *change) value() *yamltree.Node {
	return cmp.Or(ch.cell.moved[items.DataKey(ch.now)], spell.Literal(ch.now))
}

// assignment is a new value for a site.
type assignment struct {
	site

	param string // the name of the param of the image that the site defines, or ""
	value *yamltree.Node
}

// assignments returns the ways to make a site give the new value of a change. Those that keep the most come first:
// another value for one of its params, another text around its names, and the value itself.
func (d *Draft) assignments(ch *change, s site) []assignment {
	var given *yamltree.Node
	if ch.old.Via != nil {
		given = ch.old.Via.Params
	}
	return d.solve(ch.cell.view, given, assignment{site: s, value: ch.now})
}

// paramAssignments returns the assignments to params that make a change.
func (d *Draft) paramAssignments(ch *change) []assignment {
	if ch.now == nil || ch.old == nil || !template.Is(ch.old.Span.Text()) {
		return nil
	}
	s := d.origin(ch.old)
	if s.node == nil {
		return nil
	}
	return slices.DeleteFunc(d.assignments(ch, s), func(a assignment) bool { return a.node == s.node })
}

// solve returns the assignments after which a site is filled in to a value. given are the params of its part.
func (d *Draft) solve(v *view, given *yamltree.Node, goal assignment) []assignment {
	var out []assignment
	now, pieces := goal.value, split(goal.node, v, given)
	for i, p := range pieces {
		rest, starts := strings.CutPrefix(now.Value, filled(pieces[:i]))
		text, ends := strings.CutSuffix(rest, filled(pieces[i+1:]))
		inner := assignment{d.origin(v.names.Params.Get(p.name)), p.name, now}
		if n := given.Get(p.name); n != nil {
			inner.site, inner.param = d.origin(n), ""
		}
		if inner.node == nil || !starts || !ends || now.Kind != yamltree.Scalar || v.faults > 0 {
			continue
		}
		if len(pieces) > 1 || goal.node.Style != yamltree.Plain {
			inner.value = paramValue(text, inner.node)
		}
		out = append(out, d.solve(v, nil, inner)...)
	}
	if goal.value = withNames(pieces, now); goal.value != nil {
		out = append(out, goal)
	}
	goal.value = spell.Literal(now)
	return append(out, goal)
}

// paramValue makes the value of a param that gives a text. It is a number if it was one.
func paramValue(text string, old *yamltree.Node) *yamltree.Node {
	if n := yamledit.Value(text); n != nil && n.Value == text && old.Type != yamltree.String {
		return n
	}
	return yamltree.NewString(text, old.Style, yamledit.String("").Span)
}

// piece is a name in a template with its value, or the text between two names.
type piece struct{ name, text string }

func filled(pieces []piece) string {
	var b strings.Builder
	for _, p := range pieces {
		b.WriteString(p.text)
	}
	return b.String()
}

// split returns the pieces of a template, or nil for a value without names.
func split(n *yamltree.Node, v *view, given *yamltree.Node) (out []piece) {
	if len(directives.UsedNames(n)) == 0 {
		return nil
	}
	parts, _ := template.Parse(nil, n.Value) // it has names
	for _, p := range parts {
		if p.IsName {
			value, _ := v.names.Fill(yamledit.String(template.Ref(p.Text)), "")
			out = append(out, piece{p.Text, cmp.Or(given.Get(p.Text), value).Value})
		} else if p.Text != "" {
			out = append(out, piece{text: p.Text})
		}
	}
	return out
}

// withNames returns a template for a string that keeps the names of an old one where their values are still there, or
// nil if there are none. A name must not become a part of another word.
func withNames(old []piece, now *yamltree.Node) *yamltree.Node {
	var text strings.Builder
	done, hasName, oldEnd := 0, false, 0
	for i, start := range positions(old, now.Value) {
		p := old[i]
		if oldEnd += len(p.text); p.name == "" || start < 0 {
			continue
		}
		end := start + len(p.text)
		was, is := neighbors(filled(old), oldEnd-len(p.text), oldEnd), neighbors(now.Value, start, end)
		if (is[0] == "" || is[0] == was[0]) && (is[1] == "" || is[1] == was[1]) {
			text.WriteString(template.Escape(now.Value[done:start]) + template.Ref(p.name))
			done, hasName = end, true
		}
	}
	if now.Kind != yamltree.Scalar || !hasName {
		return nil
	}
	return yamltree.NewString(text.String()+template.Escape(now.Value[done:]), now.Style, now.Span)
}

// positions returns where a text has each piece, or -1. It takes the last pieces from the end of the text, and the
// others in their order where they are unambiguous.
func positions(pieces []piece, text string) []int {
	starts := slices.Repeat([]int{-1}, len(pieces))
	for n := len(pieces); n > 0 && strings.HasSuffix(text, pieces[n-1].text); n-- {
		text = strings.TrimSuffix(text, pieces[n-1].text)
		starts[n-1], pieces = len(text), pieces[:n-1]
	}
	done := 0
	for i, p := range pieces {
		if before, after, ok := strings.Cut(text[done:], p.text); ok && (before == "" || !strings.Contains(after, p.text)) {
			starts[i], done = done+len(before), len(text)-len(after)
		}
	}
	return starts
}

// neighbors returns what joins a part of a text to a longer word on its left and on its right: letters and digits, or
// the dot in a version number. A part such as `/opt/` ends its words by itself.
func neighbors(text string, start, end int) [2]string {
	isAlnum := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	isDot := func(i int) bool {
		return i > 0 && i+1 < len(text) && text[i] == '.' && strings.Trim(text[i-1:i+2], "0123456789") == "."
	}
	left := text[len(strings.TrimRightFunc(text[:start], isAlnum)):start]
	right := text[end : len(text)-len(strings.TrimLeftFunc(text[end:], isAlnum))]
	if value := text[start:end]; isDot(start - 1) {
		left = "."
	} else if strings.TrimLeftFunc(value, isAlnum) == value {
		left = ""
	}
	if value := text[start:end]; isDot(end) {
		right = "."
	} else if strings.TrimRightFunc(value, isAlnum) == value {
		right = ""
	}
	return [2]string{left, right}
}
