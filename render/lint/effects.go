package lint

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// effectKey identifies one question of the form "does this directive have an effect?" by the code of the possible
// warning and the span that the warning would point at.
type effectKey struct {
	code diag.Code
	at   source.Span
}

// effect accumulates, over all cells, the answer for one effectKey. A directive is reported only if it has no effect in
// any cell. Images that include the same file share the effects of its directives.
type effect struct {
	effective    bool             // the directive has an effect in some cell
	lackedTarget bool             // it had no inherited value in some cell; always set for `$force`
	warning      *diag.Diagnostic // from a cell in which it had no effect
}

// effectOf returns the effect for q, and creates it if needed.
func (l *Linter) effectOf(q effectKey) *effect {
	if l.effects[q] == nil {
		l.effects[q] = &effect{}
	}
	return l.effects[q]
}

// isIdle reports whether e has a warning and no cell in which the directive has an effect. e may be nil.
func (e *effect) isIdle() bool { return e != nil && e.warning != nil && !e.effective }

// recordEffect records whether the directive n has an effect in one cell. If it has none in any cell, a warning with
// code, message and help is reported.
func (l *Linter) recordEffect(effective bool, code diag.Code, n *yamltree.Node, message, help string) {
	if effective {
		l.effectOf(effectKey{code, n.Span}).effective = true
	} else {
		l.deferWarning(warning(code, message, help, n.Label("")))
	}
}

// deferWarning stores d for [Linter.reportIdle], which reports it unless the directive has an effect in some cell. Of
// several warnings with the same code and span, it keeps the most informative one, so that the result does not depend
// on the order of the cells.
func (l *Linter) deferWarning(d diag.Diagnostic) {
	e := l.effectOf(effectKey{d.Code, d.Primary().Span})
	if other := e.warning; other == nil || cmp.Or(
		int(d.Severity)-int(other.Severity),
		len(other.Notes)-len(d.Notes),
		slices.CompareFunc(d.Primary().Via, other.Primary().Via, source.Span.Compare),
		strings.Compare(d.Help, other.Help), slices.Compare(d.Notes, other.Notes),
		strings.Compare(d.Message, other.Message),
	) < 0 {
		e.warning = &d
	}
}

// reportIdle reports the deferred warnings of the directives that have no effect in any cell. For a directive in an
// included file it also merges the images outside the plan, which may include the same file.
func (l *Linter) reportIdle() {
	others := New(l.w, &render.Plan{})
	othersMerge := sync.OnceValue(func() bool { return l.plan.ObserveOthers(others.observeMerge) })
	for key, e := range l.effects {
		if e.isIdle() && len(e.warning.Primary().Via) > 0 {
			e.effective = !othersMerge() || others.effectOf(key).effective
		}
	}
	l.foldFollowUps()
	for _, e := range l.effects {
		if e.isIdle() {
			l.report.Add(*e.warning)
		}
	}
}

// foldFollowUps combines two deferred warnings about the same directive, of which one follows from the other. The
// follow-up becomes a note of its cause.
func (l *Linter) foldFollowUps() {
	causes := map[diag.Code]diag.Code{
		render.CodeLeftEmpty: render.CodeIdleUnset, render.CodeAfterFill: render.CodeRemoveUnmatched,
	}
	for key, e := range l.effects {
		other := l.effects[effectKey{causes[key.code], key.at}]
		if !e.isIdle() || !other.isIdle() {
			continue
		}
		cause := other.warning
		cause.Notes = append(slices.Clip(cause.Notes), e.warning.Message)
		cause.Labels = append(cause.Labels, e.warning.Labels[1:]...)
		e.warning = nil
	}
}

// deferAnchorFaults defers the faults about `$insert` anchors, which come from cells that were not selected. So an
// anchor that matches in no cell fails every run, whatever the selection.
func (l *Linter) deferAnchorFaults(faults []directives.Fault) {
	for _, f := range faults {
		if f.Code == directives.CodeAnchor {
			l.deferWarning(f.Diagnostic)
		}
	}
}
