package tidy

import (
	"cmp"
	"path"
	"slices"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// subtree is one path in the `config` of a layer that is being rewritten. Each of its trees may be nil.
//
// Say that `nano` moves from image.yaml down to some fragments, and by-edition/pro.yaml is one of them. At
// os.packages.install, that fragment has:
//
//	written          [audit]
//	inheritedBefore  [curl, nano]
//	inheritedNow     [curl]
//	result           [curl, audit]
//	goal             [curl, nano, audit]
//
// [writer.rewrite] then returns [nano, audit].
type subtree struct {
	at      yamltree.Path
	written *node // what the file of the layer has, with its directives
	// inheritedBefore is the merge of the earlier layers before the current step, and inheritedNow with that step.
	inheritedBefore, inheritedNow *node
	result                        *node // the merge of inheritedNow and written
	goal                          *node // what that merge must become
}

// child returns the subtree at a key of a map.
func (s subtree) child(key string) subtree {
	return subtree{
		at: s.at.Key(key), written: s.written.Get(key), result: s.result.Get(key), goal: s.goal.Get(key),
		inheritedBefore: s.inheritedBefore.Get(key), inheritedNow: s.inheritedNow.Get(key),
	}
}

// writer computes what a layer must have in its `config` to reach a goal.
type writer struct {
	plain bool // no policy applies to lists
	// references has each `$include` and `$text` of the layers, by the span of the content that it loads.
	references map[source.Span]reference
	defaults   map[source.Span]bool // the values that have `$default`
}

// reference is an `$include` or a `$text` as it is written, and the content of the file that it names.
type reference struct{ written, content *node }

// writerFor returns the writer for the layers of some cells, which have been merged.
func (t *tidier) writerFor(cells []*cell) writer {
	img := cells[0].Cell.Image
	w := writer{len(img.Policies()) == 0, map[source.Span]reference{}, map[source.Span]bool{}}
	for _, l := range layersOf(cells) {
		walk(t.writtenAt(l, nil, "config"), func(n *node) {
			walk(n.Get(directives.KeyDefault), func(n *node) { w.defaults[n.Span] = true })
			if content := t.Included(includedFile(img, n)); content != nil {
				w.references[content.Span] = reference{n, content}
			}
		})
	}
	return w
}

// includedFile returns the path of the file that n names with `$include` or `$text`. It returns "" if n is anything
// else, has further keys, or has a `${NAME}` in the path.
func includedFile(img *render.Image, n *node) string {
	name := cmp.Or(n.Get(directives.KeyInclude), n.Get(directives.KeyText))
	if name == nil || len(n.Entries) > 1 || name.Has(yamltree.HasTemplate) {
		return ""
	}
	return path.Join(img.Dir, name.Value)
}

func walk(n *node, visit func(*node)) {
	if n != nil {
		n.Walk(visit)
	}
}

// restate rewrites the `config` of layer l in trees, so that cell c has goal after l is merged. It keeps all that need
// not change.
func (t *tidier) restate(w writer, c *cell, l *layer, trees placement.Trees, goal *node) {
	config := w.rewrite(subtree{
		written: t.writtenAt(l, trees, "config"), result: t.resultAfter(c, l, trees), goal: goal,
		inheritedBefore: t.inherited(c, l, nil), inheritedNow: t.inherited(c, l, trees),
	})
	t.setWritten(l, trees, config, "config")
}

// isMap reports whether n is a map of data, not of directives.
func isMap(n *node) bool { return n != nil && n.Kind == yamltree.Map && !directives.IsDirective(n) }

// rewrite returns what the layer must have at a path to reach the goal, or nil if it needs nothing there.
func (w writer) rewrite(s subtree) *node {
	reachesGoal := yamltree.Equal(s.result, s.goal)
	switch {
	case reachesGoal && (yamltree.Equal(s.inheritedBefore, s.inheritedNow) || s.written == nil ||
		s.written.Kind == yamltree.List):
		// Nothing has changed for the layer, or it has nothing to simplify: `install: [audit]` stays.
		return s.written
	case s.isMergedByKey():
		// A map such as `os:`. Each key is a subtree of its own.
		return w.rewriteEntries(s)
	case reachesGoal && len(directivesToPreserve(s.written)) > 0:
		// A person chose this form, as in `storage: { $include: ab.yaml }`, and it is still right.
		return s.written
	case reachesGoal && directives.Displaces(s.written) && s.inheritedNow != nil &&
		!yamltree.Equal(s.inheritedNow, s.goal):
		// `hostname: { $set: b }` is still needed, because the layer inherits `hostname: a`.
		return s.written
	case s.written == nil:
		// The key is new in the layer. It overrides result, which may include a value from a `$use` of this layer.
		return w.shortestForm(s.result, s.goal)
	}
	// The value is wrong, or says too much: `hostname: { $set: b }` becomes `hostname: b` if nothing is inherited now.
	return s.inWrittenStyle(w.shortestForm(s.inheritedNow, s.goal))
}

// inWrittenStyle returns value with the position and the style of the written one, where both have the same form. Its
// comments and its layout are then preserved.
func (s subtree) inWrittenStyle(value *node) *node {
	appended := s.written.Get(directives.KeyAppend)
	for _, old := range []*node{s.written, appended} {
		if yamltree.Equal(value, old) {
			return old
		}
	}
	if old := cmp.Or(appended, s.written); len(old.List()) > 0 && len(value.List()) > 0 {
		return yamledit.InPlaceOf(old, value)
	}
	return value
}

// isMergedByKey reports whether the subtree is a map that is rewritten key by key. A disk layout is not: it is replaced
// as a whole.
func (s subtree) isMergedByKey() bool {
	if s.written != nil && !isMap(s.written) || !isMap(s.goal) {
		return false
	}
	return len(s.at) == 0 ||
		isMap(s.result) && !isAtomic(s.at, s.goal) && (s.result.Size() == 1 || !isAtomic(s.at, s.result))
}

// rewriteEntries is rewrite for a map. Written keys keep their order, and `$use` stays first.
func (w writer) rewriteEntries(s subtree) *node {
	var out []yamltree.Entry
	seen := map[string]bool{}
	for _, m := range []*node{s.written, s.goal, s.result} {
		next := 0 // a new key is inserted after the key that precedes it in m
		for _, e := range cmp.Or(m, &node{}).Entries {
			key := e.Key.Name
			if seen[key] {
				next = 1 + slices.IndexFunc(out, func(e yamltree.Entry) bool { return e.Key.Name == key })
				continue
			}
			seen[key] = true
			if key != directives.KeyUse || m != s.written {
				e.Value = w.rewrite(s.child(key))
			}
			if next == 0 && len(out) > 0 && out[0].Key.Name == directives.KeyUse {
				next++
			}
			out = slices.Insert(out, next, e)
			next++
		}
	}
	out = filter(out, func(e yamltree.Entry) bool { return e.Value != nil })
	switch {
	case s.written != nil && slices.Equal(out, s.written.Entries):
		return s.written
	case len(out) == 0:
		return nil
	}
	return yamltree.NewMap(out, cmp.Or(s.written, yamledit.List()).Span)
}

// shortestForm returns the least that a layer must have to turn inherited into goal.
func (w writer) shortestForm(inherited, goal *node) *node {
	switch {
	case yamltree.Equal(inherited, goal): // nothing
		return nil
	case goal == nil: // hostname: $unset
		return yamledit.Value(directives.KeyUnset)
	case inherited == nil || inherited.Kind == yamltree.Scalar && w.defaults[inherited.Span]: // hostname: b
		return w.withReferences(goal)
	case goal.Kind == yamltree.List && inherited.Kind == yamltree.List: // install: { $remove: [nano] }
		return w.withReferences(cmp.Or(w.listEdit(inherited, goal), spell.Directive(directives.KeyReplace, goal)))
	}
	return spell.Directive(directives.KeySet, w.withReferences(goal)) // hostname: { $set: b }
}

// withReferences returns value with all content that came from a file replaced by the `$include` or `$text` that loads
// it.
func (w writer) withReferences(value *node) *node {
	return yamledit.Transform(value, func(n *node) *node {
		if r, ok := w.references[n.Span]; ok && (n.Kind == yamltree.Scalar || yamltree.Equal(n, r.content)) {
			return r.written
		}
		return n
	})
}
