package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// itemClass interns the equal items of all contributions to a path, so that each item is encoded once and a merge only
// compares pointers. See BenchmarkValidate.
type itemClass struct {
	listID int            // of the last list that had such an item; 0 after its removal
	first  *yamltree.Node // its first occurrence in that list
}

// item is a list item that a contribution adds, or merges onto an inherited item.
type item struct {
	node  *yamltree.Node
	edit  string // the directive, "" in a plain list
	class *itemClass
}

// mayRepeat reports whether the item is added to the list at p even if the list already has it.
func (it item) mayRepeat(p directives.Place) bool {
	return it.edit == "" && p.Appends() || alwaysAdds(it.edit)
}

// isRemovedLater reports whether one of the later contributions removes the duplicate. That is how a cell copes with
// two fragments that each need the item for their other cells.
func (it item) isRemovedLater(p directives.Place, later []*facts) bool {
	removes := func(f *facts) bool { return f.displaces || f.node.Get(directives.KeyRemove) != nil }
	return slices.ContainsFunc(later, removes) && len(directives.NewFinder(p.Value().List()).Find(it.node)) < 2
}

// indexItems fills in the fields of f that describe its list items, and interns each item in an itemClass.
func (at *pathState) indexItems(f *facts) {
	for _, o := range operands(directives.Body(f.node)) {
		onlyNames := o.Role == directives.NamedItems
		f.reshapes = f.reshapes || o.Role == directives.MergedItems || !onlyNames && o.Node.Has(yamltree.HasDirective)
		for _, n := range o.Node.Items {
			data := string(yamltree.AppendData(nil, n))
			if at.classes[data] == nil {
				at.classes[data] = &itemClass{}
			}
			if len(n.Value) > 1 && strings.IndexAny(n.Value, "-!") == 0 && n.Value[1] != '-' {
				f.negations = append(f.negations, n)
			}
			if onlyNames {
				f.removed = append(f.removed, at.classes[data])
			} else {
				f.items = append(f.items, item{n, o.Directive, at.classes[data]})
			}
		}
	}
	f.onlyAdds = !f.reshapes && !f.displaces && !f.isDefault && !f.forces &&
		!slices.ContainsFunc(f.node.Keys(), func(name string) bool { return !alwaysAdds(name) })
}

// alwaysAdds reports whether directive adds its items even if the list already has them.
func alwaysAdds(directive string) bool {
	return directive == directives.KeyPrepend || directive == directives.KeyAppend
}

// operands is like [directives.Operands], but treats a plain list as the new items of a directive named "".
func operands(n *yamltree.Node) []directives.Operand {
	if n.Kind == yamltree.List {
		return []directives.Operand{{Role: directives.NewItems, Node: n}}
	}
	return directives.Operands(n)
}

// checkRepeats warns of items that an earlier contribution already added. If an edit in between may have changed the
// list, it sets needsReplay, and [Linter.checkReplayedRepeats] decides.
func (l *Linter) checkRepeats(p directives.Place, all []*facts) {
	certain := p.Appends() && !slices.ContainsFunc(all, func(f *facts) bool { return !f.onlyAdds })
	hasPriorities := slices.ContainsFunc(all, func(f *facts) bool { return f.isDefault || f.forces })
	reshaped := !p.Appends()
	l.listID++
	for i, f := range all {
		if !hasPriorities {
			l.unmarkRemovedItems(f)
		}
		reshaped = reshaped || f.reshapes
		f.needsReplay = i > 0 && l.findRepeats(p, f, all[i+1:], certain, reshaped)
		l.markAddedItems(f)
	}
}

// unmarkRemovedItems marks the items that f removes as absent from the list being scanned. If f replaces the whole
// list, it starts a new one.
func (l *Linter) unmarkRemovedItems(f *facts) {
	if f.displaces {
		l.listID++
	}
	for _, t := range f.removed {
		t.listID = 0
	}
}

// findRepeats looks for items of f that the list being scanned already has. If certain is set, it warns of them;
// otherwise it returns true, because only a replay can tell. reshaped says that edits may have changed the list's maps
// and lists, so that any such item of f may be a repeat.
func (l *Linter) findRepeats(p directives.Place, f *facts, later []*facts, certain, reshaped bool) bool {
	for _, it := range f.items {
		inList := it.class.listID == l.listID
		switch {
		case !inList && (!reshaped || it.node.Kind == yamltree.Scalar), !it.mayRepeat(p):
		case it.isRemovedLater(p, later):
		case !certain:
			return true
		default:
			l.warnRepeatedItem(it.node, it.class.first)
		}
	}
	return false
}

// markAddedItems marks the items of f as present in the list being scanned.
func (l *Linter) markAddedItems(f *facts) {
	for _, it := range f.items {
		if it.class.listID != l.listID {
			*it.class = itemClass{l.listID, it.node}
		}
	}
	for _, it := range slices.Backward(f.items) {
		if it.edit == directives.KeyPrepend {
			it.class.first = it.node
		}
	}
}

// checkReplayedRepeats warns of items that the event e adds although the list already has them. It decides the cases
// that [Linter.checkRepeats] left to a replay.
func (l *Linter) checkReplayedRepeats(e directives.Event, f *facts) {
	if !f.needsReplay || e.Before == nil || e.Before.Kind != yamltree.List || e.Directive != "" || e.Outranked {
		return
	}
	isGone := map[*yamltree.Node]bool{}
	for _, n := range e.Gone {
		isGone[n] = true
	}
	left := slices.DeleteFunc(slices.Clone(e.Before.Items), func(n *yamltree.Node) bool { return isGone[n] })
	if len(e.After.Items) == len(left) {
		return
	}
	finder := directives.NewFinder(left)
	for _, item := range slices.Concat(e.Node.Items, e.Node.Get(directives.KeyPrepend).List(),
		e.Node.Get(directives.KeyAppend).List()) {
		if at := finder.Find(item); len(at) > 0 {
			l.warnRepeatedItem(item, left[at[0]])
		}
	}
}

// warnRepeatedItem warns that item repeats first, once for each pair.
func (l *Linter) warnRepeatedItem(item, first *yamltree.Node) {
	if pair := [2]*yamltree.Node{item, first}; !l.reportedRepeats[pair] {
		l.reportedRepeats[pair] = true
		l.report.Add(warning(render.CodeRepeatedItem, "the list already has this item",
			"remove one of the two, or use `$union` to add only what is missing",
			item.Label(""), first.Label("first added here")))
	}
}
