package absorb

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
)

// Rename gives a value of an axis of an image another name, or the axis itself if old has no value. It proves that
// nothing changes but texts with that value in its cells, and returns lines that say what does.
func Rename(ctx context.Context, set *changeset.Set, image string, old matrix.Pair, name string) (string, error) {
	r, err := newRun(ctx, set)
	if err != nil {
		return "", err
	}
	defer func() { r.now.w.Close() }()
	n := &renaming{run: r, images: []string{image}, old: old, name: name, printed: map[string]bool{"": true}}
	goals := map[string]prove.Goal{}
	if old.Value == "" {
		err = n.renameAxis(ctx)
	} else {
		err = n.renameValue(ctx, goals)
	}
	if err := r.reopen(ctx, err); err != nil {
		return "", cmp.Or(r.before.err, err)
	}
	for _, c := range r.now.all { // a cell may have failed to render before, if the user moved its included files first
		if _, ok := goals[c.Output.Slug]; !ok && r.before.err != nil && r.before.bySlug[c.Output.Slug].Cell == nil {
			goals[c.Output.Slug] = prove.Goal{}
		}
	}
	err = r.prove(ctx, prove.Intent{Kind: prove.Rename, Goals: goals, Renamed: old, NewName: name})
	return r.out.String() + r.notes, err
}

// renaming is the state of [Rename]. It also decides for the proof which texts may change.
type renaming struct {
	*run

	images  []string // the named image, and those that refer to a renamed parent through the axis
	old     matrix.Pair
	name    string
	printed map[string]bool // the paths whose change was printed
}

// renamer returns the editor for one of n.images.
func (n *renaming) renamer(image string) axes.Editor {
	e := n.editor(image)
	e.RenamedToo = n.images
	return e
}

// renameAxis renames the axis, also in the images that are paired by it.
func (n *renaming) renameAxis(ctx context.Context) error {
	cells, err := prove.Cells(ctx, n.set)
	if err != nil {
		return err
	}
	n.addChildren(cells)
	err = n.renamePins(cells)
	for i := 0; i < len(n.images) && err == nil; i++ {
		err = n.renamer(n.images[i]).RenameAxis(n.old.Axis, n.name)
	}
	return err
}

// renameValue renames the value, also in the slugs by which other cells refer to their parents. It adds a goal to goals
// for each renamed cell and each such child.
func (n *renaming) renameValue(ctx context.Context, goals map[string]prove.Goal) error {
	cells, err := prove.Cells(ctx, n.set)
	if err != nil {
		return err
	}
	n.addChildren(cells)
	if err := n.renamePins(cells); err != nil {
		return err
	}
	if err := n.renameInSources(cells, goals); err != nil {
		return err
	}
	return n.renameGenerated(ctx)
}

// isNamedByAxis reports whether the parent p gets a new slug and its child refers to it with `${AXIS}`, so that the
// child's value must be renamed too.
func (n *renaming) isNamedByAxis(p bundle.Parent) bool {
	return n.slugAfterRename(p.Rendering) != p.Output.Slug && strings.Contains(p.At.Span.Text(), "${"+n.old.Axis+"}")
}

// renameInSources renames the value in n.images and in the references to renamed parents. It adds a goal for each of
// cells that is affected.
func (n *renaming) renameInSources(cells []bundle.Config, goals map[string]prove.Goal) error {
	references := map[source.Span]*render.Image{}
	for _, c := range cells {
		changes := n.slugAfterRename(c.Rendering) != c.Output.Slug
		for _, parent := range c.MadeFrom() {
			if n.slugAfterRename(parent.Rendering) != parent.Output.Slug {
				references[parent.At.Span] = parent.Cell.Image
				changes = true
			}
		}
		if changes {
			goals[n.slugAfterRename(c.Rendering)] = prove.Goal{Was: c.Output.Slug, Renames: n.allowsChange}
		}
	}
	for at, parent := range references {
		if n.before.w.File(at.File.Path) == nil { // the reference is in a base config or a script; the proof reports it
			continue
		}
		if err := n.set.Edit(at.File.Path,
			func(root *yamltree.Node) *yamltree.Node { return n.renameInReference(root, at, parent) }); err != nil {
			return err
		}
	}
	var err error
	for i := 0; i < len(n.images) && err == nil; i++ {
		err = n.renamer(n.images[i]).RenameValue(n.old.Axis, n.old.Value, n.name)
	}
	return err
}

// slugAfterRename returns the slug that a cell has afterwards.
func (n *renaming) slugAfterRename(r render.Rendering) string {
	cell := slices.Clone(r.Cell.Values)
	if i := slices.Index(cell, n.old); i >= 0 && slices.Contains(n.images, r.Cell.Image.Name) {
		cell[i].Value = n.name
	}
	return matrix.Slug(r.Cell.Image.Name, cell, r.Cell.Arch, r.Output.Format)
}

// renameInReference returns root with the value renamed in the text at reference, which contains a slug of the image
// parent. Equal texts, such as the same path under `generated:`, are renamed too.
func (n *renaming) renameInReference(root *yamltree.Node, reference source.Span, parent *render.Image) *yamltree.Node {
	at := 1 + slices.Index(parent.Matrix.AxisNames(), n.old.Axis)
	return yamledit.RewriteScalars(root, func(text string) string {
		dir, file := path.Split(text)
		words := strings.Split(file, "_")
		if text == strings.Trim(reference.Text(), `"'`) && at < len(words) && words[at] == n.old.Value {
			words[at] = n.name
		}
		return dir + strings.Join(words, "_")
	})
}

// allowsChange reports whether now equals was, except that the new name may replace occurrences of the old value. It is
// the Renames function of a [prove.Goal], and prints the first change for each path at.
func (n *renaming) allowsChange(at, was, now string) bool {
	if was == now {
		return true
	}
	if strings.ReplaceAll(was, n.old.Value, n.name) != now {
		if strings.ReplaceAll(was, n.old.Value, n.name) != strings.ReplaceAll(now, n.old.Value, n.name) && at == "" &&
			!strings.Contains(n.name, n.old.Value) {
			return false // skip the regexp, because this is called for every pair of inputs
		}
		old := regexp.QuoteMeta(n.old.Value)
		either := strings.ReplaceAll(regexp.QuoteMeta(was), old, "(?:"+old+"|"+regexp.QuoteMeta(n.name)+")")
		if fits, _ := regexp.MatchString("^"+either+"$", now); !fits { // a text too long for a pattern is not proved
			return false
		}
	}
	if strings.Contains(was, "\n") {
		was, now = n.old.Value, n.name
	}
	if !n.printed[at] {
		n.printed[at] = true
		fmt.Fprintf(&n.out, "%s: %s → %s\n", at, was, now)
	}
	return true
}
