package items

import (
	"slices"
	"strconv"
	"strings"

	"tailor/internal/yamltree"
)

// PairInPlace is like [Pair], but also pairs a removed scalar with the added scalar that replaces it. It does so where
// equally many items were removed and added between the same two unmoved neighbors.
func PairInPlace(old, now []*yamltree.Node) []Match {
	matches := Pair(old, now)
	var removed, added []int // positions in matches, since the last unmoved item
	pairReplaced := func() {
		isScalar := func(k int) bool {
			if m := matches[k]; m.Old >= 0 {
				return old[m.Old].Kind == yamltree.Scalar
			}
			return now[matches[k].New].Kind == yamltree.Scalar
		}
		for k := 0; k < len(removed) && len(removed) == len(added); k++ {
			if isScalar(removed[k]) && isScalar(added[k]) {
				matches[added[k]].Old = matches[removed[k]].Old
				matches[added[k]].Changed = true
				matches[removed[k]].Old = -1
			}
		}
		removed, added = nil, nil
	}
	for k, m := range matches {
		switch {
		case m.New < 0:
			removed = append(removed, k)
		case m.Old < 0:
			added = append(added, k)
		case !m.Moved:
			pairReplaced()
		}
	}
	pairReplaced()
	return slices.DeleteFunc(matches, func(m Match) bool { return m.Old < 0 && m.New < 0 })
}

// BriefForDiff is like [Brief], for a value that is printed after a `+` or `-`. It cuts a multi-line string to its
// first line, and quotes a string that starts with `-`.
func BriefForDiff(n *yamltree.Node, width int) string {
	first, _, more := strings.Cut(n.Value, "\n")
	switch {
	case more:
		n = yamltree.NewString(first+" ...", yamltree.Plain, n.Span)
	case strings.HasPrefix(first, "-") && n.Type == yamltree.String:
		return strconv.Quote(first)
	}
	return Brief(n, width)
}
