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

// configWarningID identifies a configWarning across cells, so that it is reported once.
type configWarningID struct {
	message, help string
	spans         [2]source.Span // of the first and the last label
	includes      [2]source.Span // the innermost and the outermost include of the primary label
}

// inspectConfig calls the config hook of each lint for one finished config.
func (l *Linter) inspectConfig(r render.Rendering) {
	for i := range l.lints {
		if hook := l.lints[i].config; hook != nil {
			hook(l, r)
		}
	}
}

// addConfigWarning records d, a warning about value in a finished config, for [Linter.reportConfigWarnings].
func (l *Linter) addConfigWarning(d diag.Diagnostic, value *yamltree.Node) {
	id := configWarningID{message: d.Message, help: d.Help}
	id.spans = [2]source.Span{d.Primary().Span, d.Labels[len(d.Labels)-1].Span}
	if via := d.Primary().Via; len(via) > 0 {
		id.includes = [2]source.Span{via[0], via[len(via)-1]}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.configWarnings[id] = configWarning{d, value.Span}
}

// reportConfigWarnings reports the recorded config warnings. It skips those that overlap a warning in rootCauseCodes,
// which names the cause more precisely, such as a missing space in `{hostname:gizmo}`. A second disk is always
// reported.
func (l *Linter) reportConfigWarnings() {
	if len(l.configWarnings) == 0 {
		return
	}
	explained := map[*source.File][]source.Span{}
	for _, d := range l.report.All() {
		if slices.Contains(rootCauseCodes, d.Code) {
			at := d.Primary().Span
			explained[at.File] = append(explained[at.File], at)
		}
	}
	// The help of one warning can differ between cells, and the report keeps the first, so sort for a stable result.
	byHelp := func(a, b configWarning) int { return cmp.Or(strings.Compare(a.Help, b.Help), a.value.Compare(b.value)) }
	for _, w := range slices.SortedFunc(maps.Values(l.configWarnings), byHelp) {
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

// rootCauseCodes are the codes of mistakes that also cause a wrong key or shape in the finished config.
var rootCauseCodes = []diag.Code{
	render.CodeJoinedKey, render.CodeJoinedItem, render.CodeSplitValue, render.CodeEditInItem,
	render.CodeForeignOperator, render.CodeWrongLevel, render.CodeNoTarget, render.CodeIdleUnset,
	render.CodeRemoveUnmatched,
}
