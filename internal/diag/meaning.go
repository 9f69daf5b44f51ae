package diag

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
)

// differsInMeaning reports whether word is more than a misspelling of candidate, however alike they look. A user who
// followed such a suggestion would get an image that builds, and is not the one that they asked for.
func differsInMeaning(word, candidate string) bool {
	word = strings.TrimSpace(word)
	return hasOperator(word, candidate) || hasOtherNumbers(word, candidate) || hasQualifier(word, candidate) ||
		isOpposite(Fold(word), Fold(candidate)) || isOpposite(Fold(candidate), Fold(word))
}

// hasOperator is true for `!dev`, `>=1.32` and `dev,prod`, if candidate lacks that character.
func hasOperator(word, candidate string) bool {
	return strings.ContainsFunc(word, func(r rune) bool {
		return strings.ContainsRune("!<>=~^*?,+|", r) && !strings.ContainsRune(candidate, r)
	})
}

// hasOtherNumbers is true for `1.33` and `1.30`, but not for `qcow` and `qcow2`.
func hasOtherNumbers(word, candidate string) bool {
	ours, theirs := numbersIn(word), numbersIn(candidate)
	return len(ours) > 0 && len(theirs) > 0 && !slices.Equal(ours, theirs)
}

// numberPattern matches a number, with the start of an architecture if that precedes it.
var numberPattern = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(amd|arm)?\d+`) })

// numbersIn returns the numbers in word, except that of an architecture: `amd46` is only a typo.
func numbersIn(word string) []string {
	return slices.DeleteFunc(numberPattern().FindAllString(word, -1), func(n string) bool { return n[0] == 'a' })
}

// hasQualifier reports whether word is candidate with another word, as in `ge1.32`, `kernel-devel` or `setIfMissing`.
func hasQualifier(word, candidate string) bool {
	if before, isLonger := strings.CutSuffix(word, candidate); isLonger && len(before) > 1 {
		return true
	}
	rest, isLonger := strings.CutPrefix(word, candidate)
	endsInDigit := strings.TrimRight(candidate, "0123456789") != candidate
	return isLonger && len(rest) > 1 && rest != ".yaml" && (!unicode.IsLower(rune(rest[0])) || endsInDigit) // `1.32plus`
}

// opposites are pairs of texts. Replacing the first by the second gives a word with another meaning.
var opposites = [][2]string{
	{"no", ""}, {"non", ""}, {"not", ""}, {"un", ""}, {"pre", ""}, {"none", "one"},
	{"exclu", "inclu"}, {"disable", "enable"}, {"min", "max"}, {"arm64", "amd64"},
}

func isOpposite(word, other string) bool {
	for i := range len(word) {
		for _, pair := range opposites {
			if rest, found := strings.CutPrefix(word[i:], pair[0]); found && word[:i]+pair[1]+rest == other {
				return true
			}
		}
	}
	return false
}
