package keycheck

import (
	"strings"

	"tailor/internal/diag"
)

// typos returns the names that a word is a misspelling of. It is stricter than [diag.Nearest], which is for words that
// are known to be wrong: `uninstall` and `zfs` are not misspellings of `install` and `xfs`.
func typos(word string, names []string) (nearest []string) {
	word = diag.Fold(strings.TrimSpace(word))
	least := 0
	for _, name := range names {
		folded := diag.Fold(name)
		switch edits := diag.Distance(word, folded); {
		case edits > allowedEdits(word, folded):
		case nearest == nil || edits < least:
			nearest, least = append(nearest[:0], name), edits
		case edits == least:
			nearest = append(nearest, name)
		}
	}
	return nearest
}

// allowedEdits returns how many wrong letters still make a word a misspelling of a name.
func allowedEdits(word, name string) int {
	const short, long = 4, 8
	switch {
	case len(word) < 2 || strings.TrimRight(word, digits) == strings.TrimRight(name, digits): // `ext3` and `ext4`
		return 0
	case word[0] != name[0] && len(name) <= short:
		return 0
	case word[0] == name[0] && len(name) >= long:
		return 2
	}
	return 1
}

const digits = "0123456789"

// extensions returns the names that a word is a short form of. The word is their start, but for its last letter
// (`enforce` and `enforcing`, `qcow` and `qcow2`), or it is their last words (`groups` and `secondaryGroups`).
func extensions(word string, names []string) (longer []string) {
	const shortest = 4
	if len(word) < shortest {
		return nil
	}
	stem := strings.ToLower(word[:len(word)-1])
	for _, name := range names {
		isStart := len(name) > len(word) && strings.HasPrefix(strings.ToLower(name), stem)
		if isStart || strings.HasSuffix(name, strings.ToUpper(word[:1])+word[1:]) || strings.HasSuffix(name, "-"+word) {
			longer = append(longer, name)
		}
	}
	return longer
}
