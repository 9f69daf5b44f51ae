package task

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/importer"
	"tailor/render/internal/edit/changeset"
)

// Find returns the workspace of the run.
func (s *Run) Find() (render.Place, error) { return FindAround(s.Workspace, &s.Printer) }

// FindAround is [FindNamed], and also takes a directory inside a workspace.
func FindAround(name render.Arg, p *diag.Printer) (render.Place, error) {
	place, err := FindNamed(name, p)
	if err != nil && relpath.IsDir(name.Value) {
		if above, err := render.Find(name.Value); err == nil {
			return FindNamed(render.Arg{Value: above.Dir}, p)
		}
	}
	return place, err
}

// FindNamed returns the workspace at a path, else that of the current directory. It prepares a printer for its
// paths.
func FindNamed(name render.Arg, p *diag.Printer) (place render.Place, err error) {
	dir, _ := os.Getwd()
	if name.Value != "" {
		place, err = render.FindNamed(dir, name)
	} else if place, err = render.Find(dir); err != nil && importer.ConfigsIn(dir) {
		if d, ok := errors.AsType[*diag.Diagnostic](err); ok {
			d.Help = "make an image of the configs that are here with `tailor import .`"
		}
	}
	if place.Dir == "" || place.Standalone {
		err = cmp.Or(changeset.Unmade(relpath.Resolve(dir, name.Value), place), err)
	}
	p.Prefix, p.Dir = relpath.FromHere(place.Dir), relpath.Local(place.Dir, dir)
	return place, err
}

// Open opens a workspace for the selection of the options. files is nil for the disk.
func (o Options) Open(
	ctx context.Context, place render.Place, files view.View, report *diag.Report,
) (*render.Workspace, error) {
	work.Begin(ctx, "reading")
	return render.OpenContext(ctx, place, render.OpenOptions{For: o.Selection(), View: files, Set: o.Set}, report)
}

// Unfinished reports the journal of a command that was stopped while it changed the sources.
func Unfinished(place render.Place, p diag.Printer) []diag.Diagnostic {
	set := changeset.New(place)
	set.Shown = func(name string) string { return p.Path(source.NewPath(name)) }
	return set.Unfinished()
}

// FromRoot turns a path from the root of a workspace into one from the current directory.
func FromRoot(w *render.Workspace, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return relpath.FromHere(filepath.Join(w.Dir(), name))
}

// OutputDir returns the output directory of a workspace, from the current directory.
func OutputDir(w *render.Workspace) string {
	return FromRoot(w, cmp.Or(w.Settings.OutputDir, layout.DefaultOutput))
}

// Shown returns a path of the workspace from the current directory.
func (s *Run) Shown(name string) string { return s.Printer.Path(source.NewPath(name)) }

// CheckPlace reports an image whose directory would be the output directory. Users delete that, and git ignores it.
func (s *Run) CheckPlace(name render.Arg, out string) {
	if name.Value == filepath.Clean(out) {
		s.Misuse(name.Span, "`tailor render` writes to the directory `"+name.Value+"`", "choose another name for the image")
	}
}

// HiddenIn returns a function that reports whether a sparse checkout hides a file of a workspace.
func HiddenIn(ctx context.Context, w *render.Workspace) func(string) bool {
	tree, hidden := revision.NewWorkTree(ctx, w.Dir()), map[string]bool{}
	return func(name string) bool {
		if _, known := hidden[name]; !known {
			hidden[name] = tree.Hides(render.WithoutLinks(filepath.Join(w.Dir(), name)))
		}
		return hidden[name]
	}
}

// CheckedOut returns a revision in the working tree of a workspace. An ignored image that the workspace leaves out is
// no image of the revision either: no commit has had it.
func CheckedOut(w *render.Workspace, now *revision.WorkTree, tree *revision.Tree) *revision.Checkout {
	isMember := map[string]bool{}
	for _, img := range w.Images {
		isMember[render.WithoutLinks(filepath.Join(w.Dir(), img.Path))] = true
	}
	return tree.In(now, func(name string) bool {
		return filepath.Base(name) == layout.Image && !isMember[render.WithoutLinks(name)]
	})
}
