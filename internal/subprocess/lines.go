package subprocess

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Named is a line of a file that the output of a program names.
type Named struct {
	// Line counts from 1.
	Line int
	// Text is the message about the line.
	Text string
}

// Lines returns the lines of a file that an output names, in the order of the output, without duplicates. The output
// can name a line with the file (`path/name.yaml:12:5: text`), with a word (`line 12: text`), if that does not follow
// the name of another file, or with the path of a value (`os.users[0].uid: text`). values has the path of the value on
// each line of the file.
func Lines(output, file string, values []string) []Named {
	name := regexp.QuoteMeta(filepath.Base(file))
	byName := regexp.MustCompile(`(?:^|[^\w.+-])` + name + `["'\x60]?:(\d+)(?::\d+)?\b`)
	byWord := regexp.MustCompile(`(?i)\bline:?\s+(\d+)(?:,?\s*col(?:umn)?:?\s+\d+)?\b`)
	pathLike := regexp.MustCompile(`(?:[\w$#./-]|\[[^\]\s]+\])+['"\x60]?`)
	lineOf := linesByPath(values)
	var out []Named
	for said := range strings.SplitSeq(output, "\n") {
		at := byName.FindStringSubmatchIndex(said)
		if at == nil {
			if at = byWord.FindStringSubmatchIndex(said); len(at) > 0 && ofOther(said[:at[0]], file) {
				continue
			}
		}
		var line, end int
		if at != nil {
			line, _ = strconv.Atoi(said[at[2]:at[3]]) // a too large number becomes the largest
			end = at[1]
		} else {
			line, end = findPath(said, pathLike.FindAllStringIndex(said, -1), lineOf)
			if !strings.HasPrefix(said[end:], ":") {
				end = 0 // the path is a part of the message
			}
		}
		named := Named{line, about(said, end)}
		if 0 < line && line <= len(values) && !slices.Contains(out, named) {
			out = append(out, named)
		}
	}
	return out
}

// linesByPath returns the line on which each value starts, also for maps and lists.
func linesByPath(values []string) map[string]int {
	lines := map[string]int{}
	for i, value := range values {
		for at := slashed(value); lines[at] == 0; at = path.Dir(at) {
			lines[at] = i + 1
		}
	}
	return lines
}

// slashed returns a path in the form `os/users/0/uid`.
func slashed(value string) string {
	return strings.NewReplacer(".", "/", "[", "/", "]", "", `"`, "", "'", "", "`", "").Replace(value)
}

// findPath returns the line of the first value whose path is in the text, and where the path ends. Other words may come
// before the path, as in `$.os` and `data/os`. A single word is not a path.
func findPath(text string, words [][]int, lineOf map[string]int) (line, end int) {
	for _, at := range words {
		word := strings.TrimRight(slashed(text[at[0]:at[1]]), "/")
		_, below, isPath := strings.Cut(word, "/")
		if n := cmp.Or(lineOf["/"+word], lineOf["/"+below]); isPath && n > 0 {
			return n, at[1]
		}
	}
	return 0, 0
}

// ofScript are programs whose messages name lines of their own script.
var ofScript = []string{"sh", "bash", "dash", "ksh", "zsh", "awk", "gawk", "mawk"}

// ofOther reports whether a text ends with the name of another file, or of a program in ofScript.
func ofOther(before, file string) bool {
	for _, word := range slices.Backward(strings.Fields(before)) {
		switch word = strings.Trim(word, "\"'`:,()[]"); strings.ToLower(word) {
		case "", "in", "on", "at", "near":
			continue
		default:
			base := filepath.Base(word)
			return base != filepath.Base(file) && (strings.ContainsAny(word, "/.") || slices.Contains(ofScript, base))
		}
	}
	return false
}

// about returns the text after a place in a line of output, or the whole line if there is none.
func about(line string, end int) string {
	text := strings.TrimLeft(line[end:], " :,-)]")
	if !strings.ContainsFunc(text, unicode.IsLetter) {
		text = line
	}
	return strings.TrimSpace(text)
}
