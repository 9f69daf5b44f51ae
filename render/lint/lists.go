package lint

import (
	"cmp"
	"maps"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// removeTargets collects the items of every inherited list that one `$remove` was applied to, in any cell.
type removeTargets struct {
	inherited []*yamltree.Node
	seen      map[source.Span]bool // the spans in inherited; nil until a second, different list is added
}

// add adds the items of list that r does not have yet.
func (r *removeTargets) add(list []*yamltree.Node) {
	if len(r.inherited) == 0 || slices.Equal(r.inherited, list) {
		r.inherited = slices.Clip(list)
		return
	}
	if r.seen == nil {
		r.seen = map[source.Span]bool{}
		for _, n := range r.inherited {
			r.seen[n.Span] = true
		}
	}
	for _, n := range list {
		if !r.seen[n.Span] {
			r.seen[n.Span] = true
			r.inherited = append(r.inherited, n)
		}
	}
}

// recordRemoves records which items of a `$remove` match in one cell. While any item is unmatched, it also collects the
// inherited items, for suggestions.
func (l *Linter) recordRemoves(e directives.Event, _ *facts) {
	remove := e.Node.Get(directives.KeyRemove)
	if remove == nil || e.Outranked {
		return
	}
	gone := directives.NewFinder(e.Gone)
	allMatched := true
	for _, item := range remove.Items {
		q := effectKey{render.CodeRemoveUnmatched, item.Span}
		l.effectOf(q).effective = l.effectOf(q).effective || len(gone.Find(item)) > 0
		allMatched = allMatched && l.effectOf(q).effective
	}
	if allMatched {
		delete(l.removals, remove)
		return
	}
	if l.removals[remove] == nil {
		l.removals[remove] = &removeTargets{}
	}
	l.removals[remove].add(e.Before.List())
}

// unmatchedRemoves defers a warning for each `$remove` item that matches nothing in any cell. The warning becomes an
// error if a search within the suggestion budget finds the item spelled differently in the list.
func (l *Linter) unmatchedRemoves() {
	bySpan := func(a, b *yamltree.Node) int { return a.Span.Compare(b.Span) }
	for _, remove := range slices.SortedFunc(maps.Keys(l.removals), bySpan) {
		inherited := l.removals[remove].inherited
		if !l.spendBudget(distanceCost * len(inherited)) {
			inherited = nil
		}
		inherited = slices.SortedFunc(slices.Values(inherited), bySpan)
		finder := directives.NewFinder(inherited)
		for _, item := range remove.Items {
			if l.effectOf(effectKey{render.CodeRemoveUnmatched, item.Span}).effective {
				continue
			}
			d := warning(render.CodeRemoveUnmatched, "this `$remove` item matches nothing in any cell",
				"write the item exactly as it was added, including any `${...}`, or remove it", item.Label(""))
			if other := finder.Respelled(item); other != nil {
				d.Severity = diag.Error
				d.Help = directives.Meant(other)
				d.Labels = append(d.Labels, other.Label("written like this in the list"))
			} else if len(remove.Items)*len(inherited) < maxSuggestionPairs {
				d.Notes = didYouMeanNotes(cmp.Or(finder.Near(item), suggestMatch(item, inherited)))
			}
			l.deferWarning(d)
		}
	}
}

// maxSuggestionPairs limits the search for similar names for one `$remove`: its items times the inherited items must be
// fewer than this.
const maxSuggestionPairs = 100_000

// checkMergeKey warns of a `$merge` by a key that no inherited item has in any cell.
func (l *Linter) checkMergeKey(e directives.Event, _ *facts) {
	key := e.Node.Get(directives.KeyMerge).Get("key")
	if key == nil || e.Before == nil || len(e.Before.Items) == 0 {
		return
	}
	has := true
	key.Walk(func(name *yamltree.Node) {
		hasName := func(n *yamltree.Node) bool { return n.Get(name.Value) != nil }
		has = has && (name.Kind == yamltree.List || slices.ContainsFunc(e.Before.Items, hasName))
	})
	l.recordEffect(has, render.CodeKeyNowhere, key, "no list item has this key, so nothing is merged",
		"name a key that the items have, write `index: 0` to merge by position, or `$append` the items")
}
