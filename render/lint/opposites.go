package lint

import (
	"cmp"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// mention is a package or a service in a list of a config.
type mention struct {
	name *yamltree.Node
	// item is the list item that brings name into the config: name itself, or the path of the file that lists it.
	item *yamltree.Node
}

// recordUndoneItems records each item of a later file that an item of an earlier file undoes, such as a package that
// Image Customizer removes and then installs. This surprises, because everywhere else in a merge the later file wins.
func (l *Linter) recordUndoneItems(r render.Rendering) {
	for _, pair := range ic.Opposites {
		section := pair.Section.In(r.Config)
		if !hasItems(section, pair.First) || !hasItems(section, pair.Second) {
			continue
		}
		undone := map[string][]mention{}
		for _, m := range l.mentions(r, section, pair.First) {
			name := strings.TrimSuffix(m.name.Value, pair.Suffix)
			undone[name] = append(undone[name], m)
		}
		winners := map[string][]mention{}
		for _, m := range l.mentions(r, section, pair.Second) {
			if name := strings.TrimSuffix(m.name.Value, pair.Suffix); undone[name] != nil {
				winners[name] = append(winners[name], m)
			}
		}
		for name := range winners {
			l.recordIfUndone(r.Cell, pair, undone[name], winners[name])
		}
	}
}

// hasItems reports whether section has items in the list at key, or names list files for it.
func hasItems(section *yamltree.Node, key string) bool {
	return len(section.Get(key).List()) > 0 || len(section.Get(key+ic.ListFilesSuffix).List()) > 0
}

// mentions returns the names in the list at key of section, and in the list files that section names for that key.
func (l *Linter) mentions(r render.Rendering, section *yamltree.Node, key string) []mention {
	all := make([]mention, 0, len(section.Get(key).List()))
	for _, file := range section.Get(key + ic.ListFilesSuffix).List() {
		if !path.IsAbs(file.Value) {
			for _, name := range l.readListFile(path.Join(r.Cell.Image.Dir, file.Value)) {
				all = append(all, mention{name, file})
			}
		}
	}
	for _, name := range section.Get(key).List() {
		all = append(all, mention{name, name})
	}
	return slices.DeleteFunc(all, func(m mention) bool { return m.name.Value == "" })
}

// readListFile returns the names in a package list file, and caches them. It returns nil if the file cannot be read, as
// when it is generated later.
func (l *Linter) readListFile(name string) []*yamltree.Node {
	l.mu.Lock()
	defer l.mu.Unlock()
	names, ok := l.listFiles[name]
	if ok {
		return names
	}
	if info, err := l.w.Stat(name); err == nil && info.Mode().IsRegular() && info.Size() <= yamltree.MaxFile {
		text, _ := fs.ReadFile(l.w.FS, name)
		root, _ := yamltree.Parse(source.New(name, text))
		names = root.Get(ic.ListFileKey).List()
	}
	l.listFiles[name] = names
	return names
}

// undoneID identifies an undoneItem across cells, so that it is reported once.
type undoneID struct {
	pair          ic.Opposite
	name          string
	loser, winner source.Span
	layers        [2]*source.File // of loser and winner; several layers may include the same items
}

// undoneItem is an item (loser) that an item of an earlier file (winner) undoes, because Image Customizer applies the
// winner's list last.
type undoneItem struct {
	pair          ic.Opposite
	loser, winner mention
	parent        *yamltree.Node // the map in the source file that holds the loser's list
}

// recordIfUndone records the last of losers if it is merged after all winners. A file that has the name in both lists
// does so on purpose, for example to reinstall a package.
func (l *Linter) recordIfUndone(cell *render.Cell, pair ic.Opposite, losers, winners []mention) {
	byOrder := func(a, b mention) int { return compareOrder(cell, a.item, b.item) }
	loser := slices.MaxFunc(losers, byOrder)
	winner := slices.MaxFunc(winners, byOrder)
	if byOrder(loser, winner) <= 0 {
		return
	}
	layers := [2]*source.File{loser.item.Root(), winner.item.Root()}
	id := undoneID{pair, loser.name.Value, loser.item.Span, winner.name.Span, layers}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.undone[id] == nil {
		around, _ := findInSource(cell, loser.item)
		l.undone[id] = &undoneItem{pair, loser, winner, cmp.Or(around, loser.item)}
	}
}

// reportUndone warns of the undone items. The items of one list share a help that fixes all of them.
func (l *Linter) reportUndone() {
	type list struct {
		pair   ic.Opposite
		around source.Span
	}
	all := slices.SortedFunc(maps.Values(l.undone), func(a, b *undoneItem) int {
		return cmp.Or(a.loser.item.Span.Compare(b.loser.item.Span), a.winner.name.Span.Compare(b.winner.name.Span))
	})
	removals := map[list][]string{}
	for _, u := range all {
		at := list{u.pair, u.parent.Span}
		written := u.winner.name
		if hadTemplate(written) { // `$remove` compares the items before their names are filled in
			written = yamledit.String(strings.Trim(written.Span.Text(), `"'`))
		}
		if text := yamledit.Flow(written); u.winner.item == u.winner.name && !slices.Contains(removals[at], text) {
			removals[at] = append(removals[at], text)
		}
	}
	for _, u := range all {
		first, second := pastTense(u.pair.First), pastTense(u.pair.Second)
		d := warning(render.CodeUndone,
			"the "+u.pair.Noun+" `"+u.loser.name.Value+"` is "+first+", and then "+second+" again",
			u.help(removals[list{u.pair, u.parent.Span}]),
			u.loser.item.Label(first+" here"), u.winner.name.Label(second+" by this earlier file"))
		d.Notes = []string{"Image Customizer always applies `" + u.pair.First + "` before `" + u.pair.Second + "`"}
		l.report.Add(d)
	}
}

func pastTense(verb string) string { return strings.TrimSuffix(verb, "e") + "ed" }

// help explains how the loser's file can remove items from the inherited list that undoes them.
func (u *undoneItem) help(items []string) string {
	key := u.pair.Second
	if u.winner.item != u.winner.name {
		return "remove `" + u.winner.name.Value + "` from `" + u.winner.item.Value + "`, and `" + key +
			"` it only in the cells that need it"
	}
	const maxQuotedItems = 5
	removal := directives.KeyRemove + ": [" + strings.Join(items, ", ") + "]"
	existing := u.parent.Get(key)
	isIncluded := func(n *yamltree.Node) bool { return n.Span.File != u.parent.Span.File }
	switch {
	case existing == nil:
		return "add `" + key + ": { " + removal + " }` next to `" + u.pair.First + "`"
	case existing.Get(directives.KeyRemove) != nil:
		return "the `$remove` of `" + key + "` in this file must match the inherited item as it is written, and " +
			"cannot remove one that has `$force`"
	case isEdit(existing):
		return "add `" + removal + "` to the directives of `" + key + "` in this file"
	case len(existing.Items) > maxQuotedItems || slices.ContainsFunc(existing.Items, isIncluded):
		return "in this file, write `" + key + ": { " + removal + ", $append: LIST }`, where LIST is what `" + key +
			"` has now"
	}
	return "in this file, write `" + key + ": { " + removal + ", $append: " + yamledit.Flow(existing) + " }`"
}
