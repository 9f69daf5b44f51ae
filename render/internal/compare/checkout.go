package compare

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/revision"
	"tailor/internal/view"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/task"
)

// checkout is a workspace on the disk that is compared with a revision.
type checkout struct {
	w    *render.Workspace
	tree *revision.WorkTree
}

// asCommitted makes a workspace on the disk count only what git keeps, if the run compares it with a revision.
// Otherwise it returns nil.
func (s *Run) asCommitted(ctx context.Context, w *render.Workspace, o *bundle.Options) *checkout {
	if !slices.ContainsFunc(s.sides, func(d *Side) bool { return d.arg.Value != "" && !d.isDir() }) {
		return nil
	}
	c := &checkout{w, revision.NewWorkTree(ctx, w.Dir())}
	if place, _ := task.FindAround(s.Workspace, &diag.Printer{}); s.repo != nil && place.Dir == w.Dir() {
		c.tree = s.repo.WorkTree(ctx)
	}
	o.Git = c.tree
	return c
}

// checkedOut is a revision as `git checkout` would give it in place of the working tree: ignored files are still there.
type checkedOut struct {
	view.View

	tree    *revision.Tree
	ignored map[string]*view.File
}

// inPlaceOf returns a revision with the ignored files that were read for a checkout, which may be nil.
func inPlaceOf(now *checkout, tree *revision.Tree) checkedOut {
	var names []string
	if tree.KeepLineEnds = now != nil; now != nil {
		sources, _, _ := now.w.Inputs()
		for _, name := range relpath.Below(now.w.Dir(), sources) {
			names = append(names, render.WithoutLinks(name))
		}
		names = append(names, now.tree.Ignored...)
	}
	ignored := map[string]*view.File{}
	for _, name := range names {
		if _, err := tree.Lstat(name); errors.Is(err, fs.ErrNotExist) && now.tree.Ignores(name) {
			ignored[name] = &view.File{From: view.Disk{}}
		}
	}
	return checkedOut{view.Overlay(tree, ignored), tree, ignored}
}

// Keeps implements [bundle.Git].
func (c checkedOut) Keeps(name string, mode fs.FileMode) (fs.FileMode, bool) {
	if mode&fs.ModeSymlink != 0 {
		name = filepath.Join(view.WithoutLinks(c, filepath.Dir(name)), filepath.Base(name))
		return mode, c.ignored[name] == nil
	}
	for dir := name; len(c.ignored) > 0 && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if c.ignored[dir] != nil { // or a link on the way to it
			return mode, false
		}
	}
	name = view.WithoutLinks(c, name)
	return mode, c.tree.Covers(name) && c.ignored[name] == nil
}

// CheckedOut returns a revision with the ignored sources of a workspace on the disk.
func CheckedOut(w *render.Workspace, now *revision.WorkTree, tree *revision.Tree) view.View {
	return inPlaceOf(&checkout{w, now}, tree)
}
