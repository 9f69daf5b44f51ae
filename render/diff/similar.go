package diff

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/matrix"
)

// renamedCells finds the added cells that look like removed ones under another name, and compares them. Two cells may
// be one if they differ only in names that the other side does not have: of the image, or of axis values. As in git,
// they are taken for one if they have at least half of their content in common.
func (c *comparison) renamedCells(removed, added []*Cell) {
	if len(removed) == 0 || len(added) == 0 {
		return
	}
	before := candidates(removed, c.to.Cells)
	after := candidates(added, c.from.Cells)
	oldOf := map[string]Cell{}
	for key, cells := range after {
		pairSimilar(before[key], cells, oldOf)
	}
	known := map[[3]string]*Renamed{}
	for _, cell := range added {
		old, ok := oldOf[cell.Output.Slug]
		if !ok {
			continue
		}
		key := [3]string{cell.Cell.Image.Name, namesApart(old, *cell), namesApart(*cell, old)}
		if known[key] == nil {
			known[key] = &Renamed{Image: key[0], OldAxes: axesOf(old), Axes: axesOf(*cell), From: key[1], To: key[2]}
		}
		known[key].add(c, old, *cell)
	}
}

// candidates groups cells by their names, without those that the other side does not have. Cells without such a name
// are in no group: a selector or an output brought or dropped them.
func candidates(cells []*Cell, other []Cell) map[string][]Cell {
	values := map[string]map[matrix.Pair]bool{} // of the other side, by image
	for _, c := range other {
		if img := c.Cell.Image; values[img.Name] == nil {
			values[img.Name] = map[matrix.Pair]bool{}
			for _, axis := range img.Matrix {
				for _, v := range axis.Values {
					values[img.Name][matrix.Pair{Axis: axis.Name, Value: v}] = true
				}
			}
		}
	}
	out := map[string][]Cell{}
	for _, c := range cells {
		image := c.Cell.Image.Name
		names := slices.Clone(c.Cell.Values)
		if values[image] == nil {
			image = "*"
		}
		for i, name := range names {
			if image != "*" && !values[image][name] {
				names[i].Value = "*"
			}
		}
		if key := matrix.Stem(image, names) + " " + c.Cell.Arch + " " + c.Output.Format; strings.Contains(key, "*") {
			out[key] = append(out[key], *c)
		}
	}
	return out
}

// pairSimilar notes the old cell of each new slug, the most similar first. Among many cells, each is compared only with
// those near its position.
func pairSimilar(old, now []Cell, oldOf map[string]Cell) {
	const reach = 16
	type pair struct {
		old, now   int
		similarity float64
	}
	if len(old) == 0 {
		return
	}
	before := make([]items.Content, len(old))
	for i, c := range old {
		before[i] = contentOf(c)
	}
	var pairs []pair
	for k, c := range now {
		after := contentOf(c)
		near := k * len(old) / len(now)
		for i := max(0, near-reach); i < min(len(old), near+reach+1); i++ {
			pairs = append(pairs, pair{i, k, before[i].Similarity(after)})
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int { return cmp.Compare(b.similarity, a.similarity) })
	taken := make([]bool, len(old))
	for _, p := range pairs {
		if slug := now[p.now].Output.Slug; p.similarity >= items.RenameThreshold && !taken[p.old] && oldOf[slug].Cell == nil {
			oldOf[slug] = old[p.old]
			taken[p.old] = true
		}
	}
}

func contentOf(c Cell) items.Content { return items.ContentOf(c.config(), c.inputs()) }

// namesApart returns the names of a cell that another one does not have: its image, or some values.
func namesApart(c, other Cell) string {
	if name := c.Cell.Image.Name; name != other.Cell.Image.Name {
		return name
	}
	isShared := func(p matrix.Pair) bool { return slices.Contains(other.Cell.Values, p) }
	return slices.DeleteFunc(slices.Clone(c.Cell.Values), isShared).String()
}
