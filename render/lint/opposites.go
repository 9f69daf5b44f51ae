package lint

import (
	"io/fs"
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

// opposites warns of an item of a later file that Image Customizer undoes with one of an earlier file, such as a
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
			l.warnIfUndone(r.Cell, pair, undone[name], winners[name])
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

// warnIfUndone warns if one of the mentions that lose is merged after all that win. A file that has the name in both
// lists means both, for example to reinstall a package.
func (l *Linter) warnIfUndone(cell *render.Cell, pair ic.Opposite, losers, winners []mention) {
	byOrder := func(a, b mention) int { return compareOrder(cell, a.item, b.item) }
	loser, winner := slices.MaxFunc(losers, byOrder), slices.MaxFunc(winners, byOrder)
	if byOrder(loser, winner) <= 0 {
		return
	}
	first, second := pastTense(pair.First), pastTense(pair.Second)
	d := warning(render.CodeUndone, "the "+pair.Noun+" `"+loser.name.Value+"` is "+first+", and then "+second+" again",
		undoneHelp(pair, winner, layerOf(cell, loser.item)),
		loser.item.Label(first+" here"), winner.name.Label(second+" by this earlier file"))
	d.Notes = []string{"Image Customizer always applies `" + pair.First + "` before `" + pair.Second + "`"}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.report.Add(d)
}

// compareOrder compares two values by when they are merged. Within a layer, a part of `$use` comes before the file that
// uses it.
func compareOrder(cell *render.Cell, a, b *yamltree.Node) int {
	position := func(n *yamltree.Node) int { return slices.Index(cell.Layers, layerOf(cell, n)) }
	if order := position(a) - position(b); order != 0 {
		return order
	}
	if layer := layerOf(cell, a); layer != nil {
		return partDepth(layer.Includes, b) - partDepth(layer.Includes, a)
	}
	return 0
}

// partDepth counts the `$use` directives among the includes that brought a value.
func partDepth(includes []directives.Include, n *yamltree.Node) (depth int) {
	for _, in := range includes {
		if slices.Contains(n.Via.Sites(), in.Site) {
			if depth = partDepth(in.Includes, n); in.Directive == directives.KeyUse {
				depth++
			}
		}
	}
	return depth
}

// layerOf returns the layer that brought a value into a config, or nil.
func layerOf(cell *render.Cell, n *yamltree.Node) *render.Layer {
	for _, layer := range cell.Layers {
		if layer.File() == n.Root() {
			return layer
		}
	}
	return nil
}

func pastTense(verb string) string { return strings.TrimSuffix(verb, "e") + "ed" }

// undoneHelp says how the later layer takes the winner out of its list.
func undoneHelp(pair ic.Opposite, winner mention, later *render.Layer) string {
	if winner.item != winner.name {
		return "take `" + winner.name.Value + "` out of `" + winner.item.Value + "`, and `" + pair.Second +
			"` it only in the cells that need it"
	}
	written := winner.name // `$remove` compares the items before their names are filled in
	if hadNames(written) {
		written = yamledit.String(strings.Trim(written.Span.Text(), `"'`))
	}
	removal := directives.KeyRemove + ": [" + yamledit.Flow(written) + "]"
	own := pair.Section.In(later.Config()).Get(pair.Second)
	switch {
	case len(own.List()) > 0:
		return "in this file, write `" + pair.Second + ": { " + removal + ", $append: " + yamledit.Flow(own) + " }`"
	case own != nil:
		return "in this file, add `" + removal + "` to `" + pair.Second + "`"
	}
	return "add `" + pair.Second + ": { " + removal + " }` beside `" + pair.First + "`"
}
