// Package threeway merges two versions of a tree: a config with manual edits, and the config that its sources render
// to.
//
// There is no single common ancestor. For each value in which the two differ, [Merge] asks a [History] what the value
// was when they last agreed about it. The side that has changed since then wins, unless the sources may have changed by
// accident.
//
// A value is a scalar, a key or an item that only one side has, or the order of a list.
package threeway

import (
	"fmt"
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/yamltree"
)

// Locator finds one value in any version of the tree, given the root of that version. It returns nil if that version
// lacks the value.
type Locator func(root *yamltree.Node) *yamltree.Node

// History returns the last [Agreement] of the two sides about the value that a Locator finds.
type History func(Locator) Agreement

// Agreement is what a value was when both sides last had it in common.
type Agreement struct {
	// Value is nil if both sides lacked it, or if it is not Known.
	Value *yamltree.Node
	Known bool
	// Doubt says why a later change of the sources may be an accident, or is "". Such a change is attributed to [Both].
	Doubt string
	// IsMutual makes Doubt apply to a change of the config as well.
	IsMutual bool
}

// Since returns the History of two sides whose common ancestor is root.
func Since(root *yamltree.Node) History {
	return func(locate Locator) Agreement { return Agreement{Value: locate(root), Known: true} }
}

// Author says who has changed a value.
type Author uint8

// The authors.
const (
	Unknown Author = iota
	Config
	Sources
	Both
)

// Difference is a value in which the sides differ.
type Difference struct {
	// Name is the path of the value, for messages. An item is named by the path of its list.
	Name string
	// Config and Sources are nil where the value is missing.
	Config, Sources *yamltree.Node
	Author          Author
	// IsOrder says that Config and Sources are lists whose common items are in a different order.
	IsOrder bool
	// Doubt is copied from the [Agreement]. It is empty if one side wins, or if both sides really changed the value.
	Doubt string
}

// Merge returns config with the changes applied that only the sources have made, and all differences between config and
// sources.
func Merge(config, sources *yamltree.Node, history History) (*yamltree.Node, []Difference) {
	m := merger{history: history}
	merged := m.mergeValue("", func(root *yamltree.Node) *yamltree.Node { return root }, config, sources)
	return merged, m.diffs
}

// FilterByAuthor returns the differences in all whose Author is one of authors.
func FilterByAuthor(all []Difference, authors ...Author) []Difference {
	return slices.DeleteFunc(slices.Clone(all), func(d Difference) bool { return !slices.Contains(authors, d.Author) })
}

// merger holds the state of one call of [Merge].
type merger struct {
	history History
	diffs   []Difference
}

// mergeValue merges the two versions of the value that locate finds, and records their differences under the path name.
// config or sources may be nil, and a nil result removes the value.
func (m *merger) mergeValue(name string, locate Locator, config, sources *yamltree.Node) *yamltree.Node {
	switch {
	case yamltree.Equal(config, sources):
		return config
	case config == nil || sources == nil || config.Kind != sources.Kind || config.Kind == yamltree.Scalar:
		old := m.history(locate)
		d := Difference{Name: name, Config: config, Sources: sources}
		d.Author, d.Doubt = old.author(!yamltree.Equal(old.Value, config), !yamltree.Equal(old.Value, sources))
		m.diffs = append(m.diffs, d)
		if d.Author == Sources {
			return sources
		}
		return config
	case config.Kind == yamltree.List:
		return m.mergeList(name, locate, config, sources)
	}
	var entries []yamltree.Entry
	for _, e := range items.PairEntries(config, sources) {
		locateChild := func(root *yamltree.Node) *yamltree.Node { return locate(root).Get(e.Key) }
		owner := sources
		if e.New == nil {
			owner = config
		}
		if merged := m.mergeValue(yamltree.Path{}.Key(e.Key)[0].Below(name), locateChild, e.Old, e.New); merged != nil {
			entries = append(entries, yamltree.Entry{Key: owner.Entries[owner.Index(e.Key)].Key, Value: merged})
		}
	}
	return yamltree.NewMap(entries, sources.Span)
}

// author returns who has changed the value since a, and the Doubt for its [Difference].
func (a Agreement) author(configChanged, sourcesChanged bool) (_ Author, doubt string) {
	switch {
	case !a.Known:
		return Unknown, a.Doubt
	case configChanged == sourcesChanged:
		return Both, ""
	case a.Doubt != "" && (sourcesChanged || a.IsMutual):
		return Both, a.Doubt
	case configChanged:
		return Config, ""
	}
	return Sources, ""
}

// String describes on one line how the config changes if the sources win, as in `os.hostname: -old +new`.
func (d Difference) String() string {
	if d.IsOrder {
		return d.Name + ": another order"
	}
	text := d.Name + ":"
	for i, side := range d.Sides() {
		if side != "" {
			text = fmt.Sprintf("%s %c%s", text, "-+"[i], side)
		}
	}
	return text
}

// Sides returns the values of the config and of the sources on one line each, or "" for a missing one. For two
// multi-line strings it shows the first line in which they differ.
func (d Difference) Sides() (sides [2]string) {
	const width = 60
	start := 0
	if d.Config != nil && d.Sources != nil {
		for line := range strings.Lines(d.Config.Value) {
			if !strings.HasSuffix(line, "\n") || !strings.HasPrefix(d.Sources.Value[start:], line) {
				break
			}
			start += len(line)
		}
	}
	for i, n := range []*yamltree.Node{d.Config, d.Sources} {
		if start > 0 {
			n = yamltree.NewString("... "+n.Value[start:], yamltree.Plain, n.Span)
		}
		if n != nil {
			sides[i] = items.BriefForDiff(n, width)
		}
	}
	return sides
}
