package yamltree

import (
	"sync"
	"sync/atomic"
)

const (
	// smallMapKeys is the most entries that a small map has. A small map gets no index, and is always searched
	// linearly.
	smallMapKeys = 32
	// maxLinearSearches is how often a larger map is searched linearly before its index is built. Most merged maps are
	// searched for only one or two keys.
	maxLinearSearches = 16
)

// keyIndex maps the keys of a large map to their positions. It is built lazily, and is safe for concurrent use.
type keyIndex struct {
	entries   []Entry
	searches  atomic.Int64
	once      sync.Once
	positions map[string]int // index in entries plus 1, so that 0 means missing
}

// Index returns the position of a key among the entries, or -1.
func (n *Node) Index(name string) int {
	if x := n.index; x != nil && x.belongsTo(n) && x.searches.Add(1) > maxLinearSearches {
		x.once.Do(x.build)
		return x.positions[name] - 1
	}
	for i, e := range n.Entries {
		if e.Key.Name == name {
			return i
		}
	}
	return -1
}

// belongsTo reports whether x indexes the entries of n. It does not if n is a copy of a node whose Entries were
// replaced.
func (x *keyIndex) belongsTo(n *Node) bool {
	return len(x.entries) == len(n.Entries) && &x.entries[0] == &n.Entries[0]
}

func (x *keyIndex) build() {
	x.positions = make(map[string]int, len(x.entries))
	for i, e := range x.entries {
		x.positions[e.Key.Name] = i + 1
	}
}
