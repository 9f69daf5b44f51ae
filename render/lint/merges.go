package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/yamltree"
	"tailor/render"
)

// idleSet warns of a `$set` to the value that every cell inherits anyway.
func (l *Linter) idleSet(e directives.Event, _ *facts) {
	// Skip a `$set` that changes nothing only because the value is forced, or is removed later.
	if e.Directive == directives.KeySet && e.Holds {
		changes := e.Before == nil || !yamltree.Equal(e.Before, e.After) || !yamltree.Equal(e.Before, directives.Body(e.Node))
		help := "remove this key, or write the value without `$set` to get an error if the two ever differ"
		if e.Kind() != yamltree.Scalar { // without `$set`, its lists would be appended
			help = "remove this key, since the cells inherit the same value"
		}
		l.recordEffect(changes, render.CodeIdleSet, directives.Visible(e.Node),
			"this `$set` has no effect, because every cell already has this value", help)
	}
}

// unorderedSet warns of two fragments of equal rank that `$set` a scalar to different values.
func (l *Linter) unorderedSet(p directives.Place, events []directives.Event) {
	sets := slices.DeleteFunc(slices.Clone(events), func(e directives.Event) bool {
		return e.Directive != directives.KeySet
	})
	if len(sets) < 2 {
		return
	}
	last := sets[len(sets)-1]
	before := sets[len(sets)-2]
	if !isTie(before, last) {
		if len(sets) > 2 && isTie(sets[len(sets)-3], before) { // last settles it, even with the value that wins anyway
			l.effectOf(effectKey{render.CodeIdleSet, directives.Visible(last.Node).Span}).effective = true
			l.settlesTie[last.Node.Root()] = true
		}
		return
	}
	d := warning(render.CodeUnorderedSet, "two equally specific fragments set `"+p.Path()+"`",
		"`$set` the value in a more specific fragment, or remove it from one of these two",
		eventLabel(last, "wins"), eventLabel(before, "loses"))
	d.Notes = []string{"neither is more specific, so the result depends on how their paths are ordered"}
	l.report.Add(d)
}

// isTie reports whether a and b set different scalars in two fragments of equal rank.
func isTie(a, b directives.Event) bool {
	x, y := directives.Visible(a.Node), directives.Visible(b.Node)
	return a.Layer != b.Layer && a.Layer.Rank == b.Layer.Rank &&
		x.Kind == yamltree.Scalar && y.Kind == yamltree.Scalar && !yamltree.SameScalar(x, y)
}

// eventLabel returns a label at the value of e, with text and the reason why e's layer applies: "wins (edition=pro)".
func eventLabel(e directives.Event, text string) diag.Label {
	return directives.Visible(e.Node).Label(text + " (" + e.Layer.Reason + ")")
}

// defaultLost warns of a default list or map that another value replaces as a whole.
func (l *Linter) defaultLost(p directives.Place, events []directives.Event) {
	last := events[len(events)-1].After
	if last == nil || slices.ContainsFunc(events, func(e directives.Event) bool { return e.Directive != "" }) {
		return
	}
	winner := slices.IndexFunc(events, func(e directives.Event) bool { return e.Outranks })
	outranked := winner >= 0
	if !outranked {
		winner = slices.IndexFunc(events, func(e directives.Event) bool { return e.Holds })
	}
	lost := slices.IndexFunc(events, func(e directives.Event) bool {
		return (outranked || e.Outranked) && e.Priority == directives.Default && !e.Holds && e.Kind() != yamltree.Scalar &&
			(e.Kind() != last.Kind || last.Kind == yamltree.List)
	})
	if lost < 0 || winner < 0 || events[winner].Priority == directives.Forced && events[lost].Kind() == last.Kind {
		return
	}
	kind := events[lost].Kind()
	help := "remove the `$default` to merge both values, or use `$set` if you want to replace it"
	if kind == yamltree.List {
		help = "remove the `$default` to merge both lists, or use `$replace` if you want to replace the list"
	}
	d := warning(render.CodeLostDefault, "the default "+kind.String()+" at `"+p.Path()+"` is replaced, not merged", help,
		eventLabel(events[winner], "replaces it"), eventLabel(events[lost], "the default"))
	d.Path = p.Path()
	l.report.Add(d)
}

// checkForcedOverride warns of a `$set`, `$replace` or `$unset` that does not change a forced value.
func (l *Linter) checkForcedOverride(p directives.Place, events []directives.Event) {
	type value struct {
		path string
		at   diag.Label
	}
	var forced []value
	for _, e := range events {
		for i := 0; e.Directive != "" && i < len(forced); i++ {
			d := warning(render.CodeKeptForce, "`"+forced[i].path+"` cannot be overridden, because it has `$force`",
				"remove the `$force`, or remove this value", eventLabel(e, "has no effect"), forced[i].at)
			d.Path = forced[i].path
			l.report.Add(d)
		}
		directives.EachForced(e.Contribution, p.Path(), func(path string, n *yamltree.Node) {
			forced = append(forced, value{path, n.Label("forced here (" + e.Layer.Reason + ")")})
		})
	}
}
