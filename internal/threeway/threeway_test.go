package threeway_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/threeway"
	"tailor/internal/yamltree"
)

// tree reads the entries of a map in flow style.
func tree(entries string) *yamltree.Node {
	root, _ := yamltree.Parse(source.New("", []byte("{"+entries+"}")))
	return root
}

func TestMerge(t *testing.T) {
	authors := []string{
		threeway.Unknown: "unknown", threeway.Config: "config", threeway.Sources: "sources", threeway.Both: "both",
	}
	for _, c := range []struct{ name, old, config, sources, merged, found string }{
		{"same change", "a: 1", "a: 2", "a: 2", "a: 2", ""},
		{"two keys", "a: 1, b: 1", "a: 2, b: 1", "a: 1, b: 3", "a: 2, b: 3", "config a: -2 +1; sources b: -1 +3"},
		{"one key", "a: 1", "a: 2", "a: 3", "a: 2", "both a: -2 +3"},
		{"no past", "", "a: 2", "a: 3", "a: 2", "unknown a: -2 +3"},
		{"removed keys", "a: 1, b: 1", "b: 1", "a: 1", "", "config a: +1; sources b: -1"},
		{"removed and changed", "a: 1", "", "a: 2", "", "both a: +2"},
		{"new map", "z: 0", "a: {b: 1}", "a: {c: 1}", "a: {b: 1, c: 1}", "sources a.c: +1; config a.b: -1"},
		{"other kind", "a: 1", "a: 1", "a: [1]", "a: [1]", "sources a: -1 +[1]"},
		{"added items", "l: [a]", "l: [a, c]", "l: [s, a]", "l: [s, a, c]", "config l: -c; sources l: +s"},
		{"removed items", "l: [a, b, c]", "l: [b, c]", "l: [a, b]", "l: [b]", "sources l: -c; config l: +a"},
		{"replaced item", "l: [a, b]", "l: [c, b]", "l: [s, b]", "l: [c, b]", "both l: -c +s"},
		{"repeated item", "l: [a]", "l: [a]", "l: [a, a]", "l: [a, a]", "sources l: +a"},
		{"order", "l: [a, b]", "l: [a, b, c]", "l: [b, a]", "l: [b, c, a]", "config l: -c; sources l: another order"},
		{"two orders", "l: [a, b, c]", "l: [b, a, c]", "l: [a, c, b]", "l: [b, a, c]", "both l: another order"},
		{
			"keys of an item", "l: [{id: p, a: 1}]", "l: [{id: p, a: 2}]", "l: [{id: p, a: 1, b: 1}]",
			"l: [{id: p, a: 2, b: 1}]", "config l[p].a: -2 +1; sources l[p].b: +1",
		},
		{
			"item without a name", "l: [{a: 1, b: 1}]", "l: [{a: 2, b: 1}]", "l: [{a: 1, b: 2}]",
			"l: [{a: 2, b: 2}]", "config l[0].a: -2 +1; sources l[0].b: -1 +2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			past := func(part threeway.Locator) threeway.Agreement {
				return threeway.Agreement{Value: part(tree(c.old)), Known: c.old != ""}
			}
			merged, all := threeway.Merge(tree(c.config), tree(c.sources), past)
			var found []string
			for _, d := range all {
				found = append(found, authors[d.Author]+" "+d.String())
			}
			if got := strings.Join(found, "; "); got != c.found || !yamltree.Equal(merged, tree(c.merged)) {
				t.Errorf("got %s with %q, want {%s} with %q", items.Flow(merged), got, c.merged, c.found)
			}
		})
	}
}

// lists draws a list of distinct scalars, or of maps with distinct names.
func lists(t *rapid.T) *rapid.Generator[string] {
	format := rapid.SampledFrom([]string{"p%[1]d", "{name: p%d, v: %d}", "{id: p%d, v: %d}"}).Draw(t, "format")
	return rapid.Custom(func(t *rapid.T) string {
		var all []string
		for _, n := range rapid.SliceOfNDistinct(rapid.IntRange(0, 6), 0, 5, rapid.ID).Draw(t, "names") {
			all = append(all, fmt.Sprintf(format, n, rapid.IntRange(0, 1).Draw(t, "v")))
		}
		return "l: [" + strings.Join(all, ", ") + "]"
	})
}

func TestTheOnlyAuthorWins(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := lists(t)
		old, now := tree(g.Draw(t, "old")), tree(g.Draw(t, "now"))
		check := func(author threeway.Author, config, sources *yamltree.Node) {
			merged, all := threeway.Merge(config, sources, threeway.Since(old))
			if !yamltree.Equal(merged, now) || len(threeway.FilterByAuthor(all, author)) < len(all) {
				t.Fatalf("author %d: got %s with %v", author, items.Flow(merged), all)
			}
		}
		check(threeway.Config, now, old)
		check(threeway.Sources, old, now)
	})
}

// Without a conflict, an item is in the result if both sides have it or one has added it.
func TestBothSidesCount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		g := lists(t)
		old := tree(g.Draw(t, "old"))
		config := tree(g.Draw(t, "config"))
		sources := tree(g.Draw(t, "sources"))
		merged, all := threeway.Merge(config, sources, threeway.Since(old))
		if len(threeway.FilterByAuthor(all, threeway.Both)) > 0 {
			return
		}
		for _, item := range slices.Concat(config.Get("l").Items, sources.Get("l").Items) {
			in := func(root *yamltree.Node) bool {
				return slices.Contains(items.Names(root.Get("l").Items, items.Name), items.Name(item))
			}
			if in(merged) != (in(config) && in(sources) || !in(old)) {
				t.Fatalf("%s: got %s with %v", items.Name(item), items.Flow(merged), all)
			}
		}
	})
}

func TestDoubtOnlyKeepsTheSourcesFromWinning(t *testing.T) {
	old := tree("a: 1, b: 1, c: 1, l: [x, y]")
	config := tree("a: 2, b: 1, c: 2, l: [x, y]")
	sources := tree("a: 1, b: 3, c: 3, l: [y, x]")
	merged, all := threeway.Merge(config, sources, func(part threeway.Locator) threeway.Agreement {
		return threeway.Agreement{Value: part(old), Known: true, Doubt: "?"}
	})
	both := threeway.FilterByAuthor(all, threeway.Both)
	found := make([]string, len(both))
	for i, d := range both {
		found[i] = d.Name + d.Doubt
	}
	if got := strings.Join(found, " "); got != "b? c l?" || len(all) != 4 || !yamltree.Equal(merged, config) {
		t.Errorf("got %s with %q of %d differences", items.Flow(merged), got, len(all))
	}
}
