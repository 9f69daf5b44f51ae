package lint

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/shell"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// namesInKeys warns of each `${name}` in a key if the name is defined, because keys are never filled in.
func (l *Linter) namesInKeys(img *render.Image) {
	defined, _ := l.paramUsage(img)
	known := append(img.Matrix.AxisNames(), "name", "arch", "slug")
	for _, e := range paramEntries(l.w.Params()) {
		known = append(known, e.Key.Name)
	}
	visit := func(n *yamltree.Node) {
		for _, e := range n.Entries {
			for _, name := range template.Names(e.Key.Name) {
				if defined[name] != nil || slices.Contains(known, name) ||
					e.Value.Via != nil && e.Value.Via.Params.Get(name) != nil {
					l.report.Add(warning(render.CodeUnfilledName, "`${"+name+"}` is not substituted in a key",
						"write the literal key in a fragment for each axis value", labelAt(n, e.Key.Span)))
				}
			}
		}
	}
	for _, doc := range img.Documents() {
		doc.Walk(visit)
	}
}

// checkScriptVars warns of a `${name}` in a script that also assigns name or gets it from its environment. tailor fills
// it in before the shell sees it.
func (l *Linter) checkScriptVars(_ *render.Image, doc *yamltree.Node) {
	doc.Walk(func(n *yamltree.Node) {
		if n.Kind == yamltree.Scalar && template.Is(n.Span.Text()) && mayBeScript(n.Value) {
			l.checkAssignedVars(n)
		}
		if script, env := n.Get(ic.ScriptContentKey), n.Get(ic.ScriptEnvironmentKey); script != nil && env != nil {
			for _, e := range env.Entries {
				if template.Index(e.Value.Span.Text(), e.Key.Name) < 0 {
					l.warnCapturedVar(script, e.Key.Name, 0, labelAt(env, e.Key.Span))
				}
			}
		}
	})
}

// checkAssignedVars warns of the variables that the script n assigns and then uses as `${name}`. Offsets in n's value
// differ from those in its source text, so it maps the nth occurrence of a word in the value to the nth in the source.
func (l *Linter) checkAssignedVars(n *yamltree.Node) {
	text := n.Span.Text()
	script := n.Value
	warned := map[string]bool{}
	// mask them: not all are valid in a shell, and a part may have filled some in
	for _, name := range template.Names(text) {
		filler := strings.Repeat("_", len(template.Ref(name)))
		text = template.Replace(text, name, filler)
		script = template.Replace(script, name, filler)
	}
	for _, a := range shell.Assignments(strings.ReplaceAll(script, template.Escape("${"), "_${")) {
		nth := strings.Count(script[:a.Start], a.Name)
		pieces := strings.SplitAfterN(text, a.Name, nth+2)
		if len(pieces) < nth+2 || warned[a.Name] {
			continue
		}
		end := len(text) - len(pieces[nth+1])
		assignsParam := template.Index(n.Value[a.Start:a.End], a.Name) >= 0 ||
			template.Index(strings.TrimLeft(n.Span.Text()[end:], `="'\`), a.Name) == 0 // as in `v=${v}`
		warned[a.Name] = !assignsParam
		if !assignsParam {
			l.warnCapturedVar(n, a.Name, end, labelAt(n, n.Span.File.Span(n.Span.Start+end-len(a.Name), n.Span.Start+end)))
		}
	}
}

// mayBeScript reports whether a text has several commands, and is not an INI file: there, `name=` sets no variable.
func mayBeScript(text string) bool {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			return strings.ContainsAny(text, "\n;&|") && (line[0] != '[' || strings.Contains(line, "[ "))
		}
	}
	return false
}

// warnCapturedVar warns of the first `${name}` at or after offset in the source text of script, if there is one.
// definition points at where the script gets its own variable of that name.
func (l *Linter) warnCapturedVar(script *yamltree.Node, name string, offset int, definition diag.Label) {
	use := template.Ref(name)
	at := template.Index(script.Span.Text()[offset:], name)
	if at < 0 {
		return
	}
	at += script.Span.Start + offset
	definition.Text = "the variable of the script"
	l.report.Add(warning(render.CodeCapturedName,
		"tailor substitutes `"+use+"`, but the script has its own variable `"+name+"`",
		"write `$"+use+"` to leave it to the shell, or rename the variable",
		labelAt(script, script.Span.File.Span(at, at+len(use))), definition))
}
