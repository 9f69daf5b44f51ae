// Package axes changes the axes and the cells of an image in its sources: the matrix, the selectors, the paths of
// fragments, and the files that an include names by an axis.
//
// It checks no names and proves nothing. A fragment with another path may apply earlier or later than before, so the
// caller must render the result and compare.
package axes

import (
	"slices"
	"strings"

	"tailor/fragments"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// Editor makes one change of an image in a set. Open the workspace again for the next one.
type Editor struct {
	Set *changeset.Set
	// Workspace was opened from Set, and has no errors.
	Workspace *render.Workspace
	Image     *render.Image
	// RenamedToo are the names of the images in which the caller makes the same rename.
	RenamedToo []string
}

// Definition returns the path of the definition of the image in its file. It is empty unless the image is inline.
func (e Editor) Definition() yamltree.Path {
	doc := e.Workspace.Definition(e.Image)
	at, _ := yamledit.PathOf(doc.Root, doc.Node.Span)
	return at
}

// EditDefinition gives the definition of the image the data that change makes of it.
func (e Editor) EditDefinition(change func(*yamltree.Node) *yamltree.Node) error {
	at := e.Definition()
	return e.Set.Edit(e.Image.Path, func(root *yamltree.Node) *yamltree.Node {
		return yamledit.With(root, at, change(root.At(at)))
	})
}

// RenameValue gives a value of an axis another name.
func (e Editor) RenameValue(axis, old, name string) error {
	rename := func(a matrix.Axis) matrix.Axis {
		if i := slices.Index(a.Values, old); i >= 0 && a.Name == axis {
			a.Values = slices.Replace(slices.Clone(a.Values), i, i+1, name)
		}
		return a
	}
	inText := func(n *yamltree.Node) *yamltree.Node {
		if n.Value != old {
			return n
		}
		return yamledit.InPlaceOf(n, Word(name))
	}
	inPins := func(pins *yamltree.Node) *yamltree.Node {
		return yamledit.With(pins, yamledit.Keys(axis), yamledit.Transform(pins.Get(axis), inText))
	}
	if err := e.EditDefinition(eachPins(inPins)); err != nil {
		return err
	}
	was := matrix.Pair{Axis: axis, Value: old}
	if err := e.renameInRules(was, matrix.Pair{Axis: axis, Value: name}, inPins); err != nil {
		return err
	}
	if err := e.renameFragments(rename); err != nil {
		return err
	}
	return e.renameIncluded(was, name)
}

// RenameAxis gives an axis another name, also in each `${name}` in the files of the image.
func (e Editor) RenameAxis(old, name string) error {
	if err := e.renameUses(old, name); err != nil {
		return err
	}
	inPins := func(pins *yamltree.Node) *yamltree.Node { return yamledit.WithKey(pins, old, name) }
	if err := e.EditDefinition(eachPins(inPins)); err != nil {
		return err
	}
	if err := e.renameInRules(matrix.Pair{Axis: old}, matrix.Pair{Axis: name}, inPins); err != nil {
		return err
	}
	return e.renameFragments(func(a matrix.Axis) matrix.Axis {
		if a.Name == old {
			a.Name = name
		}
		return a
	})
}

// RemoveValue removes a value of an axis with its cells, and what only they use. Other cells must remain.
func (e Editor) RemoveValue(axis, value string) error {
	pair := matrix.Pair{Axis: axis, Value: value}
	return e.remove(func(c matrix.Cell) bool { return slices.Contains(c, pair) }, map[matrix.Pair]bool{pair: true})
}

// RemoveCells removes some cells, not all, with the values and the fragments that only they have.
func (e Editor) RemoveCells(cells []matrix.Cell) error {
	gone := among(cells)
	values := map[matrix.Pair]bool{}
	for _, pair := range slices.Concat(cells...) {
		values[pair] = true
	}
	for _, pair := range slices.Concat(without(e.Image.Cells, gone)...) {
		delete(values, pair)
	}
	return e.remove(gone, values)
}

func (e Editor) remove(gone func(matrix.Cell) bool, values map[matrix.Pair]bool) error {
	drop := func(a matrix.Axis) matrix.Axis {
		a.Values = without(a.Values, func(v string) bool { return values[matrix.Pair{Axis: a.Name, Value: v}] })
		return a
	}
	m := mapped(e.Image.Matrix, drop)
	left := without(e.Image.Cells, gone)
	moves := make([]move, len(e.Image.Fragments))
	for i, f := range e.Image.Fragments {
		moves[i] = move{fragment: f, to: mapped(pinsOf(f), drop)}
		moves[i].delete = slices.ContainsFunc(mapped(f.When, drop), isEmpty) ||
			!slices.ContainsFunc(left, f.Matches) && slices.ContainsFunc(e.Image.Cells, f.Matches)
		moves[i].to = mapped(moves[i].to, func(a matrix.Axis) matrix.Axis { return e.narrowed(f, a, left) })
	}
	shrink := func(n *yamltree.Node) *yamltree.Node { return selecting(eachPins(dropping(values))(n), m, left) }
	if err := e.EditDefinition(shrink); err != nil {
		return err
	}
	return e.moveFragments(m, moves)
}

// narrowed returns an axis in the path of a fragment without the values for which it has lost all its cells.
func (e Editor) narrowed(f *fragments.Fragment, a matrix.Axis, left []matrix.Cell) matrix.Axis {
	if !a.Not && len(a.Values) > 1 {
		a.Values = without(a.Values, func(v string) bool {
			has := func(c matrix.Cell) bool {
				return slices.Contains(c, matrix.Pair{Axis: a.Name, Value: v}) && f.Matches(c)
			}
			return !slices.ContainsFunc(left, has) && slices.ContainsFunc(e.Image.Cells, has)
		})
	}
	return a
}

// Word makes the scalar of a value of an axis. Only `null` needs quotes there.
func Word(value string) *yamltree.Node {
	if strings.EqualFold(value, "null") {
		return yamledit.String(value)
	}
	return yamledit.Value(value)
}

func isEmpty(a matrix.Axis) bool { return len(a.Values) == 0 }

func among(cells []matrix.Cell) func(matrix.Cell) bool {
	has := make(map[string]bool, len(cells))
	for _, c := range cells {
		has[c.String()] = true
	}
	return func(c matrix.Cell) bool { return has[c.String()] }
}

func without[S ~[]E, E any](all S, drop func(E) bool) S {
	return slices.DeleteFunc(slices.Clone(all), drop)
}

func mapped[S ~[]E, E any](all S, change func(E) E) S {
	out := make(S, len(all))
	for i, v := range all {
		out[i] = change(v)
	}
	return out
}
