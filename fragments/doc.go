// Package fragments finds the fragments of an image. The path of a fragment says which cells it applies to:
//
//	by-edition/pro.yaml                     cells with edition=pro
//	by-channel/stable+edge.yaml             one of several values of an axis; also stable,edge.yaml
//	by-channel/!beta,edge.yaml              all values but these
//	by-edition+arch/pro+arm64.yaml          a position for each of several axes; all must match
//	by-edition+channel/pro+beta,edge.yaml   a position with several values
//	by-edition+channel/pro+!stable.yaml     a position with all values but one
//	by-feature/fips.yaml                    every cell, if image.yaml lists the feature
//
// Axes and values must be written in the order of `matrix:`. Two files that apply to the same cells cause a warning.
//
// [Discover] returns the fragments in the order in which they apply. It reports files that would never apply, such as
// one with a misspelled value or with the ending `.yml`. [Fragment.Matches] selects the fragments of a cell:
//
//	all, faults := fragments.Discover(fsys, fragments.Image{Dir: "gizmo", Matrix: m, Features: []string{"fips"}})
//	for _, f := range all {
//		if f.Matches(cell) {
//			fmt.Println(f.Path, f.Reason()) // by-edition/pro.yaml edition=pro
//		}
//	}
//
// The order of fragments, where the later one wins:
//
//  1. fewer axes before more; a feature counts as one axis, and comes after the others
//  2. the order of the axes in `matrix:`, and of `features:`
//  3. more matching combinations of values before fewer
//  4. the order of the matching values in `matrix:`
//  5. of two paths for the same cells, the one without `!` first
package fragments
