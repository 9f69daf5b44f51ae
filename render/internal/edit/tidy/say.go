package tidy

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/placement"
	"tailor/render/internal/edit/spell"
)

// passage is what a layer says at a path, with what is around it. Each value may be nil.
type passage struct {
	at  yamltree.Path
	old *node
	// was is what it inherited, and inherited what it does now.
	was, inherited *node
	// got is what it gives now, and want what it must give.
	got, want *node
}

func (p passage) below(key string) passage {
	return passage{p.at.Key(key), p.old.Get(key), p.was.Get(key), p.inherited.Get(key), p.got.Get(key), p.want.Get(key)}
}

// writer says configs in the layers of an image.
type writer struct {
	plain bool // no policy applies to lists
	// references are `$include` and `$text`, by the places of what they stand for.
	references map[source.Span]reference
	defaults   map[source.Span]bool // the values that have `$default`
}

type reference struct{ written, content *node }

// writerFor returns the writer for the layers of some cells, which have been merged.
func (t *tidier) writerFor(cells []*cell) writer {
	img := cells[0].Cell.Image
	w := writer{len(img.Policies()) == 0, map[source.Span]reference{}, map[source.Span]bool{}}
	for _, l := range layersOf(cells) {
		walk(t.section(l, nil, "config"), func(n *node) {
			walk(n.Get(directives.KeyDefault), func(n *node) { w.defaults[n.Span] = true })
			if content := t.Included(fileOf(img, n)); content != nil {
				w.references[content.Span] = reference{n, content}
			}
		})
	}
	return w
}

// fileOf returns the file that an `$include` or a `$text` names for all cells, or "".
func fileOf(img *render.Image, n *node) string {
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

// restate makes a layer give a cell a config, and changes only the passages that must change.
func (t *tidier) restate(w writer, c *cell, l *layer, trees placement.Trees, want *node) {
	said := w.say(passage{
		old: t.section(l, trees, "config"), was: t.inherited(c, l, nil), inherited: t.inherited(c, l, trees),
		got: t.upTo(c, l, trees), want: want,
	})
	t.put(l, trees, said, "config")
}

func isMap(n *node) bool { return n != nil && n.Kind == yamltree.Map && !directives.IsDirective(n) }

// say returns the new text of a passage, or nil if it has nothing to say.
func (w writer) say(p passage) *node {
	switch isRight := yamltree.Equal(p.got, p.want); {
	case isRight && (yamltree.Equal(p.was, p.inherited) || p.old == nil || p.old.Kind == yamltree.List):
		return p.old
	case p.isByKey():
		return w.entries(p)
	case isRight && (len(handwork(p.old)) > 0 ||
		directives.Displaces(p.old) && p.inherited != nil && !yamltree.Equal(p.inherited, p.want)):
		return p.old
	case p.old == nil:
		p.inherited = p.got // which a part of this layer may give
	}
	return p.inOldStyle(w.anew(p))
}

// inOldStyle returns the new text of a passage with the identity of the old one, where that has its form.
func (p passage) inOldStyle(said *node) *node {
	for _, old := range []*node{p.old, p.old.Get(directives.KeyAppend)} {
		if yamltree.Equal(said, old) {
			return old
		}
	}
	if old := cmp.Or(p.old.Get(directives.KeyAppend), p.old); len(old.List()) > 0 && len(said.List()) > 0 {
		return yamledit.InPlaceOf(old, said)
	}
	return said
}

// isByKey reports whether a passage is a map whose keys are said one by one.
func (p passage) isByKey() bool {
	if p.old != nil && !isMap(p.old) || !isMap(p.want) {
		return false
	}
	return len(p.at) == 0 || isMap(p.got) && !isWhole(p.at, p.want) && (p.got.Size() == 1 || !isWhole(p.at, p.got))
}

func (w writer) entries(p passage) *node {
	var out []yamltree.Entry
	said := map[string]bool{}
	for _, m := range []*node{p.old, p.want, p.got} {
		next := 0 // a new key follows the one that it follows there
		for _, e := range cmp.Or(m, &node{}).Entries {
			key := e.Key.Name
			if said[key] {
				next = 1 + slices.IndexFunc(out, func(e yamltree.Entry) bool { return e.Key.Name == key })
				continue
			}
			if said[key] = true; key != directives.KeyUse || m != p.old {
				e.Value = w.say(p.below(key))
			}
			if next == 0 && len(out) > 0 && out[0].Key.Name == directives.KeyUse {
				next++
			}
			out, next = slices.Insert(out, next, e), next+1
		}
	}
	switch out = filter(out, func(e yamltree.Entry) bool { return e.Value != nil }); {
	case p.old != nil && slices.Equal(out, p.old.Entries):
		return p.old
	case len(out) == 0:
		return nil
	}
	return yamltree.NewMap(out, cmp.Or(p.old, yamledit.List()).Span)
}

// anew says a value without regard to what the layer has said.
func (w writer) anew(p passage) *node {
	switch {
	case yamltree.Equal(p.inherited, p.want):
		return nil
	case p.want == nil:
		return yamledit.Value(directives.KeyUnset)
	case p.inherited == nil || p.inherited.Kind == yamltree.Scalar && w.defaults[p.inherited.Span]:
		return w.folded(p.want)
	case p.want.Kind == yamltree.List && p.inherited.Kind == yamltree.List:
		return w.folded(cmp.Or(w.listEdit(p.inherited, p.want), spell.Directive(directives.KeyReplace, p.want)))
	}
	return spell.Directive(directives.KeySet, w.folded(p.want))
}

// folded returns a value with references in place of the files that they stand for.
func (w writer) folded(value *node) *node {
	return yamledit.Transform(value, func(n *node) *node {
		if r, ok := w.references[n.Span]; ok && (n.Kind == yamltree.Scalar || yamltree.Equal(n, r.content)) {
			return r.written
		}
		return n
	})
}

// overrides are the directives that take back or change what is inherited.
var overrides = []string{
	directives.KeySet, directives.KeyReplace, directives.KeyUnset, directives.KeyRemove, directives.KeyMerge,
}

// handwork returns a text for each directive in a value that is more than a way to write data: a file, a priority, an
// order. No step may lose one.
func handwork(value *node) (all []string) {
	plain := []string{directives.KeyPrepend, directives.KeyInsert, directives.KeyAppend, directives.KeyMatch}
	walk(value, func(n *node) {
		for _, e := range n.Entries {
			if name := e.Key.Name; strings.HasPrefix(name, "$") && !slices.Contains(plain, name) &&
				!slices.Contains(overrides, name) {
				all = append(all, name+items.Data(e.Value))
			}
		}
	})
	return all
}

// countOverrides counts the overrides in a value, and each item of a `$remove`.
func countOverrides(value *node) (count int) {
	walk(value, func(n *node) {
		if directives.Displaces(n) || n.Get(directives.KeyMerge) != nil {
			count++
		}
		count += len(n.Get(directives.KeyRemove).List())
	})
	return count
}

// countDirectives counts the maps of directives in a value.
func countDirectives(value *node) (count int) {
	walk(value, func(n *node) {
		if directives.IsDirective(n) {
			count++
		}
	})
	return count
}
