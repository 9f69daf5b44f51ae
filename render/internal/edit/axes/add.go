package axes

import (
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// Addition is a new cell, and what it starts from.
type Addition struct {
	Cell matrix.Cell
	// Twin is the cell with an old value in place of each new one. Cell gets what its fragments say besides `config`: its
	// base and its params, for example.
	Twin matrix.Cell
	// Like is a cell whose included files are copied where Cell needs its own.
	Like *render.Cell
	// Leaves are more sections that Cell does not get from them, and Name is a param that it does not get, or "".
	Leaves []string
	Name   string
}

// AddCell adds a cell, its new values, and selectors so that no other cell appears.
func (e Editor) AddCell(a Addition) error {
	m := slices.Clone(e.Image.Matrix)
	cell := a.Cell
	err := e.EditDefinition(func(def *yamltree.Node) *yamltree.Node {
		for i, p := range cell {
			if !slices.Contains(m[i].Values, p.Value) {
				at := yamledit.Keys("matrix", p.Axis)
				def = yamledit.With(def, at, WithValues(def.At(at), p.Value))
				m[i].Values = append(slices.Clip(m[i].Values), p.Value)
			}
		}
		return selecting(def, m, append(slices.Clip(e.Image.Cells), cell))
	})
	if err != nil {
		return err
	}
	for _, in := range includedBy(a.Like) {
		to := in.pathFor(cell)
		if there, _ := e.Set.Read(to); there != nil || !e.appliesTo(in, cell) { // Copy returns the error
			continue
		}
		if err := e.Set.Copy(in.file, to); err != nil {
			return err
		}
	}
	return e.inherit(m, a)
}

// WithValues returns the list of an axis with more values at its end.
func WithValues(list *yamltree.Node, values ...string) *yamltree.Node {
	for _, v := range values {
		list = yamledit.WithItems(list, len(list.Items), Word(v))
	}
	return list
}

// appliesTo reports whether a cell will have an include, as far as its fragment tells.
func (e Editor) appliesTo(in included, cell matrix.Cell) bool {
	return !slices.ContainsFunc(e.Image.Fragments, func(f *fragments.Fragment) bool {
		return path.Join(e.Image.Dir, f.Path) == in.Site.File.Path && f.Feature == "" && !pinsOf(f).Match(cell, "")
	})
}

// inherit copies the sections that a new cell gets from the fragments of its twin, unless it has them from fragments
// that the twin does not have. None of them gets the new value into its name: git would carry later edits of it into
// the new cell.
func (e Editor) inherit(m matrix.Matrix, a Addition) error {
	left := []yamltree.Path{yamledit.Keys("config"), yamledit.Keys("params", a.Name)}
	for _, name := range a.Leaves {
		left = append(left, yamledit.Keys(name))
	}
	for _, f := range e.onlyFor(a.Cell, a.Twin) {
		doc, err := e.Set.Document(path.Join(e.Image.Dir, f.Path))
		if err != nil {
			return err
		}
		if !strings.Contains(doc.File.Text, directives.KeyForce) && !e.changesBuild(doc) {
			left = append(left, sectionsOf(doc.Root)...)
		} else if err := e.keepOut(m, f, a); err != nil {
			return err
		}
	}
	own := func(pin matrix.Axis) matrix.Axis {
		value, _ := a.Cell.Value(pin.Name)
		return matrix.Axis{Name: pin.Name, Values: []string{value}}
	}
	for _, f := range e.onlyFor(a.Twin, a.Cell) {
		pins := mapped(pinsOf(f), own)
		if slices.ContainsFunc(e.Image.Cells, func(c matrix.Cell) bool { return pins.Match(c, "") }) {
			continue
		}
		if err := e.copySections(path.Join(e.Image.Dir, f.Path), path.Join(e.Image.Dir, fragments.Path(m, pins)),
			left); err != nil {
			return err
		}
	}
	return nil
}

// changesBuild reports whether a fragment changes how its cells are built in a way that their configs do not tell.
func (e Editor) changesBuild(fragment *yamledit.Document) bool {
	var used []string
	forms := []*yamltree.Node{fragment.Root} // as it is written, and with its includes in place
	for _, doc := range e.Image.Documents() {
		if doc.Span.File.Path == fragment.File.Path {
			forms = append(forms, doc)
		}
		yamledit.With(doc, yamledit.Keys("config"), nil).Walk(func(n *yamltree.Node) {
			used = append(used, template.Names(n.Value)...)
		})
	}
	return slices.ContainsFunc(forms, func(root *yamltree.Node) bool {
		return slices.ContainsFunc(root.Keys(), func(section string) bool {
			switch section {
			case "params":
				return hasKey(root.Get(section), func(key string) bool { return slices.Contains(used, key) })
			case "outputs": // a config tells its format
				return hasKey(root.Get(section), func(key string) bool { return key != "format" })
			}
			return section != "config"
		})
	})
}

// hasKey reports whether is accepts a key anywhere in a value, other than the name of a directive.
func hasKey(value *yamltree.Node, is func(string) bool) (found bool) {
	value.Walk(func(n *yamltree.Node) {
		found = found || !directives.IsDirective(n) && slices.ContainsFunc(n.Keys(), is)
	})
	return found
}

// keepOut adds the new values of a cell after the `!` of a fragment that leaves out its twin. That is for a fragment
// that the cell could not take back: one with `$force`, or with what no config tells.
func (e Editor) keepOut(m matrix.Matrix, f *fragments.Fragment, a Addition) error {
	pins := mapped(pinsOf(f), func(pin matrix.Axis) matrix.Axis {
		value, _ := a.Cell.Value(pin.Name)
		if old, _ := a.Twin.Value(pin.Name); pin.Not && slices.Contains(pin.Values, old) {
			pin.Values = append(pin.Values, value)
		}
		return pin
	})
	to, _ := move{fragment: f, to: pins}.path(m)
	if to == f.Path ||
		slices.ContainsFunc(e.Image.Cells, func(c matrix.Cell) bool { return f.Matches(c) != pins.Match(c, "") }) {
		return nil
	}
	return e.Set.Move(path.Join(e.Image.Dir, f.Path), path.Join(e.Image.Dir, to))
}

// onlyFor returns the fragments that apply to a cell and not to another one. Either may be new.
func (e Editor) onlyFor(cell, other matrix.Cell) []*fragments.Fragment {
	return without(e.Image.Fragments, func(f *fragments.Fragment) bool {
		return !pinsOf(f).Match(cell, "") || pinsOf(f).Match(other, "")
	})
}

// sectionsOf returns the paths of the sections of a fragment, with one for each param.
func sectionsOf(root *yamltree.Node) (paths []yamltree.Path) {
	for _, name := range root.Keys() {
		if name != "params" {
			paths = append(paths, yamledit.Keys(name))
		}
	}
	for _, name := range root.Get("params").Keys() {
		paths = append(paths, yamledit.Keys("params", name))
	}
	return paths
}

// copySections adds what a fragment says to another one, except at some paths. A base among them becomes an override:
// no config tells it, so no later step can put it right.
func (e Editor) copySections(from, to string, left []yamltree.Path) error {
	doc, err := e.Set.Document(from)
	if err != nil {
		return err
	}
	var some *yamltree.Node
	for _, at := range sectionsOf(doc.Root) {
		switch value := doc.Root.At(at); {
		case !slices.ContainsFunc(left, func(p yamltree.Path) bool { return slices.Equal(p, at) }):
			some = yamledit.With(some, at, value)
		case at[0].Key == "base":
			some = yamledit.With(some, at, yamledit.Map(directives.KeySet, directives.Body(value)))
		}
	}
	if some == nil {
		return nil
	}
	e.Set.MadeFrom(to, e.Set.Absolute(from))
	return e.Set.Edit(to, func(root *yamltree.Node) *yamltree.Node { return Join(root, some) })
}
