package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/keycheck"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// keyChecker checks the configs of one image. The linter has one for each processor, because a checker is fastest
// when it gets neighboring cells.
type keyChecker struct {
	keycheck.Checker

	image *render.Image
}

// keyMistake is a warning that waits for those of the other lints.
type keyMistake struct {
	diag.Diagnostic

	value source.Span // of the wrong value, or of the value of the wrong key
}

// mistakeID is the same for a mistake in all cells.
type mistakeID struct {
	message, help string
	places        [2]source.Span // of the first and the last label
	includes      [2]source.Span // the innermost and the outermost one
}

// checkKeys compares a config with the keys and values of Image Customizer.
func (l *Linter) checkKeys(r render.Rendering) {
	img := r.Cell.Image
	c, _ := l.checkers.Get().(*keyChecker)
	if c == nil || c.image != img {
		c = &keyChecker{keycheck.Checker{Strict: img.ChecksAllKeys()}, img}
	}
	defer l.checkers.Put(c)
	for _, m := range c.Check(r.Config) {
		// The lints run only if the config passes its schemas, so a schema that has an opinion accepts it.
		if hasKey, hasValues := img.SchemaDefines(m.At); hasValues || hasKey && m.Code != keycheck.CodeValue {
			continue
		}
		if m.Code != keycheck.CodeKey {
			m.Labels = append(m.Labels, paramOf(r, m.Value)...)
		}
		id := mistakeID{message: m.Message, help: m.Help}
		id.places = [2]source.Span{m.Primary().Span, m.Labels[len(m.Labels)-1].Span}
		if via := m.Primary().Via; len(via) > 0 {
			id.includes = [2]source.Span{via[0], via[len(via)-1]}
		}
		l.mu.Lock()
		l.mistakes[id] = keyMistake{m.Diagnostic, m.Value.Span}
		l.mu.Unlock()
	}
}

// paramOf returns a label for the param that a scalar has its whole text from, if there is one.
func paramOf(r render.Rendering, n *yamltree.Node) []diag.Label {
	written := strings.Trim(n.Span.Text(), `"'`)
	names := template.Names(written)
	if n.Kind == yamltree.Scalar && len(names) == 1 && template.Of(names[0]) == written {
		if param := r.Names().Params.Get(names[0]); param != nil && !param.Span.IsZero() {
			return []diag.Label{directives.Visible(param).Label("the value comes from here")}
		}
	}
	return nil
}

// reportKeys reports the mistakes that no other lint has explained. Those know more of the cause, such as a missing
// space in `{hostname:gizmo}`.
func (l *Linter) reportKeys() {
	if len(l.mistakes) == 0 {
		return
	}
	explained := map[*source.File][]source.Span{}
	for _, d := range l.report.All() {
		if at := d.Primary().Span; slices.Contains(causesOfWrongKeys, d.Code) {
			explained[at.File] = append(explained[at.File], at)
		}
	}
	for _, m := range l.mistakes {
		at := m.Primary().Span
		if m.value.File == at.File {
			at.End = max(at.End, m.value.End)
		}
		overlaps := func(other source.Span) bool { return other.Start <= at.End && at.Start <= other.End }
		if !slices.ContainsFunc(explained[at.File], overlaps) {
			l.report.Add(m.Diagnostic)
		}
	}
}

// causesOfWrongKeys are the warnings about slips that also give a config a wrong key or shape.
var causesOfWrongKeys = []diag.Code{
	render.CodeJoinedKey, render.CodeJoinedItem, render.CodeSplitValue, render.CodeEditInItem,
	render.CodeForeignOperator, render.CodeWrongLevel, render.CodeNoTarget, render.CodeIdleUnset,
	render.CodeRemoveUnmatched,
}
