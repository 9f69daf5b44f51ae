package axes

import (
	"cmp"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// join adds what a fragment says, with its comments, to the layer at a path in another file.
func (e Editor) join(into string, at yamltree.Path, from string) error {
	first, err := e.Set.Document(into)
	second, err2 := e.Set.Document(from)
	if err != nil || err2 != nil || second.Root == nil {
		return cmp.Or(err, err2)
	}
	comments := second.Comments()
	for span, c := range comments { // a file has one schema
		comments[span] = c.Without(yamledit.IsModeline)
	}
	e.Set.MadeFrom(into, e.Set.Absolute(from))
	both := joiner{comments}.values(first.Root.At(at), second.Root)
	return e.Set.Rewrite(first, yamledit.With(first.Root, at, both), comments)
}

// Join returns a layer that says what two layers say, one after the other. The first may be nil. Some directives cannot
// be joined, so merge the result and compare.
func Join(first, second *yamltree.Node) *yamltree.Node {
	return joiner{yamledit.Comments{}}.values(first, second)
}

// joiner makes one contribution of two. Where no single one does what both do, it keeps the second.
type joiner struct{ comments yamledit.Comments }

func (j joiner) values(a, b *yamltree.Node) *yamltree.Node {
	if a.IsNull() {
		return b
	}
	out := j.combine(a, b)
	j.comments[out.Span] = j.comments[out.Span].Plus(j.comments[b.Span])
	return out
}

func (j joiner) combine(a, b *yamltree.Node) *yamltree.Node {
	first, second := directive(a), directive(b)
	switch {
	case directives.Displaces(b) && first != directives.KeyForce:
		return b
	case first == directives.KeyUnset:
		return yamledit.Map(directives.KeySet, b)
	case directives.Displaces(a):
		return yamledit.With(a, yamledit.Keys(first), j.values(a.Get(first), b))
	case first == second && isMarker(first):
		return j.maps(a, b)
	case isMarker(first) || isMarker(second):
		return j.marked(a, b)
	case isList(a) && isList(b):
		return j.lists(a, b)
	case a.Kind == yamltree.Map && b.Kind == yamltree.Map:
		return j.maps(yamledit.WithKey(a, directives.KeyInclude, directives.KeyUse),
			yamledit.WithKey(b, directives.KeyInclude, directives.KeyUse))
	}
	return b
}

// directive returns the name of the first directive of a value, or "".
func directive(n *yamltree.Node) string {
	switch {
	case directives.IsUnset(n):
		return directives.KeyUnset
	case directives.IsDirective(n):
		return n.Entries[0].Key.Name
	}
	return ""
}

func isMarker(name string) bool { return name == directives.KeyDefault || name == directives.KeyForce }

// marked joins values of different priorities: the higher one wins, in maps key by key.
func (j joiner) marked(a, b *yamltree.Node) *yamltree.Node {
	isMap := func(n *yamltree.Node) bool { return n.Kind == yamltree.Map && directive(n) == "" }
	spread := func(n *yamltree.Node) *yamltree.Node {
		marker := directive(n)
		if !isMarker(marker) || !isMap(n.Get(marker)) {
			return n
		}
		return yamltree.NewMap(mapped(n.Get(marker).Entries, func(e yamltree.Entry) yamltree.Entry {
			return yamltree.Entry{Key: e.Key, Value: yamledit.Map(marker, e.Value)}
		}), n.Span)
	}
	switch {
	case isMap(spread(a)) && isMap(spread(b)):
		return j.maps(spread(a), spread(b))
	case directive(a) == directives.KeyDefault && isList(directives.Body(a)) && directives.IsDirective(b) && isList(b):
		// It may need anchors there.
		return yamledit.With(a, yamledit.Keys(directives.KeyDefault), j.lists(directives.Body(a), b))
	case directive(a) == directives.KeyForce || directive(b) == directives.KeyDefault:
		return a
	}
	return b
}

func (j joiner) maps(a, b *yamltree.Node) *yamltree.Node {
	asList := func(n *yamltree.Node) *yamltree.Node {
		if n.Kind == yamltree.List {
			return n
		}
		return yamledit.List(n)
	}
	for _, e := range b.Entries {
		name := e.Key.Name
		old := a.Get(e.Key.Name)
		switch {
		case old == nil:
			a = yamledit.WithEntry(a, len(a.Entries), e)
			continue
		case name == directives.KeyUse || name == directives.KeyInsert:
			old = asList(old)
			e.Value = asList(e.Value)
		case name == directives.KeyPrepend:
			old, e.Value = e.Value, old
		case name == directives.KeyMerge:
			a = yamledit.With(a, yamledit.Keys(name), j.merges(old, e.Value))
			continue
		}
		a = yamledit.With(a, yamledit.Keys(name), j.values(old, e.Value))
	}
	return a
}

// WithSection returns a layer with a value at some keys. A new section comes before the config.
func WithSection(root, value *yamltree.Node, keys ...string) *yamltree.Node {
	if root.Get(keys[0]) == nil && root.Get("config") != nil {
		return yamledit.WithEntry(root, root.Index("config"), yamledit.With(nil, yamledit.Keys(keys...), value).Entries[0])
	}
	return yamledit.With(root, yamledit.Keys(keys...), value)
}
