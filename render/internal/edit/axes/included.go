package axes

import (
	"bytes"
	"io/fs"
	"iter"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/relpath"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// included is a file that a cell includes.
type included struct {
	directives.Include

	file string // from the root
	cell *render.Cell
}

func includedBy(c *render.Cell) []included {
	var out []included
	var add func([]directives.Include)
	add = func(all []directives.Include) {
		for _, in := range all {
			out = append(out, included{in, path.Join(c.Image.Dir, in.Path), c})
			add(in.Includes)
		}
	}
	for _, l := range c.Layers {
		add(l.Includes)
	}
	return out
}

// pathFor returns the file that the include names in a cell with other values.
func (in included) pathFor(values matrix.Cell) string {
	names := render.Rendering{Cell: &render.Cell{Image: in.cell.Image, Arch: in.cell.Arch, Values: values}}.Names()
	n, faults := names.Fill(yamledit.Value(in.Site.Text()), "")
	if n == nil || len(faults) > 0 {
		return in.file
	}
	return path.Join(in.cell.Image.Dir, n.Value)
}

// renameIncluded copies the files that includes name by a value to their new paths.
func (e Editor) renameIncluded(old matrix.Pair, name string) error {
	copied := map[string]bool{}
	for _, c := range e.Workspace.Evaluate(e.Image) {
		i := slices.Index(c.Values, old)
		if i < 0 {
			continue
		}
		values := slices.Clone(c.Values)
		values[i].Value = name
		for _, in := range includedBy(c) {
			if to := in.pathFor(values); to != in.file && !copied[to] {
				copied[to] = true
				old, _ := e.Set.Read(in.file) // Copy returns the errors
				if there, _ := e.Set.Read(to); there != nil && bytes.Equal(there, old) {
					continue
				}
				if err := e.copyIncluded(in.file, to); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// copyIncluded copies a file to its new name. A copy in place of a link would no longer follow the link's target.
func (e Editor) copyIncluded(from, to string) error {
	for name := from; !relpath.IsWithin(to, name) && name != path.Dir(name); name = path.Dir(name) {
		if e.Set.IsLink(name) {
			d := e.Set.Fault(name, changeset.ErrLink)
			d.Help = "rename the link first, so that `" + e.Set.Shown(to) + "` exists"
			return d
		}
	}
	return e.Set.Copy(from, to)
}

// Included yields the files that a cell includes, and whether they go with their last cell: those that an include names
// by an axis, and in the directory of the image those of an `$include` and those that are named after a value.
func Included(c *render.Cell) iter.Seq2[string, bool] {
	return func(yield func(string, bool) bool) {
		for _, in := range includedBy(c) {
			words := "-" + strings.TrimSuffix(path.Base(in.file), path.Ext(in.file)) + "-"
			inName := func(p matrix.Pair) bool { return strings.Contains(words, "-"+p.Value+"-") }
			isOwn := (in.Directive == directives.KeyInclude || slices.ContainsFunc(c.Values, inName)) &&
				fs.ValidPath(path.Clean(in.Path))
			if !yield(in.file, isOwn || template.Is(in.Site.Text())) {
				return
			}
		}
	}
}

// renameUses replaces `${old}` in the files of the image, and in the params of the workspace.
func (e Editor) renameUses(old, name string) error {
	inText := func(text string) string { return template.Replace(text, old, template.Ref(name)) }
	inTree := func(n *yamltree.Node) *yamltree.Node { return yamledit.RewriteScalars(n, inText) }
	e.Workspace.Evaluate(e.Image) // finds the includes of all cells
	for _, file := range append(slices.Concat(e.Image.Included()), e.fragmentFiles()...) {
		raw, err := e.Set.Read(file)
		if raw != nil {
			err = e.Set.Write(file, []byte(inText(string(raw))))
		}
		if err != nil {
			return err
		}
	}
	if err := e.EditDefinition(inTree); err != nil {
		return err
	}
	return e.Set.Edit(e.Workspace.Marker(), func(root *yamltree.Node) *yamltree.Node {
		return yamledit.Replace(root, root.Get("params"), inTree(root.Get("params")))
	})
}
