package engine

import (
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/exported"
)

// noteUnabsorbedEdits mentions the exported configs with a manual edit that the rendered ones lack.
func (r *run) noteUnabsorbedEdits() error {
	configs := r.bundle.Configs
	r.noteEdits(r.workspace, len(configs), func(i int) *bundle.Config { return &configs[i] })
	return nil
}

// noteEdits is like noteUnabsorbedEdits, for n configs of w. config returns the one at an index.
func (r *run) noteEdits(w *render.Workspace, n int, config func(int) *bundle.Config) {
	if len(r.Set) > 0 { // the configs differ from the exported ones anyway
		return
	}
	configs := func(yield func(*bundle.Config) bool) {
		for i := 0; i < n && yield(config(i)); i++ {
		}
	}
	if note := exported.UnabsorbedNote(r.ctx, w, exportOptions(w, ""), configs); note != "" {
		r.Notify(note)
	}
}
