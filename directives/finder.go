package directives

import (
	"slices"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// Finder finds the items of a list that an item of `$remove` or an anchor of `$insert` matches: by equality, or by a
// `$match` with a subset of the item's entries. It is not safe for concurrent use.
type Finder struct {
	items   []*yamltree.Node
	byValue map[string][]int // positions of items[:valuesIndexed], by dataKey
	byEntry map[string][]int // positions of items[:entriesIndexed], by entryKey; "" has them all
	folded  *Finder          // over the items after fold; created lazily

	scans, valuesIndexed, entriesIndexed int
}

// maxScans is the number of linear scans after which a Finder builds an index, which costs about as much as those
// scans.
const maxScans = 16

// NewFinder makes a Finder for the items of a merged list.
func NewFinder(items []*yamltree.Node) *Finder { return &Finder{items: items} }

// Find returns the positions of the items that item matches. item is a `$match`, or a value to compare for equality.
func (f *Finder) Find(item *yamltree.Node) []int {
	if !isMatch(item) {
		if item.Has(yamltree.HasDirective) { // evaluate its directives without an inherited value
			alone := Contribution{Node: item, Layer: &Layer{}, Priority: Plain}
			item = New(nil).merge(&pathState{}, []Contribution{alone}).node
		}
		return f.findEqual(item)
	}
	subset := item.Entries[0].Value
	matches := func(n *yamltree.Node) bool { return n.Kind == yamltree.Map && containsEntries(n, subset) }
	if f.scans < maxScans {
		return f.scan(matches)
	}
	return slices.DeleteFunc(slices.Clone(f.candidates(subset)), func(i int) bool { return !matches(f.items[i]) })
}

// scan returns the positions of the items that satisfy matches, by a linear search, and increments f.scans.
func (f *Finder) scan(matches func(*yamltree.Node) bool) (found []int) {
	f.scans++
	for i, n := range f.items {
		if matches(n) {
			found = append(found, i)
		}
	}
	return found
}

// findEqual returns the positions of the items that are equal to a value.
func (f *Finder) findEqual(value *yamltree.Node) []int {
	if f.scans < maxScans {
		return f.scan(func(n *yamltree.Node) bool { return yamltree.Equal(n, value) })
	}
	if f.byValue == nil {
		f.byValue = make(map[string][]int, len(f.items))
	}
	for ; f.valuesIndexed < len(f.items); f.valuesIndexed++ {
		key := dataKey(f.items[f.valuesIndexed])
		f.byValue[key] = append(f.byValue[key], f.valuesIndexed)
	}
	return f.byValue[dataKey(value)]
}

// candidates returns the positions of the items that may match subset, the map of a `$match`: those that have its
// rarest entry. Entries whose values are maps are ignored, because they can match partially.
func (f *Finder) candidates(subset *yamltree.Node) []int {
	if f.byEntry == nil {
		f.byEntry = map[string][]int{}
	}
	for ; f.entriesIndexed < len(f.items); f.entriesIndexed++ {
		f.byEntry[""] = append(f.byEntry[""], f.entriesIndexed)
		for _, e := range f.items[f.entriesIndexed].Entries {
			f.byEntry[entryKey(e)] = append(f.byEntry[entryKey(e)], f.entriesIndexed)
		}
	}
	fewest := f.byEntry[""]
	for _, e := range subset.Entries {
		if at := f.byEntry[entryKey(e)]; e.Value.Kind != yamltree.Map && len(at) < len(fewest) {
			fewest = at
		}
	}
	return fewest
}

// entryKey returns a map key that is the same for entries with the same name and equal values.
func entryKey(e yamltree.Entry) string { return e.Key.Name + "\x00" + dataKey(e.Value) }

// Respelled returns the first list item that item matches if letter case and the characters `-`, `_` and `.` are
// ignored, or nil.
func (f *Finder) Respelled(item *yamltree.Node) *yamltree.Node {
	if f.folded == nil || len(f.folded.items) < len(f.items) {
		items := make([]*yamltree.Node, len(f.items))
		for i, n := range f.items {
			items[i] = fold(n)
		}
		f.folded = NewFinder(items)
	}
	if at := f.folded.Find(fold(item)); len(at) > 0 {
		return f.items[at[0]]
	}
	return nil
}

// Meant returns the help text for an item that is probably a misspelling of the list item other.
func Meant(other *yamltree.Node) string {
	if other.Kind == yamltree.Scalar {
		return "did you mean `" + truncate(itemText(other)) + "`?"
	}
	return "spell it exactly like the item in the list"
}

// fold returns a copy of n with [diag.Fold] applied to each scalar value.
func fold(n *yamltree.Node) *yamltree.Node {
	switch n.Kind {
	case yamltree.Map:
		entries := slices.Clone(n.Entries)
		for i, e := range entries {
			entries[i].Value = fold(e.Value)
		}
		return yamltree.NewMap(entries, n.Span)
	case yamltree.List:
		items := slices.Clone(n.Items)
		for i, item := range items {
			items[i] = fold(item)
		}
		return yamltree.NewList(items, n.Span)
	default:
		return yamltree.NewScalar(diag.Fold(n.Value), n.Type, n.Style, n.Span)
	}
}

// Near returns the scalar in the list that item is most likely a misspelling of, as it is written between `[ ]`, or "".
func (f *Finder) Near(item *yamltree.Node) string {
	var names []string
	for _, n := range f.items {
		if n.Kind == yamltree.Scalar && item.Kind == yamltree.Scalar {
			names = append(names, n.Value)
		}
	}
	near := diag.Nearest(item.Value, names)
	for _, n := range f.items {
		if near != "" && n.Value == near {
			return itemText(n)
		}
	}
	return ""
}

// finder returns the Finder for the current items.
func (l *list) finder() *Finder {
	added := l.items[len(l.cachedFinder.items):]
	nodes := slices.Grow(l.cachedFinder.items, len(added))
	for _, it := range added {
		nodes = append(nodes, it.node)
	}
	l.cachedFinder.items = nodes
	return &l.cachedFinder
}

// findAll returns the sorted, distinct positions of the list items that match any of items, the items of a `$remove`.
func (l *list) findAll(items []*yamltree.Node) []int {
	var out []int
	finder := l.finder()
	seen := map[string]bool{}
	for _, n := range items {
		if key := dataKey(n); !seen[key] {
			seen[key] = true
			out = append(out, finder.Find(l.normalize(n))...)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// normalize returns n, an anchor or an item of `$remove`, as it would be after being added to the list, so that it can
// be compared with the items: policies may change the lists nested in it. A `$match` is returned unchanged.
func (l *list) normalize(n *yamltree.Node) *yamltree.Node {
	if isMatch(n) {
		return n
	}
	return l.newItem(n, anyPosition).node
}
