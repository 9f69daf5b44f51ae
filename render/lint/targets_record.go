package lint

import (
	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// recordTargets records which contributions to p have a target, that is, an inherited value to override or edit.
func (l *Linter) recordTargets(p directives.Place, all []*facts) {
	lastDefault := -1 // `$set`, `$replace` and `$unset` also outrank later defaults
	for i, f := range all {
		if f.hasDefault {
			lastDefault = i
		}
	}
	for i, f := range all {
		if f.forces {
			l.recordForce(f.contribution.Node, len(all) > 1)
		}
		if f.hasTarget {
			continue
		}
		q := effectKey{render.CodeNoTarget, f.node.Span}
		f.hasTarget = i > 0 || f.displaces && i < lastDefault
		if directives.IsUnset(f.node) {
			q.code = render.CodeIdleUnset
			f.hasTarget = i > 0 && !directives.IsUnset(all[i-1].node) || i < lastDefault
		}
		if f.hasTarget {
			l.effectOf(q).effective = true
			l.recordMergeKey(f, mergeKeys(p, f.node))
		} else if isEdit(f.node) {
			l.effectOf(q).lackedTarget = true
		}
	}
}

// recordForce records whether n, if it is a `$force`, has another value to override, in an earlier or a later layer.
func (l *Linter) recordForce(n *yamltree.Node, hasTarget bool) {
	if n.Get(directives.KeyForce) != nil {
		q := effectKey{render.CodeNoTarget, n.Span}
		l.effectOf(q).lackedTarget = true
		l.effectOf(q).effective = l.effectOf(q).effective || hasTarget
	}
}

// recordMergeKey records the key by which each item of f is merged, if keys has exactly one.
func (l *Linter) recordMergeKey(f *facts, keys []string) {
	for _, it := range f.items {
		if len(keys) == 1 && (it.edit == "" || it.edit == directives.KeyMerge) {
			l.mergeKeyOf[it.node.Span] = keys[0]
		}
	}
}

// isEdit reports whether n is a map of directives or an `$unset`, and not a plain value.
func isEdit(n *yamltree.Node) bool { return directives.IsDirective(n) || directives.IsUnset(n) }

// mergeKeys returns the keys by which the items of a contribution are merged, or nil.
func mergeKeys(p directives.Place, n *yamltree.Node) []string {
	if n.Kind == yamltree.List {
		return p.ListPolicy().Keys
	}
	var keys []string
	n.Get(directives.KeyMerge).Get("key").Walk(func(n *yamltree.Node) {
		if n.Kind == yamltree.Scalar {
			keys = append(keys, n.Value)
		}
	})
	return keys
}
