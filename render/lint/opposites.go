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
	// item is the item of the config that brings it: name itself, or the path of the file that lists it.
	item *yamltree.Node
}

// opposites finds each item of a later file that Image Customizer undoes with one of an earlier file, such as a
// package that it removes and then installs. Anywhere else in a merge, the later file would win.
func (l *Linter) opposites(r render.Rendering) {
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
			l.noteIfUndone(r.Cell, pair, undone[name], winners[name])
		}
	}
}

func hasItems(section *yamltree.Node, key string) bool {
	return len(section.Get(key).List()) > 0 || len(section.Get(key+ic.ListFilesSuffix).List()) > 0
}

// mentions returns the names in a list and in its files.
func (l *Linter) mentions(r render.Rendering, section *yamltree.Node, key string) []mention {
	all := make([]mention, 0, len(section.Get(key).List()))
	for _, file := range section.Get(key + ic.ListFilesSuffix).List() {
		if !path.IsAbs(file.Value) {
			for _, name := range l.listFile(path.Join(r.Cell.Image.Dir, file.Value)) {
				all = append(all, mention{name, file})
			}
		}
	}
	for _, name := range section.Get(key).List() {
		all = append(all, mention{name, name})
	}
	return slices.DeleteFunc(all, func(m mention) bool { return m.name.Value == "" })
}

// listFile returns the names in a file of packages. There are none if it cannot be read, as when it is generated later.
func (l *Linter) listFile(name string) []*yamltree.Node {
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

// undoneID is the same for an undone item in all cells.
type undoneID struct {
	pair          ic.Opposite
	name          string
	loser, winner source.Span
	layers        [2]*source.File // which differ if several include these items
}

// undoneItem is an item that loses against one of an earlier file.
type undoneItem struct {
	pair          ic.Opposite
	loser, winner mention
	around        *yamltree.Node // the map that has the loser's list, as it is written
}

// noteIfUndone remembers a mention that loses, if it is merged after all that win. A file that has the name in both
// lists means both, for example to reinstall a package.
func (l *Linter) noteIfUndone(cell *render.Cell, pair ic.Opposite, losers, winners []mention) {
	byOrder := func(a, b mention) int { return compareOrder(cell, a.item, b.item) }
	loser, winner := slices.MaxFunc(losers, byOrder), slices.MaxFunc(winners, byOrder)
	if byOrder(loser, winner) <= 0 {
		return
	}
	layers := [2]*source.File{loser.item.Root(), winner.item.Root()}
	id := undoneID{pair, loser.name.Value, loser.item.Span, winner.name.Span, layers}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.undone[id] == nil {
		around, _ := asWritten(cell, loser.item)
		l.undone[id] = &undoneItem{pair, loser, winner, cmp.Or(around, loser.item)}
	}
}

// reportUndone warns of the undone items. Those of one list get the same help, which cures them all.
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
		at, written := list{u.pair, u.around.Span}, u.winner.name
		if hadNames(written) { // `$remove` compares the items before their names are filled in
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
			u.help(removals[list{u.pair, u.around.Span}]),
			u.loser.item.Label(first+" here"), u.winner.name.Label(second+" by this earlier file"))
		d.Notes = []string{"Image Customizer always applies `" + u.pair.First + "` before `" + u.pair.Second + "`"}
		l.report.Add(d)
	}
}

func pastTense(verb string) string { return strings.TrimSuffix(verb, "e") + "ed" }

// help says how the later file takes some items out of the inherited list.
func (u *undoneItem) help(items []string) string {
	key := u.pair.Second
	if u.winner.item != u.winner.name {
		return "take `" + u.winner.name.Value + "` out of `" + u.winner.item.Value + "`, and `" + key +
			"` it only in the cells that need it"
	}
	const mostRepeated = 5
	removal, own := directives.KeyRemove+": ["+strings.Join(items, ", ")+"]", u.around.Get(key)
	isIncluded := func(n *yamltree.Node) bool { return n.Span.File != u.around.Span.File }
	switch {
	case own == nil:
		return "add `" + key + ": { " + removal + " }` beside `" + u.pair.First + "`"
	case isEdit(own):
		return "add `" + removal + "` to the directives of `" + key + "` in this file"
	case len(own.Items) > mostRepeated || slices.ContainsFunc(own.Items, isIncluded):
		return "in this file, write `" + key + ": { " + removal + ", $append: LIST }`, where LIST is what `" + key +
			"` has now"
	}
	return "in this file, write `" + key + ": { " + removal + ", $append: " + yamledit.Flow(own) + " }`"
}
