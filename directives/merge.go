package directives

import (
	"slices"

	"tailor/internal/yamltree"
)

// Layer is a document that takes part in a merge: an image definition or a fragment. Cells that share a Layer share the
// work on it.
type Layer struct {
	// Root is the document with its includes replaced, see [Includer]; nil when it is empty.
	Root *yamltree.Node
	// Reason says when the layer applies, such as `edition=pro`.
	Reason string
	// Rank is equal for fragments whose relative order depends only on the order of values in `matrix:`. Under `scalar:
	// last`, layers of equal rank cannot override each other.
	Rank int
}

// Priority decides which contributions to a path take part.
type Priority uint8

// The priorities. A value without a marker around it is Plain.
const (
	none Priority = iota // below every priority; as a minimum, no restriction
	Default
	Plain
	Forced
)

// Contribution is the value or directive that one layer has at a path.
type Contribution struct {
	Node  *yamltree.Node
	Layer *Layer
	// Priority is that of the innermost `$default` or `$force` around the node.
	Priority Priority
	// minPriority is the lowest priority that a value inside Node needs to take part in the merge. It is none unless a
	// `$set`, `$replace` or `$unset` displaced part of Node: then it is Forced if Node was written before that
	// directive, and Plain if after it.
	minPriority Priority
}

// Merger merges the layers of one cell after the other. It is not safe for concurrent use.
type Merger struct {
	// Observe, if set, is called for the paths that merge without faults. Results are cached, so it is usually called
	// only once for the same contributions. It is not called for a single contribution without directives (unless a
	// policy may apply at or below the path), nor for plain maps unless they are list items or empty.
	Observe func(Place)

	root  *pathState
	table []Directive

	// Buffers that are reused from one merge to the next.
	fromBuf []Contribution
	itemBuf []item
}

// New makes a Merger. The policies say how plain values combine at some paths; later ones win.
func New(policies []Policy) *Merger {
	return &Merger{root: newRootState(policies), table: Table()}
}

// Merge merges layers, each onto the ones before it. The result is nil when all are empty.
func (m *Merger) Merge(layers []*Layer) (*yamltree.Node, []Fault) {
	from := appendContributions(m.fromBuf[:0], layers)
	m.fromBuf = nil
	r := m.merge(m.root, from)
	m.fromBuf = from
	return r.node, r.faults
}

// appendContributions appends the root of each non-empty layer to out, as a plain contribution.
func appendContributions(out []Contribution, layers []*Layer) []Contribution {
	out = slices.Grow(out, len(layers))
	for _, l := range layers {
		if l.Root != nil {
			out = append(out, Contribution{Node: l.Root, Layer: l, Priority: Plain})
		}
	}
	return out
}

// result is the merged value of a path.
type result struct {
	node *yamltree.Node // nil if the path has no value
	// introducedAt is the index of the contribution that introduced the value: the first one after the value was last
	// unset. It determines the position of the key in its map.
	introducedAt int
	faults       []Fault // at the path and below
	// observed is false if the result was computed while Observe was nil, as it is during a replay.
	observed bool
}

// merge returns the merged value of the contributions in from, and calls Observe. It caches recent results in at.
func (m *Merger) merge(at *pathState, from []Contribution) result {
	if len(from) == 1 && from[0].needsNoMerge() && len(at.policies) == 0 {
		return result{node: from[0].Node}
	}
	hash := hashOf(from)
	if cached, ok := at.cachedResult(hash, from); ok && (cached.observed || m.Observe == nil) {
		return cached
	}
	r := m.resolve(at, from)
	r.observed = m.Observe != nil
	at.storeResult(hash, from, r)
	if p := (Place{m, at, from, r.node}); m.Observe != nil && len(r.faults) == 0 && p.shouldObserve() {
		m.Observe(p)
	}
	return r
}

