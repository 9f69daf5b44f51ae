package placement

import (
	"cmp"
	"strconv"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/items"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/spell"
)

// addToLayer returns the edit that merges section into the top-level key name of l, `config` or `params`. value is the
// node in section whose position is reported.
func (d *Draft) addToLayer(l *Layer, name string, section, value *yamltree.Node) edit {
	root := d.Tree(l.File)
	both := axes.Join(root.At(l.At), yamledit.Map(name, section))
	return edit{trees: map[string]*yamltree.Node{l.File: yamledit.With(root, l.At, both)}, at: value.Span}
}

// overrides proposes to make a change, and no other, in a layer that inherits the value.
func (d *Draft) overrides(ch *change, l *Layer) []edit {
	var out []edit
	for _, a := range d.paramAssignments(ch) {
		for _, n := range []*yamltree.Node{a.value, spell.Directive(directives.KeySet, a.value)} {
			if a.param != "" {
				out = append(out, d.addToLayer(l, "params", yamledit.Map(a.param, n), a.value))
			}
		}
	}
	if whole := ch.widenToUnnamedItem(); whole != nil {
		item := spell.KeepingNames(ch.cell.merged.raw.At(whole.at), whole.old, whole.goal, ch.cell.withNames)
		for _, n := range whole.contributions(item) {
			out = append(out, d.addToLayer(l, "config", whole.wrapInPath(parent(whole.at), n), item))
		}
	}
	at := ch.at
	if ch.isItem() {
		at = parent(at)
	}
	for _, value := range ch.valueForms() {
		for _, n := range ch.contributions(value) {
			shown := value
			if value == nil {
				shown = cmp.Or(n.At(yamledit.Keys(directives.KeyRemove).Item(0)), n)
			}
			out = append(out, d.addToLayer(l, "config", ch.wrapInPath(at, n), shown))
		}
	}
	return out
}

// widenToUnnamedItem returns a change of the whole list item around ch if no key identifies that item both before and
// after the edit, and otherwise nil. A `$merge` could find it only by index, and would hit another item once somebody
// inserts one. Disk layouts are exempt: disks keep their indexes.
func (ch *change) widenToUnnamedItem() *change {
	view := ch.cell.merged
	for i, step := range parent(ch.at) {
		if step.Index < 0 {
			continue
		}
		at := position{ch.at[:i+1], ch.wanted[:i+1], ch.name}
		whole := &change{position: at, cell: ch.cell, old: view.config.At(at.at), goal: ch.cell.Want.At(at.wanted)}
		isUnnamed := ch.at[0].Key != ic.LayoutKey && spell.IDOf(view.raw.At(ch.at[:i]).Items, step.Index) == nil
		if isUnnamed || !items.MayBeSame(whole.old, whole.goal) {
			return whole
		}
	}
	return nil
}

// valueForms returns the ways to write the goal value of ch: with the names of the old template if possible, then
// literally. For a removal it returns one nil.
func (ch *change) valueForms() []*yamltree.Node {
	if ch.old != nil && ch.goal != nil {
		if n := keepNames(splitTemplate(ch.cell.merged.raw.At(ch.at), ch.cell.merged, nil), ch.goal); n != nil {
			return []*yamltree.Node{ch.cell.withMovedLines(n, ch.goal), spell.Literal(ch.goal)}
		}
	}
	return []*yamltree.Node{ch.sourceValue()}
}

// contributions returns what a layer could write to make ch with value, the simplest first: at the changed key or, for
// an item, at its list. value is nil for a removal.
func (ch *change) contributions(value *yamltree.Node) []*yamltree.Node {
	switch {
	case !ch.isItem() && value == nil:
		return []*yamltree.Node{yamledit.Value(directives.KeyUnset)}
	case !ch.isItem():
		return []*yamltree.Node{value, spell.Directive(directives.KeySet, value)}
	}
	list := ch.cell.merged.raw.At(parent(ch.at)).Items
	i := last(ch.at).Index
	var out []*yamltree.Node
	var removal *yamltree.Node
	before, after := i-ch.slack-1, i
	if ch.old != nil {
		removal = yamledit.Map(directives.KeyRemove, yamledit.List(spell.Anchor(list, i)))
		after = i + 1
	}
	if value == nil {
		return append(out, removal)
	}
	added := yamledit.List(value)
	with := func(name string, n *yamltree.Node) { out = append(out, yamledit.With(removal, yamledit.Keys(name), n)) }
	insert := func(side string, neighbor int) {
		if 0 <= neighbor && neighbor < len(list) {
			with(directives.KeyInsert,
				yamledit.With(yamledit.Map(side, spell.Anchor(list, neighbor)), yamledit.Keys("items"), added))
		}
	}
	if removal == nil {
		out = append(out, added)
	}
	with(directives.KeyAppend, added)
	with(directives.KeyPrepend, added)
	insert("after", before)
	insert("before", after)
	return out
}

