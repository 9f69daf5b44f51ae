package lint

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// warnEditInNewItem defers a warning about the directive s, whose enclosing item is added to its list instead of being
// merged onto an inherited item.
func (l *Linter) warnEditInNewItem(img *render.Image, s docValue) {
	d := noTargetWarning(s, "its item is appended to the list as a new one")
	by := "index: 0"
	if key, _ := items.ID(s.item.node); key != "" {
		by = "key: " + key
	}
	d.Help = "to change an inherited item, write `" + s.item.key.Name + ": { $merge: { " + by + ", items: [...] } }`"
	if key := l.mergeKeyOf[s.item.node.Span]; key != "" {
		d.Help = diag.Suggest(s.item.node.Get(key).Value, l.withinSuggestionBudget(l.earlierKeyValues(img, *s.item, key)),
			"give `"+key+"` the same value as in the inherited item; for a new item, remove the directive")
	} else if s.item.edit == directives.KeyMerge {
		d.Help = "use the same list and keys as the inherited item; for a new item, remove the directive"
	}
	l.deferWarning(d)
}

// checkMisspeltItem defers a warning if s, an item that is merged by a key and matches no inherited item, has a key
// value that looks like a typo of an inherited one. It reports whether it did so.
func (l *Linter) checkMisspeltItem(img *render.Image, s docValue) bool {
	key := l.mergeKeyOf[s.node.Span]
	if key == "" {
		return false
	}
	name := s.node.Get(key).Value
	names := l.earlierKeyValues(img, s, key)
	i := slices.IndexFunc(names, func(other string) bool { return isTypo(name, other) })
	if i >= 0 {
		l.deferWarning(warning(render.CodeNoTarget, "no inherited item has `"+key+": "+name+"`, so this one is added",
			"did you mean `"+names[i]+"`? To add an item, `$append` it", s.node.Label("")))
	}
	return i >= 0
}

// earlierKeyValues returns the values of key in the items that earlier files write to item's list, except item's own
// value. It stops when the suggestion budget is spent.
func (l *Linter) earlierKeyValues(img *render.Image, item docValue, key string) []string {
	var names []string
	own := item.node.Get(key).Value
	for _, n := range l.outlineOf(img).values[item.path.Key(key).String()] {
		if n.Span.File == item.node.Span.File || !l.spendBudget(distanceCost/2) {
			break
		}
		if n.Value != own {
			names = append(names, n.Value)
		}
	}
	return names
}

// hasEarlierSameID reports whether an earlier file writes an item with the same [items.ID] to item's list. It returns
// false once the suggestion budget is spent.
func (l *Linter) hasEarlierSameID(img *render.Image, item docValue) bool {
	key, name := items.ID(item.node)
	for _, n := range l.outlineOf(img).values[item.path.Key(key).String()] {
		if n.Span.File == item.node.Span.File || !l.spendBudget(1) {
			break
		}
		if yamltree.Equal(n, name) {
			return true
		}
	}
	return false
}

// suggestMatch returns a `$match` for the map in list whose name is closest to that of removal, an item of `$remove`.
// It returns "" if no name is similar.
func suggestMatch(removal *yamltree.Node, list []*yamltree.Node) string {
	var keys, names, texts []string
	for _, n := range list {
		if key, name := items.ID(n); key != "" {
			keys = append(keys, key)
			names = append(names, name.Value)
			texts = append(texts, yamledit.Flow(name))
		}
	}
	name := diag.Nearest(items.Name(cmp.Or(removal.Get(directives.KeyMatch), removal)), names)
	if name == "" {
		return ""
	}
	at := slices.Index(names, name)
	return "{ $match: { " + keys[at] + ": " + texts[at] + " } }"
}
