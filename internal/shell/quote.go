package shell

import (
	"strings"
	"unicode"
)

// Quote quotes word for a POSIX shell. It returns a word that needs no quotes unchanged.
func Quote(word string) string {
	isSpecial := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_@%+=:,./^~!-", r)
	}
	if word == "" || word[0] == '~' || strings.ContainsFunc(word, isSpecial) {
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	return word
}

// Join quotes words and joins them with blanks.
func Join(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = Quote(word)
	}
	return strings.Join(quoted, " ")
}
