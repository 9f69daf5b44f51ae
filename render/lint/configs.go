package lint

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// configWarning is a warning about a finished config. It is reported after those of the other lints.
type configWarning struct {
	diag.Diagnostic

	value source.Span // of the wrong value, or of the value of the wrong key
}

// configWarningID is the same for a warning in all cells.
type configWarningID struct {
	message, help string
	places        [2]source.Span // of the first and the last label
	includes      [2]source.Span // the innermost and the outermost one
}

// inspect calls the lints for one finished config.
func (l *Linter) inspect(r render.Rendering) {
	for i := range l.lints {
		if see := l.lints[i].config; see != nil {
			see(l, r)
		}
	}
}

// warnOfConfig remembers a warning about a value of a finished config.
func (l *Linter) warnOfConfig(d diag.Diagnostic, value *yamltree.Node) {
	id := configWarningID{message: d.Message, help: d.Help}
	id.places = [2]source.Span{d.Primary().Span, d.Labels[len(d.Labels)-1].Span}
	if via := d.Primary().Via; len(via) > 0 {
		id.includes = [2]source.Span{via[0], via[len(via)-1]}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ofConfigs[id] = configWarning{d, value.Span}
}

// reportConfigs reports the warnings that no other lint has explained. Those know more of the cause, such as a missing
// space in `{hostname:gizmo}`.
func (l *Linter) reportConfigs() {
	if len(l.ofConfigs) == 0 {
		return
	}
	explained := map[*source.File][]source.Span{}
	for _, d := range l.report.All() {
		if at := d.Primary().Span; slices.Contains(knownCauses, d.Code) {
			explained[at.File] = append(explained[at.File], at)
		}
	}
	// Cells can give one warning different helps, and the report keeps the first.
	byHelp := func(a, b configWarning) int { return cmp.Or(strings.Compare(a.Help, b.Help), a.value.Compare(b.value)) }
	for _, w := range slices.SortedFunc(maps.Values(l.ofConfigs), byHelp) {
		at := w.Primary().Span
		if w.value.File == at.File {
			at.End = max(at.End, w.value.End)
		}
		overlaps := func(other source.Span) bool { return other.Start <= at.End && at.Start <= other.End }
		if w.Code == render.CodeSecondDisk || !slices.ContainsFunc(explained[at.File], overlaps) {
			l.report.Add(w.Diagnostic)
		}
	}
}

// knownCauses are the warnings about slips that also give a config a wrong key or shape.
var knownCauses = []diag.Code{
	render.CodeJoinedKey, render.CodeJoinedItem, render.CodeSplitValue, render.CodeEditInItem,
	render.CodeForeignOperator, render.CodeWrongLevel, render.CodeNoTarget, render.CodeIdleUnset,
	render.CodeRemoveUnmatched,
}
