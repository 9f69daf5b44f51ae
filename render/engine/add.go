package engine

import (
	"context"

	"tailor/render"
	"tailor/render/internal/edit/add"
)

// Add adds to the workspace. kind is `image`, `axis` or `fragment`, and words are the other arguments of `tailor add`.
func Add(ctx context.Context, o Options, kind render.Arg, words []render.Arg) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.add(kind, words))
}

// add has the steps of [Add].
func (r *run) add(kind render.Arg, words []render.Arg) error {
	if err := r.beginEdit(false); err != nil {
		return err
	}
	text, next, err := add.Run(r.ctx, r.sources, kind, words, &r.report)
	if err != nil || r.failed() {
		return err
	}
	if err := r.commit(false, text); err != nil {
		return err
	}
	r.suggestNext(next...)
	return nil
}