// needsNoMerge reports whether c.Node can be used unchanged when c is the only contribution: it contains no directives,
// and none of it was displaced.
func (c Contribution) needsNoMerge() bool {
	return !c.Node.Has(yamltree.HasDirective) && c.Priority >= c.minPriority
}

// resolve is the uncached part of merge. It applies `$set`, `$replace` and `$unset`, which remove the contributions
// before them, and combines the survivors.
func (m *Merger) resolve(at *pathState, from []Contribution) result {
	if !slices.ContainsFunc(from, Contribution.needsResolving) {
		return m.combine(at, from)
	}
	s := m.findSurvivors(at, from, nil)
	r := m.combine(at, s.kept)
	r.introducedAt = s.introducedAt
	// A forced value outranks all others, so conflicts between them do not matter.
	forced := slices.ContainsFunc(s.kept,
		func(c Contribution) bool { return c.Priority == Forced && c.Kind() != yamltree.Map })
	if !forced {
		r.faults = slices.Concat(s.faults, r.faults)
	}
	return r
}

// needsResolving reports whether c must pass through findSurvivors before it can be combined: it has a `$default`,
// `$force` or `$use`, displaces earlier contributions, or was itself partly displaced.
func (c Contribution) needsResolving() bool {
	if !c.Node.Has(yamltree.HasDirective) {
		return c.minPriority != none
	}
	bare, displaces := c.unwrap()
	return c.minPriority != none || bare.Node != c.Node || displaces != "" || c.Node.Get(KeyUse) != nil
}

// combine merges contributions that are plain values or list edits. It drops the outranked ones, and reports a conflict
// if the rest differ in kind.
func (m *Merger) combine(at *pathState, all []Contribution) result {
	if len(all) == 0 {
		return result{}
	}
	from := all
	uniform := areUniform(all)
	if !uniform {
		from = dropOutranked(all)
	}
	kind := from[0].Kind()
	switch {
	case !uniform && slices.ContainsFunc(from, func(c Contribution) bool { return c.Kind() != kind }):
		return result{node: from[0].Node, faults: []Fault{conflictFault(at, from)}}
	case kind == yamltree.Map:
		return m.mergeMaps(at, from)
	case kind == yamltree.List:
		return m.mergeLists(at, from)
	}
	return mergeScalars(at, from)
}

// areUniform reports whether all contributions have the same priority and the same kind.
func areUniform(all []Contribution) bool {
	priority := all[0].Priority
	kind := all[0].Kind()
	for i := range all {
		if all[i].Priority != priority || all[i].Kind() != kind {
			return false
		}
	}
	return true
}

