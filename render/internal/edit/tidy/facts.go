package tidy

import (
	"cmp"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// fact is a value that moves as a whole: a scalar, an item of a list, or a disk layout.
type fact struct {
	at     yamltree.Path // keys only; for an item, the path of its list
	value  *node
	isItem bool
	key    string // path and data, which identify the fact across configs
}

type facts []fact

// isAtomic reports whether n, the value at a config path, is handled as one unit: a scalar, an empty map or list, or a
// disk layout.
func isAtomic(at yamltree.Path, n *node) bool {
	return n.Size() == 1 || len(at) == 1 && at[0].Key == ic.LayoutKey && ic.IsLayout(n)
}

// factsOf returns the facts of a config, in its order.
func factsOf(config *node) (all facts) {
	filterFacts(config, func(f fact) bool {
		all = append(all, f)
		return true
	})
	return all
}

// filterFacts returns config with only the facts that keep accepts. It drops the maps and lists that lose all their
// facts.
func filterFacts(config *node, keep func(fact) bool) *node { return filterFactsAt(nil, config, keep) }

func filterFactsAt(at yamltree.Path, m *node, keep func(fact) bool) *node {
	var entries []yamltree.Entry
	for _, e := range m.Entries {
		at := at.Key(e.Key.Name)
		n := e.Value
		name := at.String()
		switch {
		case isAtomic(at, n):
			if keep(fact{at, n, false, name + "=" + items.DataKey(n)}) {
				entries = append(entries, e)
			}
			continue
		case n.Kind == yamltree.Map:
			e.Value = filterFactsAt(at, n, keep)
		default:
			stays := func(item *node) bool { return keep(fact{at, item, true, name + "+" + items.DataKey(item)}) }
			e.Value = yamltree.NewList(filter(n.Items, stays), n.Span)
		}
		if e.Value.Size() > 1 {
			entries = append(entries, e)
		}
	}
	return yamltree.NewMap(entries, m.Span)
}

// containsFunc returns a function that reports whether a fact is in fs.
func (fs facts) containsFunc() func(fact) bool {
	keys := make(map[string]bool, len(fs))
	for _, f := range fs {
		keys[f.key] = true
	}
	return func(f fact) bool { return keys[f.key] }
}

func (fs facts) minus(others facts) facts {
	return slices.DeleteFunc(slices.Clone(fs), others.containsFunc())
}

// byPath splits fs into runs with the same path, so that the items of one list stay together.
func (fs facts) byPath() (parts []facts) {
	for i, f := range fs {
		if i == 0 || !slices.Equal(f.at, fs[i-1].at) {
			parts = append(parts, nil)
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], f)
	}
	return parts
}

// addedTo returns config with fs added. List items are inserted at the positions that they have in the config like.
func (fs facts) addedTo(config, like *node) *node {
	for _, part := range fs.byPath() {
		at := part[0].at
		value := part[0].value
		if part[0].isItem {
			value = part.insertedInto(cmp.Or(config.At(at), yamledit.List()), like.At(at))
		}
		config = yamledit.With(config, at, value)
	}
	return config
}

// insertedInto returns list with the items in fs inserted. Each one is put before the first item of list that follows
// it in like, or else at the end.
func (fs facts) insertedInto(list, like *node) *node {
	missing := map[string]*node{}
	for _, f := range fs {
		missing[items.DataKey(f.value)] = f.value
	}
	before := map[string][]*node{}
	for _, item := range list.Items {
		before[items.DataKey(item)] = nil
	}
	var open, out []*node
	for _, item := range like.List() {
		data := items.DataKey(item)
		if earlier, has := before[data]; has {
			before[data] = append(earlier, open...)
			open = nil
		} else if missing[data] != nil {
			open = append(open, missing[data])
		}
	}
	for _, item := range list.Items {
		out = append(append(out, before[items.DataKey(item)]...), item)
		delete(before, items.DataKey(item))
	}
	return yamltree.NewList(append(out, open...), list.Span)
}

// String names the facts for people.
func (fs facts) String() string {
	const width = 30
	parts := fs.byPath()
	if len(fs) == 1 && fs[0].isItem {
		return fs[0].at.String() + "[" + items.BriefForDiff(fs[0].value, width) + "]"
	}
	names := make([]string, len(parts))
	for i, part := range parts {
		names[i] = part[0].at.String()
	}
	return diag.JoinFirst(2, names)
}

// inOrderOf returns a config whose maps have their keys in the order of another one.
func inOrderOf(config, like *node) *node {
	if config.Kind != yamltree.Map {
		return config
	}
	var entries []yamltree.Entry
	for _, e := range items.PairEntries(config, like) {
		if e.Old != nil {
			entries = append(entries,
				yamltree.Entry{Key: config.Entries[config.Index(e.Key)].Key, Value: inOrderOf(e.Old, e.New)})
		}
	}
	return yamltree.NewMap(entries, config.Span)
}
