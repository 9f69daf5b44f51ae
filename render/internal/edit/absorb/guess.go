package absorb

import (
	"cmp"
	"path/filepath"
	"slices"

	"tailor/internal/items"
	"tailor/matrix"
	"tailor/render"
)

// guess is a reading of the name of a new config.
type guess struct {
	cell matrix.Cell
	like render.Rendering // the config that it starts from

	values, letters int // of the values that the matrix does not have
	similarity      float64
	renames         bool // like is similar, and was deleted
	distance        int  // in how many values the cells differ
}

// compare orders guesses, the best first.
func (g guess) compare(h guess) int {
	nearness := func(g guess) float64 {
		if g.renames {
			return 1 + g.similarity
		}
		return g.similarity
	}
	return cmp.Or(g.values-h.values, g.letters-h.letters, cmp.Compare(nearness(h), nearness(g)), g.distance-h.distance)
}

// guess finds the cell of a new config by its name, and the nearest config by its data.
func (r *run) guess(c *record) (guess, error) {
	taken := map[string]bool{}
	for _, o := range r.now.configs {
		taken[stem(o.Cell)] = (!r.isNewCell(o.Cell) || len(o.Cell.Outputs) == 1) &&
			r.doomedAt(o.Cell.Image.Name, o.Cell.Values) == nil
	}
	var all, neighbors []guess
	content := items.ContentOf(c.want)
	for _, like := range r.now.configs {
		img := like.Cell.Image
		if !slices.Contains(c.Images, img.Name) {
			continue
		}
		near := guess{like: like, similarity: content.Similarity(items.ContentOf(like.Config))}
		near.renames = near.similarity >= items.RenameThreshold && r.doomedAt(img.Name, like.Cell.Values) != nil
		neighbors = append(neighbors, near)
		for _, cell := range readName(filepath.Base(c.Path), like) {
			if !taken[matrix.Stem(img.Name, cell)] {
				all = append(all, near.with(cell))
			}
		}
	}
	if len(all) == 0 {
		return guess{}, r.misnamed(c)
	}
	best := slices.MinFunc(all, guess.compare)
	for _, near := range neighbors { // the name of the nearest config may be built in another way
		if near.like.Cell.Image == best.like.Cell.Image && near.with(best.cell).compare(best) < 0 {
			best = near.with(best.cell)
		}
	}
	return best, nil
}

func (g guess) with(cell matrix.Cell) guess {
	g.cell = cell
	for i, p := range cell {
		if p != g.like.Cell.Values[i] {
			g.distance++
		}
		if !slices.Contains(g.like.Cell.Image.Matrix[i].Values, p.Value) {
			g.values, g.letters = g.values+1, g.letters+len(p.Value)
		}
	}
	return g
}

// misnamed makes the error about a new config whose name stands for no new cell.
func (r *run) misnamed(c *record) error {
	help := "give its image an axis first, with `tailor add axis`, and use that in `fileName`"
	for _, o := range slices.Backward(r.now.configs) {
		if slices.Contains(c.Images, o.Cell.Image.Name) && len(o.Cell.Values) > 0 {
			help = "call it `" + patternOf(o) + "`, with values of letters, digits, `.` and `-`"
		}
	}
	return c.fault(CodeNoCell, "no new cell would be named `"+filepath.Base(c.Path)+"`", help)
}
