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

// Mention is a line of a file that the output of a program refers to.
type Mention struct {
	// Line is the line number, starting at 1.
	Line int
	// Text is the message about the line.
	Text string
}

// FindMentions returns the lines of file that output refers to, in the order of output and without duplicates. It
// recognizes a file name with a line number (`path/name.yaml:12:5: text`), the word "line" (`line 12: text`) unless it
// follows the name of another file, and the path of a value (`os.users[0].uid: text`). valuePaths has the path of the
// value on each line of file.
func FindMentions(output, file string, valuePaths []string) []Mention {
	name := regexp.QuoteMeta(filepath.Base(file))
	byName := regexp.MustCompile(`(?:^|[^\w.+-])` + name + `["'\x60]?:(\d+)(?::\d+)?\b`)
	byWord := regexp.MustCompile(`(?i)\bline:?\s+(\d+)(?:,?\s*col(?:umn)?:?\s+\d+)?\b`)
	pathLike := regexp.MustCompile(`(?:[\w$#./-]|\[[^\]\s]+\])+['"\x60]?`)
	lineOf := linesByPath(valuePaths)
	var out []Mention
	for outputLine := range strings.SplitSeq(output, "\n") {
		at := byName.FindStringSubmatchIndex(outputLine)
		if at == nil {
			if at = byWord.FindStringSubmatchIndex(outputLine); len(at) > 0 && endsWithOtherFile(outputLine[:at[0]], file) {
				continue
			}
		}
		var line, end int
		if at != nil {
			line, _ = strconv.Atoi(outputLine[at[2]:at[3]]) // on overflow, Atoi returns the largest int
			end = at[1]
		} else {
			line, end = findPath(outputLine, pathLike.FindAllStringIndex(outputLine, -1), lineOf)
			if !strings.HasPrefix(outputLine[end:], ":") {
				end = 0 // the path is a part of the message
			}
		}
		mention := Mention{line, messageAfter(outputLine, end)}
		if 0 < line && line <= len(valuePaths) && !slices.Contains(out, mention) {
			out = append(out, mention)
		}
	}
	return out
}

// linesByPath maps each path in values, and those of the maps and lists around it, to the first line of its value. The
// keys are in the form of toSlashPath.
func linesByPath(values []string) map[string]int {
	lines := map[string]int{}
	for i, value := range values {
		for at := toSlashPath(value); lines[at] == 0; at = path.Dir(at) {
			lines[at] = i + 1
		}
	}
	return lines
}

// toSlashPath converts a path such as `os.users[0].uid` to `os/users/0/uid`, and removes quotes.
func toSlashPath(value string) string {
	return strings.NewReplacer(".", "/", "[", "/", "]", "", `"`, "", "'", "", "`", "").Replace(value)
}

// findPath finds the first of words that is the path of a value in lineOf. It returns the line of that value and the
// offset in text where the word ends, or 0, 0. words are pairs of offsets in text. A path may have one extra leading
// element, as in `$.os` and `data/os`. A single key is not a path.
func findPath(text string, words [][]int, lineOf map[string]int) (line, end int) {
	for _, at := range words {
		word := strings.TrimRight(toSlashPath(text[at[0]:at[1]]), "/")
		_, below, isPath := strings.Cut(word, "/")
		if n := cmp.Or(lineOf["/"+word], lineOf["/"+below]); isPath && n > 0 {
			return n, at[1]
		}
	}
	return 0, 0
}

// interpreters are programs whose messages refer to lines of their own script.
var interpreters = []string{"sh", "bash", "dash", "ksh", "zsh", "awk", "gawk", "mawk"}

// endsWithOtherFile reports whether before ends with the name of a file other than file, or with one of the
// interpreters. It skips trailing words such as "in" and "at".
func endsWithOtherFile(before, file string) bool {
	for _, word := range slices.Backward(strings.Fields(before)) {
		word = strings.Trim(word, "\"'`:,()[]")
		switch strings.ToLower(word) {
		case "", "in", "on", "at", "near":
			continue
		default:
			base := filepath.Base(word)
			return base != filepath.Base(file) && (strings.ContainsAny(word, "/.") || slices.Contains(interpreters, base))
		}
	}
	return false
}

// messageAfter returns the text of line after the offset end, without leading punctuation. If that has no letters, it
// returns the whole line.
func messageAfter(line string, end int) string {
	text := strings.TrimLeft(line[end:], " :,-)]")
	if !strings.ContainsFunc(text, unicode.IsLetter) {
		text = line
	}
	return strings.TrimSpace(text)
}
