package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// itemClass interns the equal items of all contributions to a path. So each item is read once, and a merge
// only compares pointers. See BenchmarkValidate.
type itemClass struct {
	list  int            // the number of the last list that had one of them
	first *yamltree.Node // the first of them in that list
}

// item is an item that a contribution adds to a list, or removes.
type item struct {
	node  *yamltree.Node
	edit  string // the directive, "" in a plain list
	class *itemClass
}

// mayRepeat reports whether the item is added whatever the list has.
func (it item) mayRepeat(p directives.Place) bool {
	return it.edit == "" && p.Appends() || alwaysAdds(it.edit)
}

// isCured reports whether a later contribution removes the repeated item. That is how a cell copes with two fragments
// that each need the item for their other cells.
func (it item) isCured(p directives.Place, later []*facts) bool {
	removes := func(f *facts) bool { return f.displaces || f.node.Get(directives.KeyRemove) != nil }
	return slices.ContainsFunc(later, removes) && len(directives.NewFinder(p.Value().List()).Find(it.node)) < 2
}

// readItems finds the items of a contribution, and their classes.
func (at *place) readItems(f *facts) {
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

func alwaysAdds(directive string) bool {
	return directive == directives.KeyPrepend || directive == directives.KeyAppend
}

// operands is [directives.Operands], and takes a plain list for the items of a directive without a name.
func operands(n *yamltree.Node) []directives.Operand {
	if n.Kind == yamltree.List {
		return []directives.Operand{{Role: directives.NewItems, Node: n}}
	}
	return directives.Operands(n)
}

// repeats warns of items that an earlier contribution has too. If an edit in between may have changed the list, it
// leaves the question to a replay.
func (l *Linter) repeats(p directives.Place, all []*facts) {
	certain := p.Appends() && !slices.ContainsFunc(all, func(f *facts) bool { return !f.onlyAdds })
	ranked := slices.ContainsFunc(all, func(f *facts) bool { return f.isDefault || f.forces })
	reshaped := !p.Appends()
	l.lists++
	for i, f := range all {
		if !ranked {
			l.forget(f)
		}
		reshaped = reshaped || f.reshapes
		f.mayRepeat = i > 0 && l.meet(p, f, all[i+1:], certain, reshaped)
		l.enter(f)
	}
}

// forget takes the items that a contribution removes out of the current list.
func (l *Linter) forget(f *facts) {
	if f.displaces {
		l.lists++
	}
	for _, t := range f.removed {
		t.list = 0
	}
}

// meet compares the items of a contribution with the current list. It returns true if only a replay can tell.
func (l *Linter) meet(p directives.Place, f *facts, later []*facts, certain, reshaped bool) bool {
	for _, it := range f.items {
		isThere := it.class.list == l.lists
		switch {
		case !isThere && (!reshaped || it.node.Kind == yamltree.Scalar), !it.mayRepeat(p):
		case it.isCured(p, later):
		case !certain:
			return true
		default:
			l.repeated(it.node, it.class.first)
		}
	}
	return false
}

// enter puts the items of a contribution into the current list.
func (l *Linter) enter(f *facts) {
	for _, it := range f.items {
		if it.class.list != l.lists {
			*it.class = itemClass{l.lists, it.node}
		}
	}
	for _, it := range slices.Backward(f.items) {
		if it.edit == directives.KeyPrepend {
			it.class.first = it.node
		}
	}
}

// repeatedEdit warns of directives that add an item which the list has already.
func (l *Linter) repeatedEdit(e directives.Event, f *facts) {
	if !f.mayRepeat || e.Before == nil || e.Before.Kind != yamltree.List || e.Directive != "" || e.Outranked {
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
	there := directives.NewFinder(left)
	for _, item := range slices.Concat(e.Node.Items, e.Node.Get(directives.KeyPrepend).List(),
		e.Node.Get(directives.KeyAppend).List()) {
		if at := there.Find(item); len(at) > 0 {
			l.repeated(item, left[at[0]])
		}
	}
}

// repeated warns of an item that the list has already.
func (l *Linter) repeated(item, first *yamltree.Node) {
	if pair := [2]*yamltree.Node{item, first}; !l.pairs[pair] {
		l.pairs[pair] = true
		l.report.Add(warning(render.CodeRepeatedItem, "the list already has this item",
			"remove one of the two, or use `$union` to add only what is missing",
			item.Label(""), first.Label("first added here")))
	}
}
