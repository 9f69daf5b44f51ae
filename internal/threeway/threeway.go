// Package threeway joins two versions of a tree: a config as people have edited it, and as its sources give it now.
//
// There is no single common ancestor. For each value in which the two differ, [Merge] asks a [Past] what the value was
// when they last agreed about it. The side that has changed since then wins, unless the sources may have changed by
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

// Part finds one value in any version of the tree. It returns nil if that version lacks it.
type Part func(root *yamltree.Node) *yamltree.Node

// Past returns the last agreement of both sides about a part.
type Past func(Part) Agreement

// Agreement is what a value was when both sides last had it in common.
type Agreement struct {
	// Value is nil if both sides lacked it, or if it is not Known.
	Value *yamltree.Node
	Known bool
	// Doubt says why a later change of the sources may be an accident, or is "". Such a change counts as one of [Both].
	Doubt string
	// IsMutual extends the doubt to a change of the config.
	IsMutual bool
}

// Since is the past of two sides that both had one tree.
func Since(root *yamltree.Node) Past {
	return func(part Part) Agreement { return Agreement{Value: part(root), Known: true} }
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
	// Name is the path for people. For an item it is that of its list.
	Name string
	// Config and Sources are nil where the value is missing.
	Config, Sources *yamltree.Node
	Author          Author
	// IsOrder says that both values are lists whose items have another order.
	IsOrder bool
	// Doubt is that of the [Agreement]. It is empty if one side wins, and if both have really changed.
	Doubt string
}

// Merge returns the config with the changes that only the sources have made, and all differences.
func Merge(config, sources *yamltree.Node, past Past) (*yamltree.Node, []Difference) {
	m := merger{past: past}
	merged := m.value("", func(root *yamltree.Node) *yamltree.Node { return root }, config, sources)
	return merged, m.found
}

// By returns the differences of some authors.
func By(all []Difference, authors ...Author) []Difference {
	return slices.DeleteFunc(slices.Clone(all), func(d Difference) bool { return !slices.Contains(authors, d.Author) })
}

type merger struct {
	past  Past
	found []Difference
}

// value merges two values, of which one may be nil.
func (m *merger) value(name string, part Part, config, sources *yamltree.Node) *yamltree.Node {
	switch {
	case yamltree.Equal(config, sources):
		return config
	case config == nil || sources == nil || config.Kind != sources.Kind || config.Kind == yamltree.Scalar:
		old, d := m.past(part), Difference{Name: name, Config: config, Sources: sources}
		d.Author, d.Doubt = old.author(!yamltree.Equal(old.Value, config), !yamltree.Equal(old.Value, sources))
		if m.found = append(m.found, d); d.Author == Sources {
			return sources
		}
		return config
	case config.Kind == yamltree.List:
		return m.list(name, part, config, sources)
	}
	var entries []yamltree.Entry
	for _, e := range items.PairEntries(config, sources) {
		below := func(root *yamltree.Node) *yamltree.Node { return part(root).Get(e.Key) }
		owner := sources
		if e.New == nil {
			owner = config
		}
		if merged := m.value(yamltree.Path{}.Key(e.Key)[0].Below(name), below, e.Old, e.New); merged != nil {
			entries = append(entries, yamltree.Entry{Key: owner.Entries[owner.Index(e.Key)].Key, Value: merged})
		}
	}
	return yamltree.NewMap(entries, sources.Span)
}

// author returns who has changed a value since the agreement, and the Doubt of the [Difference].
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

// String says on one line what the config loses and gets if the sources win.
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

// Sides returns the values of the config and of the sources on one line each, "" for a missing one. Two texts start at
// the first line in which they differ.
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
			sides[i] = items.Line(n, width)
		}
	}
	return sides
}
