package importer

import (
	"strings"

	"tailor/directives"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render/importer/internal/styled"
)

// respell changes the texts of the strings in a value.
func respell(v *styled.Value, change func(at, text string) string) {
	v.Walk("", func(at string, v *styled.Value) {
		n := v.Scalar
		if n == nil || n.Type != yamltree.String {
			return
		}
		if text := change(at, n.Value); text == directives.KeyUnset { // plain it would be a directive
			v.Scalar = yamltree.NewString(text, yamltree.DoubleQuoted, n.Span)
		} else if text != n.Value {
			v.Scalar = yamltree.NewString(text, n.Style, n.Span)
		}
	})
}

// escape writes a value as a workspace must have it, where `${` begins a name.
func escape(v *styled.Value) {
	respell(v, func(_, text string) string { return template.Escape(text) })
}

// phrase is a string at a path of the configs.
type phrase struct{ at, text string }

// shareTexts writes axes for their values where that makes texts equal: `hub-home.conf` and `hub-pro.conf` are both
// `hub-${edition}.conf`. It tries each axis alone, then all together.
func shareTexts(documents values, cells []matrix.Cell) {
	for only := range len(cells[0]) + 1 {
		templates := map[phrase]string{}
		for cell, d := range documents {
			respell(d, func(at, text string) string {
				pattern := text
				for axis, pin := range cells[cell] {
					if only == axis || only == len(cells[0]) {
						pattern = withAxis(pattern, pin)
					}
				}
				if known, ok := templates[phrase{at, text}]; ok && known != pattern { // not the same in all cells
					pattern = text
				}
				templates[phrase{at, text}] = pattern
				return text
			})
		}
		uses := map[phrase]int{}
		for p, pattern := range templates {
			uses[phrase{p.at, pattern}]++
		}
		for _, d := range documents {
			respell(d, func(at, text string) string {
				if pattern := templates[phrase{at, text}]; uses[phrase{at, pattern}] > 1 {
					return pattern
				}
				return text
			})
		}
	}
}

// withAxis writes an axis for its value where that is a whole word of a text. It leaves a text alone that may be a
// script with a variable of that name.
func withAxis(text string, pin matrix.Pair) string {
	if !strings.Contains(text, pin.Value) || strings.Contains(text, pin.Axis) && strings.ContainsAny(text, " \n;") {
		return text
	}
	var out strings.Builder
	for i, part := range strings.Split(text, pin.Value) {
		before := out.String()[max(0, out.Len()-1):]
		after := part[:min(1, len(part))]
		switch {
		case i == 0:
		case before == "$" || before == "{" || after == "}" || matrix.ValidName(before) || matrix.ValidName(after):
			out.WriteString(pin.Value)
		default:
			out.WriteString(template.Ref(pin.Axis))
		}
		out.WriteString(part)
	}
	return out.String()
}

// join returns equal values of the cells of a layer as the layer says them: with the comments of all, and without the
// names that have one value in these cells.
func (l *layer) join(copies ...*styled.Value) *styled.Value {
	v := styled.Join(copies...)
	respell(v, func(_, text string) string {
		for _, pin := range l.fixed {
			text = template.Replace(text, pin.Axis, pin.Value)
		}
		return text
	})
	return v
}
