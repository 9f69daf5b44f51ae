package lint

import (
	"regexp"
	"slices"

	"tailor/directives"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// originalTexts warns of the texts in a workspace of the original tailor that mean something else there.
func (l *Linter) originalTexts(img *render.Image) {
	if !l.w.IsForOriginal() {
		return
	}
	defined, _ := l.paramUsage(img)
	known := img.Matrix.AxisNames()
	for name := range defined {
		known = append(known, name)
	}
	for _, input := range img.Node().Get(render.KeyInputs).List() {
		known = append(known, render.KeyInputs+"."+input.Get("name").Value)
	}
	escapedName := regexp.MustCompile(`\$\$\{([^{}]+)\}`)
	visit := func(n *yamltree.Node) {
		for _, match := range escapedName.FindAllStringSubmatch(n.Value, -1) {
			if name := match[1]; slices.Contains(known, name) {
				l.warnOfEscapedName(n, name)
			}
		}
		for _, e := range n.Entries {
			if e.Value.Value == directives.KeyUnset && e.Value.Style != yamltree.Plain {
				l.report.Add(warning(render.CodeOriginalText,
					"in quotes, `$unset` is a text here, but the original tailor removes the key",
					"remove the quotes to remove the key in both", e.Value.Label("")))
			}
		}
	}
	for _, doc := range img.Documents() {
		for _, section := range []string{"config", "base", "params"} {
			doc.Get(section).Walk(visit)
		}
	}
}

// warnOfEscapedName warns of the `$${name}` in n. The original tailor has no escape.
func (l *Linter) warnOfEscapedName(n *yamltree.Node, name string) {
	use := template.Ref(name)
	l.report.Add(warning(render.CodeOriginalText,
		"`$"+use+"` is the text `"+use+"` here, but in the original tailor it is `$` and the value of `"+name+"`",
		"add the param `dollar: $`; in both, `${dollar}"+use+"` then gives the value, and `${dollar}{"+name+"}` the text",
		n.Label("")))
}
