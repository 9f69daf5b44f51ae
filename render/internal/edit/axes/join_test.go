package axes_test

import (
	"testing"

	"tailor/directives"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/axes"
)

// TestJoin checks that a joined layer does to a base what the two layers do.
func TestJoin(t *testing.T) {
	t.Parallel()
	for _, tt := range [][3]string{
		{"[a]", "[b]", "[c]"},
		{"[a]", "[b, c]", "{$remove: [a, b], $prepend: [d]}"},
		{"[a]", "{$prepend: [b]}", "{$prepend: [c]}"},
		{"[a]", "[b, c]", "{$insert: [{after: b, items: [d]}, {before: a, items: [e]}]}"},
		{"[a]", "{$insert: {after: a, items: [b]}}", "{$insert: {before: a, items: [c]}}"},
		{"[a]", "{$replace: [b]}", "[c]"},
		{"[a]", "$unset", "[c]"},
		{"[{id: a}]", "[{id: b, s: 1}]", "{$merge: {key: id, items: [{id: a, s: 2}, {id: b, s: {$set: 3}}]}}"},
		{"[{id: a}]", "{$merge: {key: id, items: [{id: a, s: 1}]}}", "{$merge: {key: id, items: [{id: a, t: 2}]}}"},
		{"[{id: a}]", "{$merge: {index: 0, items: [{s: 1}]}}", "{$merge: {index: 0, items: [{t: 2}]}}"},
		{"1", "{$set: 2}", "{$set: 3}"},
		{"1", "{$force: 2}", "{$set: 3}"},
		{"{a: 1}", "{$default: {a: 2, b: 2, c: 2}}", "{b: 3}"},
		{"{a: 1}", "{b: 2}", "{b: {$default: 3}, a: $unset}"},
	} {
		merge := func(values ...*yamltree.Node) *yamltree.Node {
			var layers []*directives.Layer
			for i, n := range values {
				layers = append(layers, &directives.Layer{Root: yamledit.Map("k", n), Rank: i})
			}
			out, faults := directives.New(nil).Merge(layers)
			if len(faults) > 0 {
				t.Error(tt, faults)
			}
			return out
		}
		base := yamledit.Value(tt[0])
		first := yamledit.Value(tt[1])
		second := yamledit.Value(tt[2])
		if joined := axes.Join(first, second); !yamltree.Equal(merge(base, joined), merge(base, first, second)) {
			t.Errorf("%q became %s", tt, yamltree.AppendJSON(nil, joined))
		}
	}
}
