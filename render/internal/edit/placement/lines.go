package placement

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// This file keeps the `${NAME}`s in the unchanged lines of a text, such as a script.

// lineTemplates has the lines of a template that have names, by what they expand to. Both are escaped.
type lineTemplates map[string]string

// linesOf returns those of the template with these pieces. It leaves out a line that the template also has literally.
func linesOf(pieces []piece) lineTemplates {
	var raw, filled strings.Builder
	for _, p := range pieces {
		filled.WriteString(template.Escape(p.text))
		if p.name == "" || strings.Contains(p.text, "\n") {
			raw.WriteString(template.Escape(p.text))
		} else {
			raw.WriteString(template.Ref(p.name))
		}
	}
	lines := lineTemplates{}
	rawLines := strings.Split(raw.String(), "\n")
	for i, line := range strings.Split(filled.String(), "\n") {
		if line != "" && !slices.Contains(rawLines, line) {
			lines[line] = rawLines[i]
		}
	}
	return lines
}

// restore returns the template text, in which those lines have their names again.
func (t lineTemplates) restore(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = cmp.Or(t[line], line)
	}
	return strings.Join(lines, "\n")
}

// addMovedLines notes the lines of the scalar raw that its new text lacks, because they may be in another value now. A
// line that is only a name could be equal to any value.
func (c *Cell) addMovedLines(raw *yamltree.Node, now string) {
	for filled, line := range linesOf(splitTemplate(raw, c.merged, nil)) {
		if withoutNames(line) != "" && !strings.Contains(template.Escape(now), filled) {
			c.movedLines[filled] = line
		}
	}
}

// withMovedLines returns form, which gives the scalar want, with the names of c.movedLines if it then still does.
func (c *Cell) withMovedLines(form, want *yamltree.Node) *yamltree.Node {
	text := c.movedLines.restore(form.Value)
	if text == form.Value {
		return form
	}
	restored := yamltree.NewString(text, form.Style, form.Span)
	if filled, _ := c.merged.names.Fill(restored, ""); !yamltree.Equal(filled, want) {
		return form
	}
	return restored
}