// dropOutranked returns the contributions that have the highest priority. If the winner is a map, all other maps are
// kept too, because they may have other keys. A default list and its edits are kept or dropped together.
func dropOutranked(all []Contribution) []Contribution {
	if areUniform(all) {
		return all
	}
	switch start, end := defaultListRange(all); {
	case end == len(all):
		return all
	case all[end].highestPriority(none) > Default:
		all = slices.Concat(all[:start], all[end:])
	}
	top := none
	kind := yamltree.Map
	for _, c := range all {
		if p := c.highestPriority(none); p > top {
			top = p
			kind = c.Kind()
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(c Contribution) bool {
		bothMaps := kind == yamltree.Map && c.Kind() == kind
		plainEmptyMap := top == Plain && c.isEmptyMap() // it outranks nothing, but conflicts with another plain value
		return c.highestPriority(none) != top && !bothMaps && !plainEmptyMap
	})
}

// defaultListRange returns the range all[start:end] that makes up a `$default` list, or 0, 0 if no such list precedes
// the other values. The range includes the following edits for which addsItems is false, such as `$remove`: they are
// discarded with the default when a plain value overrides it.
func defaultListRange(all []Contribution) (start, end int) {
	start = -1
	for ; end < len(all); end++ {
		c := all[end]
		isDefault := c.Priority == Default
		if c.Kind() != yamltree.List || c.Priority == Forced || !isDefault && c.addsItems() {
			break
		}
		if isDefault && start < 0 {
			start = end
		}
	}
	if start < 0 {
		return 0, 0
	}
	return start, end
}

// mergeScalars merges scalars, which must be equal unless the policy `scalar: last` lets the last one win. Even then, a
// different value in another layer of the same rank is an error.
func mergeScalars(at *pathState, from []Contribution) result {
	last := from[len(from)-1]
	differs := func(c Contribution) bool { return !yamltree.SameScalar(c.Node, last.Node) }
	first := len(from) - 1 // where the last value was first written
	for first > 0 && !differs(from[first-1]) {
		first--
	}
	if first > 0 && !at.lastWins {
		return result{node: from[0].Node, faults: []Fault{conflictFault(at, from)}}
	}
	r := result{node: from[first].Node}
	tied := func(c Contribution) bool {
		return differs(c) && c.Layer != last.Layer && c.Layer.Rank == last.Layer.Rank
	}
	if i := slices.IndexFunc(from, tied); i >= 0 {
		r.faults = []Fault{unorderedFault(at, []Contribution{from[i], last})}
	}
	return r
}

// mergeMaps merges maps key by key. Keys are ordered by their first occurrence; a key that was unset and added again is
// ordered by where it was added again.
func (m *Merger) mergeMaps(at *pathState, from []Contribution) result {
	keys := at.keys[:0]
	seq := 0
	for _, c := range from {
		for _, e := range c.Node.Entries {
			if e.Key.Name == KeyUse {
				continue // its parts are contributions of their own
			}
			k := at.keyState(e.Key.Name)
			if len(k.from) == 0 {
				keys = append(keys, k)
			}
			k.from = append(k.from, Contribution{e.Value, c.Layer, c.Priority, c.minPriority})
			k.occurrences = append(k.occurrences, keyOccurrence{e.Key, seq})
			seq++
		}
	}
	at.keys = keys
	var faults []Fault
	entries := make([]yamltree.Entry, 0, len(keys))
	order := at.order[:0]
	for _, k := range keys {
		r := m.merge(k, k.from)
		faults = append(faults, r.faults...)
		if r.node != nil {
			first := k.occurrences[r.introducedAt]
			order = append(order, first.seq)
			entries = append(entries, yamltree.Entry{Key: first.key, Value: r.node})
			// restore the order if a key was unset and added again
			for i := len(order) - 1; i > 0 && order[i-1] > order[i]; i-- {
				order[i-1], order[i] = order[i], order[i-1]
				entries[i-1], entries[i] = entries[i], entries[i-1]
			}
		}
		k.from = k.from[:0]
		k.occurrences = k.occurrences[:0]
	}
	at.order = order
	return result{node: inheritVia(from[0].Node, yamltree.NewMap(entries, from[0].Node.Span)), faults: faults}
}

// inheritVia copies the include chain (Via) of first to n, a new node derived from it, and returns n.
func inheritVia(first, n *yamltree.Node) *yamltree.Node {
	n.Via = first.Via
	return n
}

// Kind returns the kind of the value that the contribution makes or edits.
func (c Contribution) Kind() yamltree.Kind {
	if c.Node.Has(yamltree.HasDirective) && IsDirective(c.Node) {
		return yamltree.List // only edits of lists are left when kinds are compared
	}
	return c.Node.Kind
}

// isEmptyMap reports whether c is `{}` with plain priority.
func (c Contribution) isEmptyMap() bool {
	return c.Node.Kind == yamltree.Map && len(c.Node.Entries) == 0 && c.Priority == Plain
}

// addsItems reports whether c, a contribution to a list, is a plain list or has `$prepend`, `$append` or `$union`.
// Other edits, such as `$remove`, only modify an inherited list.
func (c Contribution) addsItems() bool {
	return !IsDirective(c.Node) ||
		slices.ContainsFunc(c.Node.Entries, func(e yamltree.Entry) bool { return lookupDirective(e.Key.Name).addsItems })
}
