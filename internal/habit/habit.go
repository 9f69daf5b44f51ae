// Package habit maps what people know from git, kubectl, helm, kustomize, docker bake and make to tailor's way.
//
// The flags are in flags.go, and all other habits in table.go. The command line and the reader of YAML look a word up
// only when they do not know it.
package habit

import (
	"slices"
	"strings"
)

// Kind says where a word was written.
type Kind uint8

// The kinds.
const (
	Command Kind = iota
	Flag         // without a value
	ValuedFlag
	Key // of tailor.yaml, an image or a fragment; or a directive, without its `$`
)

// Habit is a word of another tool.
type Habit struct {
	Kind Kind
	// Words mean the same, and are separated by spaces. Flags have their dashes.
	Words string
	// Ours are the words to type in its place, or the YAML to write. `|` separates ways, of which the first one that fits
	// counts. These stand for words of the user, or for examples from the workspace:
	//
	//	VALUE  the value of the flag
	//	CELLS  the images and cells on the line, if any
	//	CELL   the same, or else any one cell
	//	CONFIG the same, and nothing fits without one
	//	NAMES  the words after the command
	//	REV    the names that are neither cells nor files
	//	PATH   those of them that have a dot
	//	WRITE  `export` where configs were exported, else `render`
	Ours string
	// Says explains what tailor does instead, or that it has nothing of the kind. It may be empty.
	Says string
}

// Find returns the habit of a word.
func Find(word string, kinds ...Kind) (Habit, bool) {
	for _, h := range Table() {
		if slices.Contains(kinds, h.Kind) && hasWord(h.Words, word) {
			return h, true
		}
	}
	return Habit{}, false
}

// KeyHelp returns the help about a key or a directive of another tool, or "".
func KeyHelp(key string) string {
	h, _ := Find(strings.TrimPrefix(key, "$"), Key)
	return strings.Replace(h.Says, "%s", "`"+h.Ours+"`", 1)
}
