// Package lint finds likely mistakes that are not errors: directives without an effect, unused params, fragments that
// never apply.
//
//	linter := lint.New(workspace, plan)
//	plan.Render()
//	linter.Check(report)
//
// Each lint is a row of the table in table.go. Lints look at all cells of the selected images, also at those that are
// not selected: a directive may have an effect in only one of them. Those about finished configs see only the selected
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
	w         *render.Workspace
	plan      *render.Plan
	lints     []lint
	report    *diag.Report
	compared  int // see affords
	outlines  map[*render.Image]*outline
	hasClaims atomic.Bool
	checkers  sync.Pool // of *keyChecker

	mu       sync.Mutex // look holds it
	effects  map[finding]*effect
	places   map[string]*place
	current  []*facts                       // of the merge that look is called for
	lists    int                            // the number of the current list, see itemClass
	pairs    map[[2]*yamltree.Node]bool     // repeated items that were reported, and their first ones
	keyed    map[source.Span]string         // items that were merged onto a list by one key, and that key
	erased   map[source.Span]*yamltree.Node // nulls without text, and a value that each overrides
	claims   map[*directives.Layer][]claim
	removals map[*yamltree.Node]*removal // by the value of each `$remove` with an item that has not matched so far

	ofConfigs map[configWarningID]configWarning
	undone    map[undoneID]*undoneItem
	listFiles map[string][]*yamltree.Node // the names in files of packages, by path
}

// New makes a Linter. It watches the merge while the plan is rendered, after the observer that the plan has already.
func New(w *render.Workspace, plan *render.Plan) *Linter {
	l := &Linter{
		w: w, plan: plan, lints: lints(), report: &diag.Report{}, effects: map[finding]*effect{},
		places: map[string]*place{}, pairs: map[[2]*yamltree.Node]bool{},
		keyed: map[source.Span]string{}, erased: map[source.Span]*yamltree.Node{},
		claims: map[*directives.Layer][]claim{}, outlines: map[*render.Image]*outline{},
		removals: map[*yamltree.Node]*removal{}, ofConfigs: map[configWarningID]configWarning{},
		undone: map[undoneID]*undoneItem{}, listFiles: map[string][]*yamltree.Node{},
	}
	plan.Observe, plan.Inspect = both(plan.Observe, l.look), both(plan.Inspect, l.inspect)
	return l
}

// both returns a function that calls two others. The first may be nil.
func both[T any](first, second func(T)) func(T) {
	if first == nil {
		return second
	}
	return func(v T) {
		first(v)
		second(v)
	}
}

// Check adds the findings to a report. The plan must be rendered without errors. For a shard it adds only errors: the
// warnings are for a run with all cells. A nil report stands for that of the workspace.
func (l *Linter) Check(report *diag.Report) {
	report = cmp.Or(report, l.w.Report())
	l.anchors(l.plan.ObserveRest())
	if !l.plan.Sharded() {
		report.Merge(l.report)
		l.report = report
	}
	for _, one := range l.lints {
		if one.mayFail || !l.plan.Sharded() {
			l.run(one)
		}
	}
	if l.plan.Sharded() {
		report.Add(slices.DeleteFunc(l.report.All(), func(d diag.Diagnostic) bool { return d.Severity == diag.Warning })...)
	}
}

// run calls the functions of a lint that need no merge.
func (l *Linter) run(one lint) {
	values := []*yamltree.Node{l.w.Params(), l.w.DefaultOutputs()}
	for _, img := range l.plan.Images() {
		for _, doc := range img.Documents() {
			if values = append(values, doc); one.document != nil {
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

// warning makes a warning. The first label is its primary place.
func warning(code diag.Code, message, help string, labels ...diag.Label) diag.Diagnostic {
	return diag.Diagnostic{Severity: diag.Warning, Code: code, Message: message, Help: help, Labels: labels}
}
