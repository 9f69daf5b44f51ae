package directives

import (
	"slices"
	"strings"

	"tailor/internal/yamltree"
)

// Place is a path and the contributions that were merged at it, as passed to [Merger.Observe]. It is valid only until
// Observe returns.
type Place struct {
	m     *Merger
	at    *pathState
	from  []Contribution
	value *yamltree.Node
}

// shouldObserve reports whether Observe is called for p. It is not if all contributions are maps with entries that are
// simply merged key by key, because the keys are observed themselves. Exceptions are a map that has a `$use` or was
// partly overridden, an empty result, and a list item with several contributions.
func (p Place) shouldObserve() bool {
	return p.value.Size() == 1 || len(p.from) > 1 && strings.HasSuffix(p.at.path, "[*]") ||
		slices.ContainsFunc(p.from, func(c Contribution) bool {
			return c.Kind() != yamltree.Map || c.minPriority != none || len(c.Node.Entries) == 0 ||
				c.Node.Has(yamltree.HasDirective) && c.Node.Get(KeyUse) != nil
		})
}

// Value returns the merged value, or nil.
func (p Place) Value() *yamltree.Node { return p.value }

// ListPolicy returns the policy for lists at the path, or the zero Policy.
func (p Place) ListPolicy() Policy { return p.at.listPolicy }

// Path returns the path, with `[*]` for the position of an item.
func (p Place) Path() string { return p.at.path }

// PlainLists returns the contributions when all of them are plain lists that are appended, else nil.
//
// Deprecated: Use [Place.Contributions] and [Place.Appends].
func (p Place) PlainLists() []*yamltree.Node {
	out := make([]*yamltree.Node, len(p.from))
	for i, c := range p.from {
		if c.Node.Kind != yamltree.List || c.Priority != Plain || c.minPriority != none || !p.Appends() {
			return nil
		}
		out[i] = c.Node
	}
	return out
}

// Appends reports whether plain lists are concatenated at the path, which is so unless a policy says otherwise.
func (p Place) Appends() bool {
	return p.at.listPolicy.List == "" || p.at.listPolicy.List == ListAppend
}

// Contributions returns what the layers say about the path, in order. Do not change or keep the slice.
func (p Place) Contributions() []Contribution { return p.from }

// Events returns what each contribution did.
func (p Place) Events() []Event { return p.Replay(everyEvent) }

// Replay is like [Place.Events], but sets Before, After and Gone only in the last event and in those whose contribution
// satisfies wanted. The other events cost about as much as merging their contributions.
func (p Place) Replay(wanted func(Contribution) bool) []Event {
	observe := p.m.Observe
	p.m.Observe = nil // the replay merges again
	defer func() { p.m.Observe = observe }()
	return (&history{m: p.m}).replay(p.at, p.from, wanted)
}

// everyEvent is the filter for [Place.Replay] that accepts every contribution.
func everyEvent(Contribution) bool { return true }
