package importer

import (
	"slices"

	"tailor/internal/yamltree"
)

// related is the least likeness of two configs that count as variants of one image. Between the nearest variants of
// real images it is 0.7 and more, and 0.6 at most between images of one author.
const related = 0.62

// Groups parts configs into those that look like one image each: every config is related to another one of its group.
//
// Deprecated: [Image.Files] gives each family of configs a fragment, so they need not be parted.
func Groups(configs []Config) [][]Config {
	values := map[string]map[string]bool{}
	names := map[string]map[string]bool{}
	for _, c := range configs {
		values[c.Name] = map[string]bool{}
		names[c.Name] = map[string]bool{}
		for _, l := range yamltree.Lines(c.root()) {
			if l.Node.Size() == 1 {
				at := l.Steps.General().String()
				values[c.Name][at] = true
				values[c.Name][at+"="+l.Node.Value] = true
			}
		}
		for _, word := range words(c.Name) {
			names[c.Name][word] = true
		}
	}
	var groups [][]Config
	for _, c := range configs {
		isNear := func(other Config) bool {
			likeness := 0.8 * overlap(values[c.Name], values[other.Name], 4)
			return likeness+0.2*overlap(names[c.Name], names[other.Name], 0) >= related
		}
		own := []Config{c}
		groups = slices.DeleteFunc(groups, func(group []Config) bool {
			if !slices.ContainsFunc(group, isNear) {
				return false
			}
			own = append(slices.Clone(group), own...)
			return true
		})
		groups = append(groups, own)
	}
	return groups
}

// overlap is the part of the smaller set that the other has too. Some count as given: where there are few, they prove
// little.
func overlap(a, b map[string]bool, given int) float64 {
	common := given
	for v := range a {
		if b[v] {
			common++
		}
	}
	return float64(common) / float64(max(1, given+min(len(a), len(b))))
}
