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

// asCommitted makes a workspace on the disk count only what git keeps, if the run compares it with a revision.
// Otherwise it returns nil.
func (s *Comparison) asCommitted(ctx context.Context, w *render.Workspace, o *bundle.Options) *checkout {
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
