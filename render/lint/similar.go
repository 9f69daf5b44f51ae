package lint

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// distanceCost is how many plain comparisons take as long as one edit distance.
const distanceCost = 20

// withinSuggestionBudget charges a search of names for a similar one to the suggestion budget. It returns names, or nil
// once the budget is spent. There is a budget because each warning searches all names, although only the first warnings
// are printed.
func (l *Linter) withinSuggestionBudget(names []string) []string {
	if !l.spendBudget(distanceCost * len(names)) {
		return nil
	}
	return names
}

// spendBudget charges a number of name comparisons to the run's suggestion budget, and reports whether the run is still
// within it.
func (l *Linter) spendBudget(comparisons int) bool {
	const budget = 2_000_000
	l.comparisons += comparisons
	return l.comparisons <= budget
}

// isTypo reports whether a and b differ only by a likely typo: in case and punctuation, by two swapped letters, or by
// one missing or extra letter inside the word. `root` and `boot`, or `data1` and `data2`, do not.
func isTypo(a, b string) bool {
	if a == b || len(a) > len(b)+2 || len(b) > len(a)+2 {
		return false
	}
	a, b, before, after := trimCommonAffixes(diag.Fold(a), diag.Fold(b))
	switch {
	case a == b:
		return true
	case strings.ContainsAny(a+b, "0123456789"):
		return false
	case len(a) == 2 && len(b) == 2:
		return a[0] == b[1] && a[1] == b[0] && before+after > 0
	}
	return len(a+b) == 1 && before > 0 && after > 0 && before+after > 2
}

// isKeyTypo is like isTypo, but also lets any one letter of a long key differ, because keys seldom form a series of
// similar names.
func isKeyTypo(a, b string) bool {
	x, y, before, after := trimCommonAffixes(a, b)
	oneLetter := a != b && len(x) < 2 && len(y) < 2 && strings.Trim(x+y, "abcdefghijklmnopqrstuvwxyz") == ""
	return oneLetter && before+after > len(x+y)+1 || isTypo(a, b)
}

// isSimilar is a much looser test than isTypo. Use it only for suggestions about something that is already known to be
// wrong.
func isSimilar(a, b string) bool { return diag.Nearest(a, []string{b}) != "" }

// trimCommonAffixes returns a and b without their common prefix and suffix. before and after are the lengths of that
// prefix and suffix.
func trimCommonAffixes(a, b string) (_, _ string, before, after int) {
	for ; a != "" && b != "" && a[0] == b[0]; before++ {
		a, b = a[1:], b[1:]
	}
	for ; a != "" && b != "" && a[len(a)-1] == b[len(b)-1]; after++ {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return a, b, before, after
}

// isNearPath reports whether the path a may be a mistake for b: they differ in one key for which similar is true, a has
// one level more or less, or a has a key such as `os.hostname` where b has nested keys.
func isNearPath(a, b yamltree.Path, similar func(a, b string) bool) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	switch {
	case len(a) == 0 || len(b) == 0:
		return false
	case len(a) == len(b):
		return slices.Equal(a[1:], b[1:]) && similar(a[0].Key, b[0].Key)
	}
	dots := strings.Count(a[0].Key, ".")
	return slices.Equal(a, b[1:]) || slices.Equal(a[1:], b) ||
		dots == len(b)-len(a) && a[0].Key == b[:dots+1].String() && slices.Equal(a[1:], b[dots+1:])
}
