package lint

import (
	"slices"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// rechecker runs the rechecks of one finished config, in which `${...}` is filled in.
type rechecker struct {
	rendering  render.Rendering
	layerIndex map[*source.File]int // the position of each layer in merge order, by its file
	warnings   []diag.Diagnostic
}

// check runs the rechecks of the value n, which must be in the order of their layers.
func (f *rechecker) check(n *yamltree.Node, rechecks []recheck) {
	if n.Kind == yamltree.Map {
		f.checkLeftEmpty(n, rechecks)
		return
	}
	compared := map[string]bool{} // the sets of keys already checked, joined by "+"; "" for whole items
	var lastSort *recheck
	finder := sync.OnceValue(func() *directives.Finder { return directives.NewFinder(n.Items) })
	for i, c := range rechecks {
		if name := strings.Join(c.keys, "+"); name != "" && !compared[name] {
			compared[name] = true
			f.checkDuplicates(n, c.keys, rechecks)
		}
		if (c.isSet || c.node.Get(directives.KeyUnion) != nil) && !compared[""] {
			compared[""] = true
			f.checkDuplicates(n, nil, rechecks)
		}
		if c.node.Get(directives.KeySort) != nil {
			lastSort = &rechecks[i]
		}
		for _, removal := range c.node.Get(directives.KeyRemove).List() {
			f.checkRemoved(c, removal, n, finder())
		}
	}
	if lastSort != nil {
		f.checkSorted(n, *lastSort)
	}
}

// hadTemplate reports whether the source text of n contains a `${name}`.
func hadTemplate(n *yamltree.Node) bool { return template.Is(n.Span.Text()) }

// warnAfterFill records a [render.CodeAfterFill] warning. It appends "once `${...}` is filled in" to message.
func (f *rechecker) warnAfterFill(message, help string, labels ...diag.Label) {
	f.warnings = append(f.warnings, warning(render.CodeAfterFill,
		message+" after `${...}` is substituted", help, labels...))
}

// checkDuplicates warns of items of list that differed at keys during the merge, but are equal there once `${...}` is
// filled in. If keys is nil, it compares whole items.
func (f *rechecker) checkDuplicates(list *yamltree.Node, keys []string, rechecks []recheck) {
	message := "the list has this item twice"
	if keys != nil {
		message = "two items have the same " + diag.List(keys)
	}
	compared := sync.OnceValue(func() map[source.Span]bool { return comparedItems(keys, rechecks) })
	seen := make(map[string]*yamltree.Node, len(list.Items))
	for _, item := range list.Items {
		id := itemIdentity(item, keys)
		first := seen[id]
		if first == nil {
			seen[id] = item
			continue
		}
		// the later item was sorted or inserted before the earlier one
		if f.layerIndex[first.Root()] > f.layerIndex[item.Root()] {
			first, item = item, first
		}
		if compared()[item.Span] && (hadTemplate(item) || hadTemplate(first)) {
			f.warnAfterFill(message, "write both in the same way, because items are compared before `${...}` is substituted",
				item.Label(""), first.Label("the other item"))
		}
	}
}

// itemIdentity returns a string that is equal for items with equal values at keys. If keys is nil, it covers the whole
// item.
func itemIdentity(item *yamltree.Node, keys []string) string {
	if keys == nil {
		return items.DataKey(item)
	}
	var id []byte
	for _, key := range keys {
		id = yamltree.AppendData(id, item.Get(key))
	}
	return string(id)
}

// comparedItems reports, by span, which items the merge compared with earlier items at keys, or as a whole if keys is
// nil.
func comparedItems(keys []string, rechecks []recheck) map[source.Span]bool {
	out := map[source.Span]bool{}
	for _, c := range rechecks {
		for _, it := range c.items {
			if keys == nil {
				out[it.node.Span] = it.edit == directives.KeyUnion || it.edit == "" && c.isSet
			} else {
				out[it.node.Span] = slices.Equal(keys, c.keys) && (it.edit == directives.KeyMerge || it.edit == "")
			}
		}
	}
	return out
}

// checkRemoved warns of an inherited item of list that removal, an item of `$remove`, matches only once `${...}` is
// filled in. finder searches list.
func (f *rechecker) checkRemoved(c recheck, removal, list *yamltree.Node, finder *directives.Finder) {
	filledIn := removal
	if removal.Has(yamltree.HasTemplate) {
		filledIn, _ = f.rendering.Names().Fill(removal, "config") // with an undefined name it matches nothing
	}
	for _, at := range finder.Find(filledIn) {
		if item := list.Items[at]; f.layerIndex[item.Root()] < c.layer && (hadTemplate(item) || hadTemplate(removal)) {
			f.warnAfterFill("the list still has this item",
				"write it exactly as in the list, because items are compared before `${...}` is substituted",
				removal.Label(""), item.Label("this one is not removed"))
			return
		}
	}
}

// checkSorted warns of a `$sort` whose items are out of order once `${...}` is filled in. It ignores the items of later
// layers.
func (f *rechecker) checkSorted(list *yamltree.Node, c recheck) {
	var last *yamltree.Node
	for _, item := range list.Items {
		if f.layerIndex[item.Root()] > c.layer {
			continue
		}
		if last != nil && last.Value > item.Value && (hadTemplate(last) || hadTemplate(item)) {
			f.warnAfterFill("the list is not sorted",
				"write the items without `${...}`, in a fragment for each axis value, or remove `$sort`",
				c.node.Get(directives.KeySort).Label(""), last.Label("comes first"), item.Label("belongs before it"))
			return
		}
		last = item
	}
}

// checkLeftEmpty warns if `$unset` has removed all keys of the map n. The warning points at the last `$unset`.
func (f *rechecker) checkLeftEmpty(n *yamltree.Node, rechecks []recheck) {
	if len(n.Entries) > 0 {
		return
	}
	var unset *yamltree.Node
	for _, c := range rechecks {
		docValue{node: c.node}.walk(func(s docValue) {
			if len(s.path) == 1 && directives.IsUnset(s.node) {
				unset = s.node
			}
		})
	}
	if unset != nil {
		f.warnings = append(f.warnings, warning(render.CodeLeftEmpty,
			"this `$unset` leaves `config."+rechecks[0].state.pattern.String()+"` as an empty map",
			"`$unset` the whole map, or move this to a fragment for the cells in which the map has other keys",
			unset.Label("")))
	}
}
