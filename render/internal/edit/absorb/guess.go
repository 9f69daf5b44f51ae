package absorb

import (
	"cmp"
	"path/filepath"
	"slices"

	"tailor/internal/items"
	"tailor/matrix"
	"tailor/render"
)

// cellGuess is a candidate cell for a new config, derived from its file name, with the scores that rank it.
type cellGuess struct {
	cell matrix.Cell
	like render.Rendering // the existing config that the new one is modeled on

	newValues, newLetters int // number and total length of the values that the matrix lacks
	similarity            float64
	renames               bool // like is similar, and was deleted
	distance              int  // number of axes on which cell differs from the cell of like
}

// compare orders guesses, the best first.
func (g cellGuess) compare(h cellGuess) int {
	nearness := func(g cellGuess) float64 {
		if g.renames {
			return 1 + g.similarity
		}
		return g.similarity
	}
	return cmp.Or(g.newValues-h.newValues, g.newLetters-h.newLetters, cmp.Compare(nearness(h), nearness(g)),
		g.distance-h.distance)
}

// guessCell derives the cell of the new config c from its file name, and finds the existing config with the most
// similar data.
func (r *run) guessCell(c *record) (cellGuess, error) {
	taken := map[string]bool{}
	for _, o := range r.now.configs {
		taken[cellStem(o.Cell)] = (!r.isNewCell(o.Cell) || len(o.Cell.Outputs) == 1) &&
			r.deletedConfigOf(o.Cell.Image.Name, o.Cell.Values) == nil
	}
	var all, neighbors []cellGuess
	content := items.ContentOf(c.want)
	for _, like := range r.now.configs {
		img := like.Cell.Image
		if !slices.Contains(c.Images, img.Name) {
			continue
		}
		near := cellGuess{like: like, similarity: content.Similarity(items.ContentOf(like.Config))}
		near.renames = near.similarity >= items.RenameThreshold && r.deletedConfigOf(img.Name, like.Cell.Values) != nil
		neighbors = append(neighbors, near)
		for _, cell := range cellsForFileName(filepath.Base(c.Path), like) {
			if !taken[matrix.Stem(img.Name, cell)] {
				all = append(all, near.withCell(cell))
			}
		}
	}
	if len(all) == 0 {
		return cellGuess{}, r.badNameError(c)
	}
	best := slices.MinFunc(all, cellGuess.compare)
	for _, near := range neighbors { // the name of the nearest config may be built in another way
		if near.like.Cell.Image == best.like.Cell.Image && near.withCell(best.cell).compare(best) < 0 {
			best = near.withCell(best.cell)
		}
	}
	return best, nil
}

// withCell returns g with cell as its candidate, and with the scores that depend on the cell.
func (g cellGuess) withCell(cell matrix.Cell) cellGuess {
	g.cell = cell
	for i, p := range cell {
		if p != g.like.Cell.Values[i] {
			g.distance++
		}
		if !slices.Contains(g.like.Cell.Image.Matrix[i].Values, p.Value) {
			g.newValues++
			g.newLetters += len(p.Value)
		}
	}
	return g
}

// badNameError returns the error for a new config whose file name matches no possible new cell.
func (r *run) badNameError(c *record) error {
	help := "give its image an axis first, with `tailor add axis`, and use that in `fileName`"
	for _, o := range slices.Backward(r.now.configs) {
		if slices.Contains(c.Images, o.Cell.Image.Name) && len(o.Cell.Values) > 0 {
			help = "rename it to match `" + fileNamePattern(o) + "`, with values made of letters, digits, `.` and `-`"
		}
	}
	return c.fault(CodeNoCell, "the name `"+filepath.Base(c.Path)+"` does not match any possible new cell", help)
}
