package lint

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// checkTargets warns of the directives and items of img that have no inherited value to override or edit in any cell.
func (l *Linter) checkTargets(img *render.Image) {
	_, used := l.paramUsage(img)
	for _, doc := range img.Documents() {
		var warned source.Span // values nested in this span get no further warning
		docValue{node: doc}.walk(func(s docValue) {
			at := s.node.Span
			switch {
			case at.File == warned.File && warned.Start <= at.Start && at.End <= warned.End:
			case len(s.path) > 1 && s.path[0].Key == "params" && !used[s.path[1].Key]: // an unused param has its own warning
			default:
				warned = cmp.Or(l.checkTarget(img, s), warned)
				l.addedElsewhere(img, s)
			}
		})
	}
}

// checkTarget does the work of [Linter.checkTargets] for one value. It returns the span that a warning covers, or the
// zero Span.
func (l *Linter) checkTarget(img *render.Image, s docValue) source.Span {
	lacksTarget := func(code diag.Code) bool {
		e := l.effects[effectKey{code, s.node.Span}]
		return e != nil && e.lackedTarget && !e.effective
	}
	inNewItem := s.item != nil && !l.effectOf(effectKey{render.CodeNoTarget, s.item.node.Span}).effective
	warned := false
	switch {
	case l.hasUnknownMergeKey(s.node):
		warned = true
	case inNewItem && s.item.node == s.node:
		warned = l.checkMisspeltItem(img, s)
	case !lacksTarget(render.CodeIdleUnset) && !lacksTarget(render.CodeNoTarget):
	case s.node.Get(directives.KeyRemove) != nil:
		l.explainRemove(img, s, inNewItem)
	case l.shadowedSource(s) != "":
		warned = l.checkShadowedEdit(s)
	case inNewItem && !l.isUsefulInNewItem(img, s):
		l.warnEditInNewItem(img, s)
		return s.item.node.Span
	default:
		warned = l.checkNoTarget(img, s)
	}
	if !warned {
		return source.Span{}
	}
	return s.node.Span
}

// isUsefulInNewItem reports whether the directive s has a purpose in a newly added item: it is a `$force`, or a `$sort`
// beside other directives, and no earlier file has an item of the same name that it could be meant for.
func (l *Linter) isUsefulInNewItem(img *render.Image, s docValue) bool {
	n := s.node
	return (n.Get(directives.KeyForce) != nil || n.Get(directives.KeySort) != nil && len(n.Entries) > 1) &&
		!l.hasEarlierSameID(img, *s.item)
}

// shadowedSource returns, for a message, the source of a value that s replaces without a merge: `<<` or
// `defaults.outputs`. It returns "" if there is none.
func (l *Linter) shadowedSource(s docValue) string {
	switch {
	case s.key.Shadows && s.path[len(s.path)-1].Key == s.key.Name:
		return "`<<`"
	case len(s.path) == 1 && s.key.Name == "outputs" && l.w.DefaultOutputs() != nil:
		return "`defaults.outputs`"
	}
	return ""
}

// checkShadowedEdit defers a warning about s, an edit of a list that only seems to be inherited: s replaces that list
// instead. It reports whether it did so, which it does not for `$set`, `$replace`, `$unset` and `$force`.
func (l *Linter) checkShadowedEdit(s docValue) bool {
	if directives.Displaces(s.node) || s.node.Get(directives.KeyForce) != nil {
		return false
	}
	l.deferWarning(warning(render.CodeNoTarget,
		"`"+s.node.Entries[0].Key.Name+"` has no inherited list to edit: the items from "+l.shadowedSource(s)+
			" are replaced, not merged",
		"write a plain list with all the items that you want", s.node.Label("")))
	return true
}

// hasUnknownMergeKey reports whether n is a `$merge` that [Linter.checkMergeKey] warns of.
func (l *Linter) hasUnknownMergeKey(n *yamltree.Node) bool {
	key := n.Get(directives.KeyMerge).Get("key")
	if key == nil {
		return false
	}
	return l.effects[effectKey{render.CodeKeyNowhere, key.Span}].isIdle()
}

