package report

import (
	"strconv"
	"strings"

	"tailor/internal/items"
	"tailor/internal/yamltree"
)

// label is a path in which items are named by what they are and not by their position: it is the same in every cell.
type label struct {
	path string
	name int // where its telling part begins
	item bool
}

func (l label) key(name string) label {
	step := yamltree.Step{Key: name, Index: -1}
	if !l.item {
		l.name = len(l.path)
	}
	l.path = step.Below(l.path)
	return l
}

func (l label) below(id string) label {
	if _, err := strconv.Atoi(id); err != nil {
		l.name = len(l.path)
		l.item = true
	}
	l.path += "[" + id + "]"
	return l
}

// labeler has the names of the items of the lists that it has seen.
type labeler map[*yamltree.Node][]string

// of returns the label of the value at a path.
func (names labeler) of(n *yamltree.Node, steps yamltree.Path) label {
	var l label
	for _, s := range steps {
		if s.Index < 0 {
			l = l.key(s.Key)
			n = n.Get(s.Key)
			continue
		}
		if names[n] == nil {
			names[n] = itemNames(n)
		}
		l = l.below(names[n][s.Index])
		n = n.Items[s.Index]
	}
	return l
}

// itemNames names the items of a list. A name with `${...}` stays as it is written, so that all cells share it.
func itemNames(list *yamltree.Node) []string {
	return items.Names(list.List(), func(item *yamltree.Node) string {
		if _, id := items.ID(item); isFilled(id) {
			return strings.Trim(id.Span.Text(), `"'`)
		}
		return items.Name(item)
	})
}
