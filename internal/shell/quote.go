package shell

import (
	"strconv"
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

// JoinForPrompt is like [Join] for a command that a message suggests. The result is one printable line, and is safe
// from the history expansion of an interactive shell.
func JoinForPrompt(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = Quote(word)
		switch {
		case strings.ContainsFunc(word, func(r rune) bool { return !strconv.IsPrint(r) }):
			escaped := strconv.Quote(word)
			quoted[i] = "$'" + strings.ReplaceAll(escaped[1:len(escaped)-1], "'", `\047`) + "'"
		case quoted[i] == word && strings.Contains(word, "!"):
			quoted[i] = "'" + word + "'"
		}
	}
	return strings.Join(quoted, " ")
}