// noTargetWarning returns the warning that the directive s has no inherited value to override or edit. why ends the
// message.
func noTargetWarning(s docValue, why string) diag.Diagnostic {
	if directives.IsUnset(s.node) {
		return warning(render.CodeIdleUnset, "`$unset` has nothing to remove: "+why,
			"move it to the path of the inherited key, or remove it", s.node.Label(""))
	}
	verb := "edit"
	if directives.Displaces(s.node) || s.node.Get(directives.KeyForce) != nil {
		verb = "override"
	}
	return warning(render.CodeNoTarget,
		"`"+s.node.Entries[0].Key.Name+"` has no inherited value to "+verb+": "+why,
		"move it to the path of the inherited value, or remove it", s.node.Label(""))
}

// checkNoTarget defers a warning about s, a directive without an inherited value, and reports whether it did so. A
// directive that supplies a value may be meant to add it, so it gets a warning only if another file has nearly the same
// path.
func (l *Linter) checkNoTarget(img *render.Image, s docValue) bool {
	d := noTargetWarning(s, "no cell inherits `"+s.path.String()+"`")
	bringsValue := d.Code == render.CodeNoTarget && !slices.Equal(s.node.Keys(), []string{directives.KeySort})
	if other := l.outlineOf(img).fromOtherFile(s.path, s.node); other != nil {
		if bringsValue {
			return false
		}
		d.Labels = append(d.Labels, other.Label("merged later, or in other cells"))
		d.Help = "move it to a fragment that is merged after this value, or remove it"
	} else if meant := l.suggestPath(img, s, !bringsValue); meant != "" {
		d.Help = "did you mean `" + meant + "`?"
		if bringsValue {
			d.Help += " For a new value, remove the directive"
		}
	} else if bringsValue {
		return false
	}
	l.deferWarning(d)
	return true
}

// suggestPath returns the path of a value in another file that s was probably meant for, or "". It looks for typos
// first, and if loosely is set, then also for keys that are merely similar.
func (l *Linter) suggestPath(img *render.Image, s docValue, loosely bool) string {
	o := l.outlineOf(img)
	for i, similar := range []func(a, b string) bool{isKeyTypo, isSimilar} {
		if i > 0 && !loosely || !l.spendBudget(len(o.paths)) {
			break
		}
		for _, other := range o.paths {
			if isNearPath(s.path, other, similar) && o.fromOtherFile(other, s.node) != nil {
				return other.String()
			}
		}
	}
	return ""
}

// explainRemove adds the cause to the warnings about a `$remove` whose whole list is not inherited.
func (l *Linter) explainRemove(img *render.Image, s docValue, inNewItem bool) {
	var notes []string
	if inNewItem {
		notes = []string{"the enclosing item is appended as a new one; use `$merge` to change an inherited item"}
	} else if l.outlineOf(img).fromOtherFile(s.path, s.node) == nil {
		notes = didYouMeanNotes(l.suggestPath(img, s, true))
	}
	for _, item := range s.node.Get(directives.KeyRemove).Items {
		if e := l.effects[effectKey{render.CodeRemoveUnmatched, item.Span}]; e.isIdle() {
			d := *e.warning
			d.Notes = notes
			l.deferWarning(d)
		}
	}
}

// addedElsewhere adds the cause to the warning about each item of a `$remove` that another file of img does add, but
// later in the merge order or only in other cells.
func (l *Linter) addedElsewhere(img *render.Image, s docValue) {
	if s.item != nil { // the path of a list inside an item does not tell which item it is in
		return
	}
	for _, item := range s.node.Get(directives.KeyRemove).List() {
		e := l.effects[effectKey{render.CodeRemoveUnmatched, item.Span}]
		if !e.isIdle() || e.warning.Severity == diag.Error || len(e.warning.Labels) > 1 {
			continue
		}
		if added := l.outlineOf(img).findItem(s.path, item); added != nil {
			e.warning.Labels = append(e.warning.Labels, added.Label("added here, but later in the merge or in other cells"))
			e.warning.Notes = nil
			e.warning.Help = "`$remove` only sees the items of earlier files, so move it to a fragment that is merged " +
				"after that one, or remove it; `tailor explain` shows the order"
		}
	}
}
