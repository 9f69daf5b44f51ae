package render

import (
	"io"

	"tailor/internal/idle"
	"tailor/internal/jsonout"
	"tailor/internal/work"
	"tailor/internal/yamltree"
)

// Parallel calls do(worker, i) for each i below n, on up to workers goroutines.
//
// Deprecated: It has nothing to do with rendering. Use [sync.WaitGroup.Go].
func Parallel(n, workers int, do func(worker, i int)) { work.Parallel(n, workers, do) }

// PrintJSON writes a value as indented JSON, without escapes for `<` and `&`.
//
// Deprecated: It has nothing to do with rendering. Use [encoding/json.Encoder].
func PrintJSON(w io.Writer, v any) error { return jsonout.Print(w, v) }

// IdleConfigs returns the `config` key of each fragment of img that changes no config.
//
// Deprecated: Use [tailor/render/lint.IdleConfigs].
func (plan *Plan) IdleConfigs(img *Image) []*yamltree.Key {
	return idle.Configs(plan.w.Context(), img.Merger(), img.Fragments, plan.AllCells(img))
}
