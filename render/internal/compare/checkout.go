package compare

import (
	"context"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/load"
)

// checkout is a workspace on the disk that is compared with a revision.
type checkout struct {
	w    *render.Workspace
	tree *revision.WorkTree
}

// trackWorkTree sets o.Git so that the bundle of w, a workspace on disk, considers only what git keeps, and returns w
// with its work tree. If no side is a revision, it does nothing and returns nil.
func (s *Comparison) trackWorkTree(ctx context.Context, w *render.Workspace, o *bundle.Options) *checkout {
	if !slices.ContainsFunc(s.sides, func(d *Side) bool { return d.arg.Value != "" && !d.isDir() }) {
		return nil
	}
	c := &checkout{w, revision.NewWorkTree(ctx, w.Dir())}
	if place, _ := load.FindAround(s.Workspace, &diag.Printer{}); s.repo != nil && place.Dir == w.Dir() {
		c.tree = s.repo.WorkTree(ctx)
	}
	o.Git = c.tree
	return c
}
