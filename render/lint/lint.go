// Package lint finds likely mistakes that are not errors: directives without an effect, unused params, fragments that
// never apply.
//
//	linter := lint.New(workspace, plan)
//	plan.Render()
//	linter.Check(report)
//
// Each lint is a row of the table in table.go. Lints look at all cells of the selected images, also at those that are
// not selected: a directive may have an effect in only one of them. Lints of finished configs see only the selected
// cells.
package lint

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// Linter checks the images of a plan.
type Linter struct {
	w           *render.Workspace
	plan        *render.Plan
	lints       []lint
	report      *diag.Report
	comparisons int                        // spent from the suggestion budget so far
	outlines    map[*render.Image]*outline // cache of [Linter.outlineOf]
	hasRechecks atomic.Bool                // rechecks is not empty; read without mu
	checkers    sync.Pool                  // of *keyChecker

	mu               sync.Mutex // guards the fields below while the plan is rendered
	effects          map[effectKey]*effect
	paths            map[string]*pathState          // by merge path
	factsBuf         []*facts                       // reused for the result of factsAt
	listID           int                            // identifies the list being scanned, see itemClass
	reportedRepeats  map[[2]*yamltree.Node]bool     // each repeated item with its first occurrence
	mergeKeyOf       map[source.Span]string         // for each item merged by a single key, that key
	settlesTie       map[*source.File]bool          // the fragments with a `$set` that resolves a T0414
	overriddenByNull map[source.Span]*yamltree.Node // by the span of the implicit null
	rechecks         map[*directives.Layer][]recheck
	removals         map[*yamltree.Node]*removeTargets // by the list of each `$remove` with an item unmatched so far

	configWarnings map[configWarningID]configWarning
	undone         map[undoneID]*undoneItem
	listFiles      map[string][]*yamltree.Node // cache of readListFile, by path
}

// New returns a Linter for plan. It hooks into plan.Observe and plan.Inspect, after any hooks that are already set, so
// call it before the plan is rendered.
func New(w *render.Workspace, plan *render.Plan) *Linter {
	l := &Linter{
		w: w, plan: plan, lints: lints(), report: &diag.Report{}, effects: map[effectKey]*effect{},
		paths: map[string]*pathState{}, reportedRepeats: map[[2]*yamltree.Node]bool{},
		mergeKeyOf: map[source.Span]string{}, overriddenByNull: map[source.Span]*yamltree.Node{},
		rechecks: map[*directives.Layer][]recheck{}, outlines: map[*render.Image]*outline{},
		removals: map[*yamltree.Node]*removeTargets{}, configWarnings: map[configWarningID]configWarning{},
		undone: map[undoneID]*undoneItem{}, listFiles: map[string][]*yamltree.Node{}, settlesTie: map[*source.File]bool{},
	}
	plan.Observe = chainHooks(plan.Observe, l.observeMerge)
	plan.Inspect = chainHooks(plan.Inspect, l.inspectConfig)
	return l
}

// chainHooks returns a function that calls first and then second. first may be nil.
func chainHooks[T any](first, second func(T)) func(T) {
	if first == nil {
		return second
	}
	return func(v T) {
		first(v)
		second(v)
	}
}

// Check adds the findings to report, or to the workspace's report if report is nil. The plan must have been rendered
// without errors. For a shard, Check adds only errors, because the warnings need a run with all cells.
func (l *Linter) Check(report *diag.Report) {
	report = cmp.Or(report, l.w.Report())
	l.deferAnchorFaults(l.plan.ObserveRest())
	if !l.plan.Sharded() {
		report.Merge(l.report)
		l.report = report
	}
	for _, one := range l.lints {
		if one.mayError || !l.plan.Sharded() {
			l.run(one)
		}
	}
	if l.plan.Sharded() {
		report.Add(slices.DeleteFunc(l.report.All(), func(d diag.Diagnostic) bool { return d.Severity == diag.Warning })...)
	}
}

// run calls the value, document, image and finish hooks of one lint.
func (l *Linter) run(one lint) {
	values := []*yamltree.Node{l.w.Params(), l.w.DefaultOutputs()}
	for _, img := range l.plan.Images() {
		for _, doc := range img.Documents() {
			values = append(values, doc)
			if one.document != nil {
				one.document(l, img, doc)
			}
		}
		if one.image != nil {
			one.image(l, img)
		}
	}
	for i := 0; one.value != nil && i < len(values); i++ {
		values[i].Walk(func(n *yamltree.Node) { one.value(l, n) })
	}
	if one.finish != nil {
		one.finish(l)
	}
}

// warning returns a diagnostic with the severity Warning. The first label is its primary location.
func warning(code diag.Code, message, help string, labels ...diag.Label) diag.Diagnostic {
	return diag.Diagnostic{Severity: diag.Warning, Code: code, Message: message, Help: help, Labels: labels}
}
