package directives

import (
	"cmp"
	"math"
	"reflect"
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// pathState is the Merger's state for one path of the merged tree: its policies, its cache of recent results, and
// scratch buffers. The states form a tree that grows as paths are visited, and is reused for all cells.
type pathState struct {
	path         string
	nearestKey   string                // the last key of path
	children     map[string]*pathState // by map key
	anyItem      *pathState            // shared by all list items that are not in itemsByIndex
	itemsByIndex map[int]*pathState    // for the list indexes that a policy names
	cache        []cacheEntry          // ring buffer of recent results
	newest       int                   // index of the newest entry of cache

	policies   []policyCursor // those that may match this path or one below it
	listPolicy Policy         // zero if no list policy matches
	lastWins   bool           // a later scalar overrides an earlier one

	// Scratch buffers for merging the parent map: the contributions to this key, and the key's occurrence in each.
	from        []Contribution
	occurrences []keyOccurrence
	// Scratch buffers for merging the map at this path: the states of its keys, and the seq of each merged entry.
	keys  []*pathState
	order []int
}

// keyOccurrence is a map key as written in one contribution.
type keyOccurrence struct {
	key *yamltree.Key
	seq int // position among the entries of all contributions to the map
}

// policyCursor is a policy and the progress of matching its pattern against a path.
type policyCursor struct {
	policy *Policy
	cursor yamltree.Cursor
}

// newRootState returns the state of the document root, with policies attached to its key `config`.
func newRootState(policies []Policy) *pathState {
	root := &pathState{}
	if len(policies) == 0 {
		return root
	}
	config := root.keyState("config") // the patterns of policies start below it
	for i := range policies {
		config.addPolicy(policyCursor{&policies[i], policies[i].At.Start()})
	}
	root.policies = config.policies // disables the fast path of merge, which would skip the policies
	return root
}

// addPolicy records a policy that may match p or a path below it, and applies its settings if it matches p itself.
// Later policies override earlier ones.
func (p *pathState) addPolicy(a policyCursor) {
	if a.cursor.Lost() {
		return
	}
	p.policies = append(p.policies, a)
	if !a.cursor.Matches() {
		return
	}
	if a.policy.List != "" {
		p.listPolicy = *a.policy
	}
	if a.policy.HasScalar {
		p.lastWins = a.policy.Last
	}
}

// keyState returns the state of the map key name below p, creating it on first use.
func (p *pathState) keyState(name string) *pathState {
	if known := p.children[name]; known != nil {
		return known
	}
	if p.children == nil {
		p.children = map[string]*pathState{}
	}
	step := yamltree.Step{Key: name, Index: -1}
	p.children[name] = p.newChild(step, name, step.Below(p.path))
	return p.children[name]
}

// anyPosition is the placeholder index for list items whose index no policy names.
const anyPosition = math.MaxInt

// itemState returns the state of the list item at position. All items share one state, except those whose index a
// policy names.
func (p *pathState) itemState(position int) *pathState {
	if p.anyItem == nil {
		p.anyItem = p.newItemState(anyPosition)
		p.itemsByIndex = map[int]*pathState{}
		for _, a := range p.policies {
			for _, s := range a.policy.At {
				if s.Wild == yamltree.One && s.Index >= 0 && p.itemsByIndex[s.Index] == nil {
					p.itemsByIndex[s.Index] = p.newItemState(s.Index)
				}
			}
		}
	}
	if len(p.itemsByIndex) == 0 {
		return p.anyItem
	}
	return cmp.Or(p.itemsByIndex[position], p.anyItem)
}

// newItemState creates the state of the list item at position, which may be anyPosition. Its path ends in `[*]` for
// every position.
func (p *pathState) newItemState(position int) *pathState {
	return p.newChild(yamltree.Step{Index: position}, p.nearestKey, p.path+"[*]")
}

// newChild creates the state one step s below p, with those policies of p that can still match.
func (p *pathState) newChild(s yamltree.Step, name, path string) *pathState {
	child := &pathState{path: path, nearestKey: name}
	for _, a := range p.policies {
		child.addPolicy(policyCursor{a.policy, a.cursor.Down(s)})
	}
	return child
}

// cacheEntry is a cached result and the contributions that it was merged from.
type cacheEntry struct {
	hash   uint64 // of from
	from   []Contribution
	result result
}

// cacheSize is the number of results cached for each path. Cells share most with their neighbors, so a small cache is
// enough. It must be a power of two.
const cacheSize = 32

// cachedResult returns the cached result for the contributions in from, if there is one. hash must be hashOf(from).
func (p *pathState) cachedResult(hash uint64, from []Contribution) (result, bool) {
	for i := range p.cache { // the latest first
		if entry := &p.cache[(p.newest-i)&(cacheSize-1)]; entry.hash == hash && slices.Equal(entry.from, from) {
			return entry.result, true
		}
	}
	return result{}, false
}

// hashOf returns a cheap hash of contributions, computed from the addresses of their nodes.
func hashOf(from []Contribution) (hash uint64) {
	for _, c := range from {
		hash = 31*hash + uint64(reflect.ValueOf(c.Node).Pointer())
	}
	return hash
}

// storeResult caches r as the result for from, evicting the oldest entry if the cache is full.
func (p *pathState) storeResult(hash uint64, from []Contribution, r result) {
	p.newest = (p.newest + 1) % cacheSize
	if p.newest >= len(p.cache) {
		p.newest = len(p.cache)
		p.cache = append(p.cache, cacheEntry{})
	}
	to := &p.cache[p.newest]
	to.hash = hash
	to.from = append(to.from[:0], from...)
	to.result = r
}

// Policy is an entry of `merge:`. It says how plain contributions combine at some paths. docs/reference/merge.md
// describes it.
type Policy struct {
	At yamltree.Path // the pattern of the paths, relative to `config`
	// List is one of the List constants, such as [ListAppend], or "" if the policy does not apply to lists.
	List string
	// Keys are the map keys that identify an item under [ListKey].
	Keys []string
	// Last lets a later scalar override an earlier one. It is ignored unless HasScalar reports that the policy has a
	// `scalar:` setting.
	Last, HasScalar bool
	Span            source.Span
}

// The values of `list:`.
const (
	ListAppend  = "append"
	ListSet     = "set"
	ListReplace = "replace"
	ListIndex   = "index"
	ListKey     = "key"
)
