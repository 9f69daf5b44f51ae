package absorb

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/prove"
)

// renameGenerated updates the entries of `generated:` that contain the old value, if a cell refers to such a file by
// the new name. If a cell still needs the old entry, the new one is added after it.
func (n *renaming) renameGenerated(ctx context.Context) error {
	cells, err := prove.Cells(ctx, n.set)
	if err != nil {
		return err
	}
	var named, unlisted []string
	for i := range cells {
		for _, name := range prove.Paths(&cells[i]) {
			named = append(named, name)
			if !layout.Covers(cells[i].Cell.Image.Generated, name) {
				unlisted = append(unlisted, name)
			}
		}
	}
	word := prove.WordRegexp(n.old.Value)
	inList := func(dir string) func(*yamltree.Node) *yamltree.Node {
		covers := func(entry string, names []string) bool {
			globs := []string{path.Join(layout.EscapeGlob(dir), entry)}
			return slices.ContainsFunc(names, func(name string) bool { return layout.Covers(globs, name) })
		}
		return func(root *yamltree.Node) *yamltree.Node {
			for i, old := range slices.Backward(root.Get("generated").List()) {
				forms := []string{word.ReplaceAllString(old.Value, "${1}"+n.name+"${2}"),
					strings.ReplaceAll(old.Value, n.old.Value, n.name)}
				k := slices.IndexFunc(forms, func(entry string) bool { return entry != old.Value && covers(entry, unlisted) })
				if k < 0 {
					continue
				}
				list := root.Get("generated")
				item := yamledit.String(forms[k])
				change := "+" + forms[k]
				if covers(old.Value, named) {
					list = yamledit.WithItems(list, i+1, item)
				} else {
					list = yamledit.With(list, yamltree.Path{}.Item(i), yamledit.InPlaceOf(old, item))
					change = old.Value + " → " + forms[k]
				}
				root = yamledit.With(root, yamledit.Keys("generated"), list)
				fmt.Fprintf(&n.out, "generated: %s; make the change in the step that generates it\n", change)
			}
			return root
		}
	}
	for _, name := range n.images {
		e := n.editor(name)
		if err := e.EditDefinition(inList(e.Image.Dir)); err != nil {
			return err
		}
	}
	if n.now.w.Marker() == layout.Image {
		return nil
	}
	return n.set.Edit(n.now.w.Marker(), inList("."))
}
