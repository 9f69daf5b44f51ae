package axes

import (
	"path"
	"strings"

	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// move says what becomes of a fragment.
type move struct {
	fragment *fragments.Fragment
	to       matrix.Selector // what its new path says
	delete   bool
}

// pinsOf returns what the path of a fragment says. Other than When, it has the values after a `!`.
func pinsOf(f *fragments.Fragment) matrix.Selector {
	positions := strings.SplitN(strings.TrimSuffix(path.Base(f.Path), ".yaml"), "+", len(f.When))
	pins := make(matrix.Selector, len(f.When))
	for i, position := range positions {
		values, not := strings.CutPrefix(strings.ReplaceAll(position, "+", ","), "!")
		pins[i] = matrix.Axis{Name: f.When[i].Name, Values: strings.Split(values, ","), Not: not}
	}
	return pins
}

func (e Editor) renameFragments(rename func(matrix.Axis) matrix.Axis) error {
	moves := make([]move, len(e.Image.Fragments))
	for i, f := range e.Image.Fragments {
		moves[i] = move{fragment: f, to: mapped(pinsOf(f), rename)}
	}
	return e.moveFragments(mapped(e.Image.Matrix, rename), moves)
}

// moveFragments gives all fragments their paths in a new matrix. Those that come to the same cells are joined in their
// order. One whose path has nothing left to say is joined with the definition.
func (e Editor) moveFragments(m matrix.Matrix, moves []move) error {
	var conditions []string
	groups := map[string][]string{}
	targets := map[string]string{}
	for _, mv := range moves {
		from := path.Join(e.Image.Dir, mv.fragment.Path)
		var err error
		switch {
		case mv.fragment.Feature != "":
		case mv.delete:
			err = e.Set.Delete(from)
		case len(without(mv.to, isEmpty)) == 0:
			err = e.moveInto(e.Image.Path, e.Definition(), from)
		default:
			to, condition := mv.path(m)
			if groups[condition] == nil {
				conditions = append(conditions, condition)
			}
			if targets[condition] == "" || !strings.Contains(to, "!") {
				targets[condition] = path.Join(e.Image.Dir, to)
			}
			groups[condition] = append(groups[condition], from)
		}
		if err != nil {
			return err
		}
	}
	for _, condition := range conditions {
		if err := e.gather(groups[condition], targets[condition]); err != nil {
			return err
		}
	}
	return nil
}

// path returns the new path of a fragment, and a text that is the same for all paths with its cells.
func (mv move) path(m matrix.Matrix) (to, condition string) {
	to = fragments.Path(m, mv.to)
	f, _ := fragments.Parse(to, fragments.Image{Matrix: m})
	if len(mv.to) == 1 && strings.Contains(mv.fragment.Path, ",") {
		to = strings.ReplaceAll(to, "+", ",")
	}
	if f == nil { // a bad name, which the workspace reports
		return to, to
	}
	return to, fragments.Path(m, f.When)
}

// gather makes one fragment of some.
func (e Editor) gather(from []string, to string) error {
	for _, next := range from[1:] {
		if err := e.moveInto(from[0], nil, next); err != nil {
			return err
		}
	}
	if from[0] == to {
		return nil
	}
	if err := e.checkNeighbors(from[0], to); err != nil {
		return err
	}
	return e.Set.Move(from[0], to)
}

// checkNeighbors refuses to give a fragment a path that another image in its directory cannot have.
func (e Editor) checkNeighbors(from, to string) error {
	for _, other := range e.Workspace.Images {
		if other == e.Image || other.Dir != e.Image.Dir {
			continue
		}
		if f, faults := fragments.Parse(relpath.Local(other.Dir, to), fragments.Image{Matrix: other.Matrix}); f == nil {
			return new(diag.New(faults[0].Code, source.NewPath(from).Whole(),
				"`"+other.Name+"` uses this fragment too, so it cannot be renamed to `"+e.Set.Shown(to)+"`: "+
					faults[0].Message,
				"change both images manually, or first move them into separate directories"))
		}
	}
	return nil
}

// moveInto joins a fragment with another layer, and deletes it.
func (e Editor) moveInto(into string, at yamltree.Path, from string) error {
	if err := e.join(into, at, from); err != nil {
		return err
	}
	return e.Set.Delete(from)
}
