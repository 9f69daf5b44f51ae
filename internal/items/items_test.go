package items_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"tailor/internal/items"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

func list(text string) []*yamltree.Node {
	root, _ := yamltree.Parse(source.New("list.yaml", []byte("l: ["+text+"]")))
	return root.Get("l").Items
}

// spell writes `-0` for a removed item, `+0` for an added one, `0=1` for an equal and `0~1` for a changed one, and `!`
// after one that moved.
func spell(matches []items.Match) string {
	var out []string
	for _, m := range matches {
		text := fmt.Sprint(m.Old, "=", m.New)
		switch {
		case m.New < 0:
			text = fmt.Sprint("-", m.Old)
		case m.Old < 0:
			text = fmt.Sprint("+", m.New)
		case m.Changed:
			text = fmt.Sprint(m.Old, "~", m.New)
		}
		if m.Moved {
			text += "!"
		}
		out = append(out, text)
	}
	return strings.Join(out, " ")
}

func TestPair(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, old, now, want string }{
		{"empty", "", "", ""},
		{"scalars are replaced", "a, b, c", "a, x, c", "0=0 -1 +1 2=2"},
		{"types count", "1", "'1'", "-0 +0"},
		{"the order of keys does not", "{a: 1, b: 2}", "{b: 2, a: 1}", "0=0"},
		{"moved", "a, b, c", "c, a, b", "2=0! 0=1 1=2"},
		{"a repeated item goes", "x, a, b, a, y", "b, a", "-0 -1 2=0 3=1 -4"},
		{"by id, anywhere", "{id: a, n: 1}, b, c", "b, c, {id: a, n: 2}", "1=0 2=1 0~2!"},
		{"by the best id", "{id: a, name: x}", "{id: a, name: y}", "0~0"},
		{"another id", "{id: a, n: 1}", "{id: b, n: 1}", "-0 +0"},
		{"another path", "{path: a}", "{path: b}", "0~0"},
		{"equal before id", "{path: a, n: 1}, {path: a, n: 2}", "{path: a, n: 2}", "-0 1=0"},
		{"alone", "a, {n: 1}", "a, {m: 2}", "0=0 1~1"},
		{"other neighbors", "{n: 1}, a", "a, {n: 2}", "-0 1=0 +1"},
		{"the rarest entry", "{t: x, u: 2, n: 1}", "{t: x, u: 1}, {t: x, u: 2}", "+0 0~1"},
		{"nothing shared", "{n: 1}", "{n: 2}, {n: 3}", "-0 +0 +1"},
	} {
		if got := spell(items.Pair(list(c.old), list(c.now))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestNames(t *testing.T) {
	t.Parallel()
	got := items.Names(list("a, 'a #2', a, {name: n, id: i}, {size: 1}, {id: [], path: p}"), items.Name)
	if !slices.Equal(got, []string{"a", "a #2", "a #3", "i", "4", "p"}) {
		t.Errorf("%q", got)
	}
}

// TestPairProperty holds that each item is in one match, and that all but the moved ones are in order.
func TestPairProperty(t *testing.T) {
	t.Parallel()
	texts := rapid.SliceOf(rapid.SampledFrom([]string{
		"a", "b", "[a]", "{id: a}", "{id: a, n: 1}", "{id: b, n: 1}", "{n: 1}", "{n: 1, m: 2}", "{m: 2}",
	}))
	rapid.Check(t, func(t *rapid.T) {
		old := list(strings.Join(texts.Draw(t, "old"), ","))
		now := list(strings.Join(texts.Draw(t, "now"), ","))
		matches := items.Pair(old, now)
		seen := map[int]bool{}
		last := -1
		next := 0
		for _, m := range matches {
			if seen[m.Old] || m.New >= 0 && m.New != next || m.Old >= 0 && !m.Moved && m.Old < last ||
				m.Old >= 0 && m.New >= 0 && m.Changed == yamltree.Equal(old[m.Old], now[m.New]) {
				t.Fatalf("%+v in %s", m, spell(matches))
			}
			next = max(next, m.New+1)
			if m.Old >= 0 {
				seen[m.Old] = true
			}
			if !m.Moved {
				last = max(last, m.Old)
			}
		}
		if len(seen) != len(old) || next != len(now) {
			t.Fatalf("items are missing in %s", spell(matches))
		}
	})
}

func TestBrief(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"{size: 1G, id: a}":                           "{ size: 1G, id: a }",
		"{size: 1G, id: a, label: far-too-long}":      "{ id: a, size: 1G, ... }",
		"{size: 1G, id: longer-than-the-whole-width}": "{ id: longer-than-the-whole-width, ... }",
		"[first-of-the-items, second-of-them]":        "[first-of-the-items, ...]",
		strings.Repeat("界", 40) + ".conf":             strings.Repeat("界", 15) + "..." + strings.Repeat("界", 10) + ".conf",
	} {
		if got := items.Brief(list(text)[0], 30); got != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}
