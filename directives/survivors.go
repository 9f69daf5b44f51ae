package directives

import (
	"slices"
	"strings"

	"tailor/internal/yamltree"
)

// survivors collects the contributions to a path that no `$set`, `$replace` or `$unset` removed. They are all plain
// values or list edits: `$default` and `$force` are converted to priorities, and each part of a `$use` becomes a
// contribution before the map that uses it.
type survivors struct {
	*Merger

	at           *pathState
	kept         []Contribution
	introducedAt int // see result.introducedAt
	// displaced is true after a `$set`, `$replace` or `$unset`, which also outranks defaults that come later.
	displaced bool
	usedParts map[partKey]bool
	faults    []Fault
	onEvent   func(Event) // called for each contribution; may be nil
}

// partKey identifies a part that was merged into a map with `$use`. A part is merged once, and once more if all but its
// forced values were displaced.
type partKey struct {
	id     string // identifies the file and its params
	forced bool   // only its forced values were merged
}

// findSurvivors processes the contributions in from in order, and returns those that are not displaced. If onEvent is
// not nil, it is called for each contribution and each part.
func (m *Merger) findSurvivors(at *pathState, from []Contribution, onEvent func(Event)) *survivors {
	s := &survivors{Merger: m, at: at, kept: make([]Contribution, 0, len(from)), onEvent: onEvent}
	for i, c := range from {
		wasEmpty := len(s.kept) == 0
		s.add(c)
		if wasEmpty && len(s.kept) > 0 {
			s.introducedAt = i
		}
	}
	return s
}

// add processes the next contribution to the path. After a `$set`, `$replace` or `$unset`, the defaults in c are
// ignored.
func (s *survivors) add(c Contribution) {
	if s.displaced {
		c.minPriority = max(c.minPriority, Plain)
	}
	s.apply(c)
}

// apply displaces the earlier contributions if c is a `$set`, `$replace` or `$unset`. Otherwise it keeps c, after the
// parts that c uses.
func (s *survivors) apply(c Contribution) {
	c, name := c.unwrap()
	if name != "" {
		s.emit(Event{Contribution: c, Directive: name})
		s.displace(c, name)
		return
	}
	if use := c.Node.Get(KeyUse); use != nil {
		for _, e := range use.Entries {
			p := partKey{e.Key.Name, c.minPriority == Forced}
			if len(e.Value.Entries) == 0 {
				continue
			}
			if s.usedParts[p] {
				s.emit(Event{Contribution: Contribution{partPathNode(e), c.Layer, Plain, none}, Repeated: true})
				continue
			}
			if s.usedParts == nil {
				s.usedParts = map[partKey]bool{}
			}
			s.usedParts[p] = true
			s.apply(Contribution{e.Value, c.Layer, c.Priority, c.minPriority})
		}
		c.Node = inheritVia(c.Node, yamltree.NewMap(c.Node.Entries[1:], c.Node.Span)) // without its parts
		if len(c.Node.Entries) == 0 && len(s.kept) > 0 {
			return
		}
	}
	s.emit(Event{Contribution: c})
	s.keep(c)
}

func (s *survivors) emit(e Event) {
	if s.onEvent != nil {
		s.onEvent(e)
	}
}

// partPathNode returns a scalar with the path of part as it is written in the `$use`, without quotes.
func partPathNode(part yamltree.Entry) *yamltree.Node {
	return yamltree.NewScalar(strings.Trim(part.Key.Span.Text(), `"'`), yamltree.String, yamltree.Plain, part.Key.Span)
}

// keep appends c to s.kept, unless all values in c are below c.minPriority.
func (s *survivors) keep(c Contribution) {
	if c.minPriority != none && c.highestPriority(Plain) < c.minPriority {
		return
	}
	if !c.Node.Has(yamltree.HasDirective) {
		c.minPriority = none // all of it has one priority
	}
	s.kept = append(s.kept, c)
}

// displace applies c, which is the directive name: `$set`, `$replace` or `$unset`. Of the earlier contributions, only
// forced values are kept. Conflicts between the removed values are still reported, because nobody chose between them.
func (s *survivors) displace(c Contribution, name string) {
	if c.minPriority == Forced { // c was itself displaced, so only its forced values apply
		if name != KeyUnset {
			s.apply(Contribution{Node: c.Node.Entries[0].Value, Layer: c.Layer, Priority: Plain, minPriority: Forced})
		}
		return
	}
	previous := s.kept
	s.checkDisplaced(c, name)
	s.kept = nil
	s.usedParts = nil
	s.displaced = true
	if name != KeyUnset {
		onEvent := s.onEvent
		s.onEvent = nil // the event of the directive already covers its value
		s.apply(Contribution{Node: c.Node.Entries[0].Value, Layer: c.Layer, Priority: Plain})
		s.onEvent = onEvent
	}
	for _, old := range previous {
		old.minPriority = Forced
		s.keep(old)
	}
}

