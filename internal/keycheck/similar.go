package keycheck

import (
	"strings"

	"tailor/internal/diag"
)

// typoCorrections returns the closest of names that word may be a misspelling of. It is stricter than [diag.Nearest],
// which is for words that are known to be wrong: `uninstall` and `zfs` are not misspellings of `install` and `xfs`.
func typoCorrections(word string, names []string) (nearest []string) {
	word = diag.Fold(strings.TrimSpace(word))
	least := 0
	for _, name := range names {
		folded := diag.Fold(name)
		edits := diag.Distance(word, folded, maxEdits)
		if edits > 1 && stem(word) == stem(folded) {
			edits = 1
		}
		switch {
		case edits > allowedEdits(word, folded):
		case nearest == nil || edits < least:
			nearest = append(nearest[:0], name)
			least = edits
		case edits == least:
			nearest = append(nearest, name)
		}
	}
	return nearest
}

// stem returns a word without the ending of a verb, so that `enforce`, `enforced` and `enforcing` are equal.
func stem(word string) string {
	for _, ending := range []string{"ing", "ed", "e"} {
		if rest, ok := strings.CutSuffix(word, ending); ok {
			return rest
		}
	}
	return word
}

// allowedEdits returns the largest edit distance at which word is still a misspelling of name.
func allowedEdits(word, name string) int {
	const short, long = 4, 8
	switch {
	case len(word) < 2 || strings.TrimRight(word, digits) == strings.TrimRight(name, digits): // `ext3` and `ext4`
		return 0
	case word[0] != name[0] && len(name) <= short && word[1:] != name: // `zfs` and `xfs`, but not `uefi` and `efi`
		return 0
	case word[0] == name[0] && len(name) >= long:
		return maxEdits
	}
	return 1
}

const (
	maxEdits = 2
	digits   = "0123456789"
)

// expansions returns the names that word abbreviates: word is a prefix, as `dest` is of `destination`, or a suffix, as
// `groups` is of `secondaryGroups`.
func expansions(word string, names []string) (longer []string) {
	const shortest = 4
	word = strings.ToLower(word)
	for _, name := range names {
		lower := strings.ToLower(name)
		isStart := strings.HasPrefix(lower, strings.TrimSuffix(word, "s"))
		if len(word) >= shortest && len(name) > len(word) && (isStart || strings.HasSuffix(lower, word)) {
			longer = append(longer, name)
		}
	}
	return longer
}
