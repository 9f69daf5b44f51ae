package engine

import (
	"context"

	"tailor/render"
)

// Inspect opens the workspace and calls do, also if the workspace has errors. It is for questions that no other
// function of this package answers. The workspace is closed afterwards.
func Inspect(ctx context.Context, o Options, do func(*render.Workspace)) Diagnostics {
	o.Names, o.Cells = nil, nil // all images get their cells
	r := newRun(ctx, o)
	err := r.open()
	if err == nil {
		do(r.workspace)
	}
	_, problems := finish(r, r.workspace, err)
	return problems
}
