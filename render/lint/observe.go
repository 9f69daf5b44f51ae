package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// pathState caches what the linter has computed for one merge path.
type pathState struct {
	facts   map[*yamltree.Node][]*facts // an alias can bring a node into several contributions
	classes map[string]*itemClass       // by the result of [yamltree.AppendData]
	pattern yamltree.Path               // the path below `config`; set only if it has rechecks
}

// facts describes one contribution to a path. It is computed once, however many cells have the contribution.
type facts struct {
	contribution directives.Contribution
	node         *yamltree.Node // without `$default` and `$force` around it
	// pending identifies its directives that have had no effect in any cell so far.
	pending    []effectKey
	hasTarget  bool                 // it had an inherited value in some cell
	hasRecheck map[source.Span]bool // by the span of the merged value

	displaces  bool // it is a `$set`, `$replace` or `$unset`
	setsScalar bool // it is a `$set` of a scalar
	isDefault  bool // it is a default list or map
	forces     bool // it has a forced value
	hasDefault bool // it is or contains a default value
	isEmpty    bool // it is a `[]` or `{}` without a warning so far

	items       []item
	negations   []*yamltree.Node // items that begin with `-` or `!`
	removed     []*itemClass     // the items that it only names, as `$remove` does
	onlyAdds    bool             // it puts plain items before or after a list, and does nothing else
	reshapes    bool             // it may produce items that differ from the written ones
	needsReplay bool             // only a replay of the current merge can tell whether it repeats an item
}

// observeMerge calls the lints for one merge of a path. A path has far more merges than contributions, so it replays a
// merge only while the replay can reveal something new.
func (l *Linter) observeMerge(p directives.Place) {
	l.mu.Lock()
	defer l.mu.Unlock()
	all := l.factsAt(p)
	for i := range l.lints {
		if hook := l.lints[i].merge; hook != nil {
			hook(l, p, all)
		}
	}
	undecided := map[*yamltree.Node]*facts{}
	for i, f := range all {
		f.pending = slices.DeleteFunc(f.pending, func(q effectKey) bool { return l.effectOf(q).effective })
		if len(f.pending) > 0 || f.needsReplay || f.isEmpty && i > 0 && mayFailToClear(p, f.node) {
			undecided[f.node] = f
		}
	}
	if len(undecided) == 0 && !precedenceMatters(all) {
		return
	}
	l.runReplayHooks(p, p.Replay(func(c directives.Contribution) bool { return undecided[c.Node] != nil }), undecided)
}

// runReplayHooks calls the precedence hooks with all events of a replayed merge, and the effect hooks with the events
// of the contributions in undecided.
func (l *Linter) runReplayHooks(p directives.Place, events []directives.Event, undecided map[*yamltree.Node]*facts) {
	for _, one := range l.lints {
		if one.precedence != nil {
			one.precedence(l, p, events)
		}
		for i := 0; one.effect != nil && i < len(events); i++ {
			if f := undecided[events[i].Node]; f != nil {
				one.effect(l, events[i], f)
			}
		}
	}
}

// precedenceMatters reports whether priorities or equal ranks may decide between the contributions in a surprising way.
func precedenceMatters(all []*facts) bool {
	if !slices.ContainsFunc(all, func(f *facts) bool { return f.node.Kind != yamltree.Map || isEdit(f.node) }) {
		return false // maps are merged, whatever their priorities
	}
	var forced bool
	var lastSet *directives.Layer
	for _, f := range all {
		layer := f.contribution.Layer
		if f.isDefault && len(all) > 1 || forced && f.displaces ||
			f.setsScalar && lastSet != nil && lastSet.Rank == layer.Rank {
			return true
		}
		forced = forced || f.forces
		if f.setsScalar {
			lastSet = layer
		}
	}
	return false
}

// factsAt returns the facts of each contribution to p, and caches them. The next call overwrites the slice.
func (l *Linter) factsAt(p directives.Place) []*facts {
	state := l.paths[p.Path()]
	if state == nil {
		state = &pathState{facts: map[*yamltree.Node][]*facts{}, classes: map[string]*itemClass{}}
		l.paths[p.Path()] = state
	}
	l.factsBuf = l.factsBuf[:0]
	for _, c := range p.Contributions() {
		cached := state.facts[c.Node]
		i := slices.IndexFunc(cached, func(f *facts) bool { return f.contribution == c })
		if i < 0 {
			i = len(cached)
			cached = append(cached, l.newFacts(c))
			state.indexItems(cached[i])
			state.facts[c.Node] = cached
		}
		l.factsBuf = append(l.factsBuf, cached[i])
	}
	return l.factsBuf
}

// newFacts computes the facts of c, except those about list items. It also marks the `$insert` anchors of c as matched.
func (l *Linter) newFacts(c directives.Contribution) *facts {
	n := c.Node
	isDefault := c.Priority == directives.Default
	for n.Get(directives.KeyDefault) != nil || n.Get(directives.KeyForce) != nil {
		isDefault = n.Get(directives.KeyDefault) != nil
		n = n.Entries[0].Value
	}
	f := &facts{
		contribution: c, node: n, pending: effectKeys(n), displaces: directives.Displaces(n),
		setsScalar: n.Get(directives.KeySet) != nil && directives.Visible(n).Kind == yamltree.Scalar,
		isDefault:  isDefault && n.Kind != yamltree.Scalar,
		forces:     c.Priority == directives.Forced || containsDirective(c.Node, directives.KeyForce),
		hasDefault: c.Priority == directives.Default || containsDirective(c.Node, directives.KeyDefault),
		isEmpty:    isEmptyLiteral(n),
	}
	for _, anchor := range directives.Anchors(n.Get(directives.KeyInsert)) {
		// a path with a wrong anchor is not observed
		l.effectOf(effectKey{directives.CodeAnchor, anchor.Span}).effective = true
	}
	return f
}

// effectKeys returns a key for each part of the contribution n that may have no effect: a `$set`, each item of a
// `$remove`, and the key of a `$merge`.
func effectKeys(n *yamltree.Node) []effectKey {
	var out []effectKey
	if n.Get(directives.KeySet) != nil {
		out = append(out, effectKey{render.CodeIdleSet, directives.Visible(n).Span})
	}
	for _, item := range n.Get(directives.KeyRemove).List() {
		out = append(out, effectKey{render.CodeRemoveUnmatched, item.Span})
	}
	if key := n.Get(directives.KeyMerge).Get("key"); key != nil {
		out = append(out, effectKey{render.CodeKeyNowhere, key.Span})
	}
	return out
}

// containsDirective reports whether tree, or a map nested in it, has the directive name. It does not search lists.
func containsDirective(tree *yamltree.Node, name string) bool {
	return tree.Has(yamltree.HasDirective) &&
		slices.ContainsFunc(tree.Entries, func(e yamltree.Entry) bool {
			return e.Key.Name == name || containsDirective(e.Value, name)
		})
}
