package diff

import (
	"slices"

	"tailor/matrix"
)

// images has the values of all cells of a side, by image.
type images map[string]*image

type image struct {
	cells []matrix.Cell
	where func([]matrix.Cell) string // nil until it is needed
}

func byImage(cells []Cell) images {
	out := images{}
	for _, c := range cells {
		name := c.Cell.Image.Name
		if out[name] == nil {
			out[name] = &image{}
		}
		out[name].cells = append(out[name].cells, c.values())
	}
	return out
}

// describe sorts cells by image, and says which of all cells they are.
func (all images) describe(cells []*Cell) []Cells {
	out := []Cells{}
	some := map[string][]matrix.Cell{}
	slugs := map[string][]string{}
	for _, c := range cells {
		name := c.Cell.Image.Name
		if some[name] == nil {
			out = append(out, Cells{Image: name, Of: len(all[name].cells)})
		}
		some[name] = append(some[name], c.values())
		slugs[name] = append(slugs[name], c.Output.Slug)
	}
	for i, c := range out {
		img := all[c.Image]
		if img.where == nil {
			img.where = matrix.Describer(img.cells)
		}
		out[i].Where = img.where(some[c.Image])
		out[i].Slugs = slugs[c.Image]
	}
	return out
}

// values are those of the axes, and the format, as if it were one.
func (c Cell) values() matrix.Cell {
	return append(slices.Clip(c.Cell.Values), matrix.Pair{Axis: "format", Value: c.Output.Format})
}