// checkDisplaced adds the conflicts between the plain values that a directive removes, and the conflict of a `$replace`
// with a value that is not a list.
func (s *survivors) checkDisplaced(by Contribution, name string) {
	start, end := defaultListRange(s.kept)
	left := slices.Concat(s.kept[:start], s.kept[end:])
	plain := make([]Contribution, 0, len(left))
	for _, c := range left {
		c.minPriority = max(c.minPriority, Plain)
		if c.highestPriority(Plain) >= Plain {
			plain = append(plain, c)
		}
	}
	merged := s.combine(s.at, plain)
	for _, f := range merged.faults {
		if !f.Unordered {
			s.faults = append(s.faults, f)
		}
	}
	if name == KeyReplace && merged.node != nil && merged.node.Kind != yamltree.List && len(merged.faults) == 0 {
		s.faults = append(s.faults, conflictFault(s.at, append(plain, by)))
	}
}

// unwrap strips `$default` and `$force` from c, and sets its Priority from the innermost one. If the remaining node is
// a `$set`, `$replace` or `$unset`, displaces is the name of that directive, else "".
func (c Contribution) unwrap() (_ Contribution, displaces string) {
	for isMarker(c.Node) {
		c.Priority = Default
		if c.Node.Entries[0].Key.Name == KeyForce {
			c.Priority = Forced
		}
		c.Node = c.Node.Entries[0].Value
	}
	switch {
	case IsUnset(c.Node):
		return c, KeyUnset
	case IsDirective(c.Node):
		switch name := c.Node.Entries[0].Key.Name; name {
		case KeySet, KeyReplace:
			return c, name
		}
	}
	return c, ""
}

// highestPriority returns the highest priority of any value in c, including nested maps and parts. empty is the
// priority to assume for a plain `{}`: none if it must not outrank a default, Plain if it is treated as a value.
func (c Contribution) highestPriority(empty Priority) Priority {
	c, name := c.unwrap()
	switch {
	case name == KeySet:
		return max(Plain, Contribution{Node: c.Node.Entries[0].Value, Priority: Plain}.highestPriority(empty))
	case name != "":
		return Plain
	case c.isEmptyMap():
		return empty
	case c.Node.Kind != yamltree.Map || IsDirective(c.Node) || len(c.Node.Entries) == 0:
		return c.Priority
	}
	top := none
	for _, e := range c.Node.Entries {
		if e.Key.Name != KeyUse {
			top = max(top, Contribution{Node: e.Value, Priority: c.Priority}.highestPriority(empty))
			continue
		}
		for _, part := range e.Value.Entries {
			top = max(top, Contribution{Node: part.Value, Priority: c.Priority}.highestPriority(empty))
		}
	}
	return top
}

// IsDirective reports whether n is a map of directives, that is, whether its first key starts with `$`. `$use` is
// excluded, because it appears among plain keys.
func IsDirective(n *yamltree.Node) bool {
	return n.Kind == yamltree.Map && len(n.Entries) > 0 && strings.HasPrefix(n.Entries[0].Key.Name, "$") &&
		n.Entries[0].Key.Name != KeyUse
}

// isMarker reports whether n is a priority marker: a `$default` or `$force`.
func isMarker(n *yamltree.Node) bool {
	return IsDirective(n) && (n.Entries[0].Key.Name == KeyDefault || n.Entries[0].Key.Name == KeyForce)
}

// IsUnset reports whether n is `$unset` or `{ $unset: true }`.
func IsUnset(n *yamltree.Node) bool {
	if n.Kind == yamltree.Scalar {
		return n.Style == yamltree.Plain && n.Value == KeyUnset
	}
	return IsDirective(n) && n.Entries[0].Key.Name == KeyUnset
}

// Body returns the value inside `$default`, `$force` and `$set`, and any other node as it is.
func Body(n *yamltree.Node) *yamltree.Node {
	for isMarker(n) || IsDirective(n) && n.Entries[0].Key.Name == KeySet {
		n = n.Entries[0].Value
	}
	return n
}