// wrapInPath returns a `config` that has n at the path at. A list item on that path becomes a `$merge`, by key if
// possible and otherwise by index.
func (ch *change) wrapInPath(at yamltree.Path, n *yamltree.Node) *yamltree.Node {
	if len(at) == 0 {
		return n
	}
	step := last(at)
	if step.Index < 0 {
		entry := yamledit.Entry(step.Key, n)
		if wanted := ch.cell.Want.At(ch.wanted[:len(at)-1]); wanted.Get(step.Key) != nil {
			entry.Key = wanted.Entries[wanted.Index(step.Key)].Key // with its quotes, or without
		}
		return ch.wrapInPath(parent(at), yamledit.WithEntry(nil, 0, entry))
	}
	by := yamledit.Map("index", yamledit.Value(strconv.Itoa(step.Index)))
	if id := spell.IDOf(ch.cell.merged.raw.At(parent(at)).Items, step.Index); id != nil && n.Get(id.Keys()[0]) == nil {
		by = yamledit.Map("key", yamledit.String(id.Keys()[0]))
		n = yamledit.WithEntry(n, 0, id.Entries[0])
	}
	return ch.wrapInPath(parent(at),
		yamledit.Map(directives.KeyMerge, yamledit.With(by, yamledit.Keys("items"), yamledit.List(n))))
}

// replacements proposes to replace the value of a change, or a list or a map around it, with the wanted one. Only a
// feature can apply after the fragment of a cell, and only `$force` wins against it.
func (d *Draft) replacements(ch *change, l *Layer) []edit {
	out := d.demoteFeatureValue(ch, l)
	for depth := len(ch.at); depth >= 0; depth-- {
		at := ch.at[:depth]
		want := ch.cell.Want.At(ch.wanted[:depth])
		if want == nil || depth > 0 && last(at).Index >= 0 {
			continue
		}
		value := spell.KeepingNames(ch.cell.merged.raw.At(at), ch.cell.merged.config.At(at), want, ch.cell.withNames)
		ways := []*yamltree.Node{spell.Directive(directives.KeySet, value)}
		if depth < len(ch.at) && want.Kind == yamltree.List {
			ways[0] = spell.Directive(directives.KeyReplace, value)
		}
		for _, n := range spell.WithoutPolicies(value) {
			ways = append(ways, spell.Directive(directives.KeySet, n))
		}
		if len(ch.cell.image.Features) > 0 {
			ways = append(ways, spell.Directive(directives.KeyForce, value))
		}
		for _, n := range ways {
			out = append(out, d.addToLayer(l, "config", ch.wrapInPath(at, n), value))
		}
	}
	return out
}

// demoteFeatureValue proposes to make the value of a feature a `$default`, so that an earlier layer can remove its key.
func (d *Draft) demoteFeatureValue(ch *change, l *Layer) []edit {
	if ch.goal != nil || ch.isItem() {
		return nil
	}
	var out []edit
	for _, s := range d.sites(ch.cell, ch.at) {
		from := ch.cell.image.byPath[s.file]
		if s.depth == len(ch.at) && from != nil && from.Fragment != nil && from.Fragment.Feature != "" {
			e := d.overrides(ch, l)[0]
			e.trees[s.file] = yamledit.With(d.Tree(s.file), s.at,
				spell.Directive(directives.KeyDefault, directives.Body(s.node)))
			out = append(out, e)
		}
	}
	return out
}
