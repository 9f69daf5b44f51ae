package fragments

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"tailor/matrix"
)

// Image describes the image that the fragments belong to.
type Image struct {
	// Dir is the directory of the image, relative to the workspace and with slashes; "" or "." for the root.
	Dir    string
	Matrix matrix.Matrix
	// Features are the features that the image enables, in order.
	Features []string
}

// Fragment is a file that applies to some cells of an image.
type Fragment struct {
	// Path is relative to the directory of the image, with slashes.
	Path string
	// When selects the cells that the fragment applies to. It is nil for a feature.
	When matrix.Selector
	// Feature is the name of the feature, or "".
	Feature string
	// FeatureAt is the index of the feature in `features:`, -1 if the image does not enable it.
	FeatureAt int

	reason       string
	rank         []int // sort key: the number of axes, their indexes, the negated number of matching combinations
	valueIndexes []int // second sort key: the indexes of the matching values, with -1 after each axis
}

// term is the condition that a fragment path puts on one axis, such as `pro,lab` or `!beta`.
type term struct {
	axis    matrix.Axis
	listed  []int // sorted indexes of the axis values that the path lists
	negated bool  // the listed values are excluded, as in `!beta`
}

// emptyTerms returns one term for each axis of m, with no values listed.
func emptyTerms(m matrix.Matrix) []term {
	terms := make([]term, len(m))
	for i, axis := range m {
		terms[i] = term{axis: axis}
	}
	return terms
}

// listedValues returns the values that the path lists, whether or not the term is negated.
func (t term) listedValues() []string { return t.values(true) }

// matchingValues returns the values of the axis that satisfy the term.
func (t term) matchingValues() []string { return t.values(!t.negated) }

// values returns the values of the axis that the path lists if listed is true, and all the others if it is false.
func (t term) values(listed bool) []string {
	positions := t.indexes(listed)
	out := make([]string, len(positions))
	for i, at := range positions {
		out[i] = t.axis.Values[at]
	}
	return out
}

// indexes is like values, but returns the indexes of the values on the axis.
func (t term) indexes(listed bool) []int {
	if listed {
		return t.listed
	}
	var out []int
	for i := range t.axis.Values {
		if _, found := slices.BinarySearch(t.listed, i); !found {
			out = append(out, i)
		}
	}
	return out
}

// addValue adds value to the listed values, unless it is already listed or the axis does not have it.
func (t *term) addValue(value string) {
	at := slices.Index(t.axis.Values, value)
	if i, found := slices.BinarySearch(t.listed, at); !found && at >= 0 {
		t.listed = slices.Insert(t.listed, i, at)
	}
}

// newFragment makes the fragment with the path name from terms, one for each axis of the matrix. Terms that list no
// values are ignored.
func newFragment(name string, terms []term) *Fragment {
	f := &Fragment{Path: name, FeatureAt: -1, rank: []int{0}}
	combinations := 1
	var reasons []string
	for at, t := range terms {
		if len(t.listedValues()) == 0 {
			continue
		}
		matching := t.matchingValues()
		f.When = append(f.When, matrix.Axis{Name: t.axis.Name, Values: matching})
		reasons = append(reasons, t.reason())
		combinations *= len(matching)
		f.rank[0]++
		f.rank = append(f.rank, at)
		f.valueIndexes = append(append(f.valueIndexes, t.indexes(!t.negated)...), -1)
	}
	f.rank = append(f.rank, -combinations)
	f.reason = strings.Join(reasons, " ∧ ")
	return f
}

// reason formats the term for [Fragment.Reason], such as `edition=pro` or `channel ∉ {beta,edge}`.
func (t term) reason() string {
	names := t.listedValues()
	set := "{" + strings.Join(names, ",") + "}"
	switch {
	case t.negated && len(names) == 1:
		return t.axis.Name + " ≠ " + names[0]
	case t.negated:
		return t.axis.Name + " ∉ " + set
	case len(names) == 1:
		return t.axis.Name + "=" + names[0]
	}
	return t.axis.Name + " ∈ " + set
}

// newFeature makes the fragment of a feature. It comes after the fragments with one axis.
func newFeature(name, feature string, img Image) *Fragment {
	f := &Fragment{Path: name, Feature: feature, FeatureAt: slices.Index(img.Features, feature)}
	f.reason = matrix.FeatureAxis + "=" + feature
	f.rank = []int{1, len(img.Matrix) + f.FeatureAt}
	if f.FeatureAt < 0 {
		f.rank[1] = math.MaxInt
	}
	return f
}

// Reason says when the fragment applies: `edition=pro`, `channel ∈ {stable,edge}`, `channel ≠ beta`,
// `edition=pro ∧ channel ∉ {beta,edge}` or `feature=fips`.
func (f *Fragment) Reason() string { return f.reason }

// Matches reports whether the fragment applies to a cell of the image.
func (f *Fragment) Matches(c matrix.Cell) bool {
	if f.Feature != "" {
		return f.FeatureAt >= 0
	}
	return f.When.Match(c, "")
}

// Compare orders two fragments of an image by the order in which they are applied. The package comment lists the
// criteria.
func Compare(a, b *Fragment) int {
	return cmp.Or(
		slices.Compare(a.rank, b.rank),
		slices.Compare(a.valueIndexes, b.valueIndexes),
		strings.Compare(a.Feature, b.Feature),
		strings.Compare(b.Path, a.Path), // the spelling without `!` first
	)
}

// SameRank reports whether only the order of the values in `matrix:`, or the spelling of the path, decides which
// fragment comes first. Features always differ in rank, because `features:` orders them.
func SameRank(a, b *Fragment) bool { return a.Feature == b.Feature && slices.Equal(a.rank, b.rank) }

// SameCondition reports whether a and b apply to the same cells.
func SameCondition(a, b *Fragment) bool {
	return SameRank(a, b) && slices.Equal(a.valueIndexes, b.valueIndexes)
}
