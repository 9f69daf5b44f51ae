package absorb

import (
	"fmt"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/edit/axes"
)

// This file lets a rename follow `base.image` and `inputs`, which pair cells by the names and values of their axes.

// renamedPairings returns the references of c to a cell that has what is renamed.
func (n *renaming) renamedPairings(c *bundle.Config) []render.Reference {
	return slices.DeleteFunc(slices.Clone(c.Cell.References()), func(ref render.Reference) bool {
		return ref.Key == render.KeyDependsOn || !slices.ContainsFunc(c.Parents, func(p bundle.Parent) bool {
			return slices.Contains(ref.Slugs, p.Output.Slug) && slices.Contains(n.images, p.Cell.Image.Name) &&
				n.hasOld(p.Cell.Values)
		})
	})
}

// hasOld reports whether a cell has the value that is renamed, or the axis if no value is.
func (n *renaming) hasOld(cell matrix.Cell) bool {
	value, hasAxis := cell.Value(n.old.Axis)
	return hasAxis && (n.old.Value == "" || value == n.old.Value)
}

// isPairedByAxis reports whether c finds a renamed cell by its own value of the axis.
func (n *renaming) isPairedByAxis(c *bundle.Config) bool {
	return slices.ContainsFunc(n.renamedPairings(c), func(ref render.Reference) bool {
		pin := ref.Pins.Get(n.old.Axis)
		return pin == nil || n.old.Value != "" && strings.Contains(pin.Span.Text(), template.Ref(n.old.Axis))
	})
}

// addChildren adds the images to n.images that find a renamed cell through their own axis.
func (n *renaming) addChildren(cells []bundle.Config) {
	for again := true; again; {
		again = false
		for i := range cells {
			c := &cells[i]
			if slices.Contains(n.images, c.Cell.Image.Name) || !n.hasOld(c.Cell.Values) {
				continue
			}
			if n.isPairedByAxis(c) || slices.ContainsFunc(c.Parents, n.isNamedByAxis) {
				n.images = append(n.images, c.Cell.Image.Name)
				again = true
				fmt.Fprintf(&n.out, "%s refers to its parent as `%s`, and is updated too\n", c.Cell.Image.Name, n.old.Axis)
			}
		}
	}
}

// renamePins renames the axis or its value in each `cell` that chooses a renamed cell.
func (n *renaming) renamePins(cells []bundle.Config) error {
	isDone := map[source.Span]bool{}
	for i := range cells {
		for _, ref := range n.renamedPairings(&cells[i]) {
			pin := ref.Pins.Get(n.old.Axis)
			if pin == nil || isDone[pin.Span] {
				continue
			}
			isDone[pin.Span] = true
			if err := n.renamePin(pin); err != nil {
				return err
			}
		}
	}
	return nil
}

// renamePin renames the value pin, or its key. It leaves a value that comes from a `${name}`.
func (n *renaming) renamePin(pin *yamltree.Node) error {
	written, _ := yamltree.Parse(pin.Span.File) // it has been read without faults
	at, isFound := yamledit.PathOf(written, pin.Span)
	key := slices.IndexFunc(at, func(s yamltree.Step) bool { return s.Key == "cell" }) + 1
	if !isFound || n.old.Value != "" && template.Is(pin.Span.Text()) {
		return nil // the proof decides whether that is right
	}
	return n.set.Edit(pin.Span.File.Path, func(root *yamltree.Node) *yamltree.Node {
		if n.old.Value != "" {
			return yamledit.With(root, at, yamledit.InPlaceOf(root.At(at), axes.Word(n.name)))
		}
		key += max(0, slices.IndexFunc(at[key:], func(s yamltree.Step) bool { return s.Key == n.old.Axis }))
		return yamledit.With(root, at[:key], yamledit.WithKey(root.At(at[:key]), n.old.Axis, n.name))
	})
}
