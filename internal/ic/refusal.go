package ic

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tailor/internal/yamltree"
)

// Refusal is an error as Image Customizer prints it: a chain of wrapped errors, one on each line, outermost first. Each
// line but the last ends in a colon.
//
//	invalid filesystem item at index 1:
//	invalid 'deviceId':
//	device (rot) not found
type Refusal []string

// refusalPatterns are the regular expressions that take a [Refusal] apart.
type refusalPatterns struct{ logged, context, quoted, index, word *regexp.Regexp }

var refusalSyntax = sync.OnceValue(func() refusalPatterns {
	return refusalPatterns{
		logged:  regexp.MustCompile(`level=\w+ msg=("(?:[^"\\]|\\.)*")`), // a log line without colors
		context: regexp.MustCompile(`^invalid [^(]*:$|failed:$`),         // a line that only locates the cause
		quoted:  regexp.MustCompile(`='([^']+)'|\(([^()']+)\)|parsing "([^"]+)"`),
		index:   regexp.MustCompile(`(\w+)'? (?:item |script )?at index \(?(\d+)`),
		word:    regexp.MustCompile(`\w+`),
	}
})

// ParseRefusal returns the error at the end of the output of a program. It has at least one line.
func ParseRefusal(output string) Refusal {
	lines := strings.Split(output, "\n")
	if m := refusalSyntax().logged.FindStringSubmatch(lines[len(lines)-1]); m != nil {
		if text, err := strconv.Unquote(m[1]); err == nil {
			lines = strings.Split(text, "\n")
		}
	}
	start := len(lines) - 1
	for start > 0 && strings.HasSuffix(lines[start-1], ":") {
		start--
	}
	return lines[start:]
}

// Cause returns the error on one line, without the leading lines that only say where the problem is.
func (r Refusal) Cause() string {
	for len(r) > 1 && refusalSyntax().context.MatchString(r[0]) {
		r = r[1:]
	}
	return strings.Join(r, " ")
}

// Find returns the values of config that the error is most likely about: those that it quotes, or else one value of the
// list item whose index it gives. There are several if the error does not distinguish them.
func (r Refusal) Find(config *yamltree.Node) []*yamltree.Node {
	quoted, inItem := r.candidates(config)
	if quoted != nil {
		return quoted
	}
	return inItem[:min(len(inItem), 1)]
}

// FindNamed is like [Refusal.Find], but does not guess. The error must come from the validation of a config, and a
// value can stand for its list item only if one file has all of that item.
func (r Refusal) FindNamed(config *yamltree.Node) []*yamltree.Node {
	if !slices.ContainsFunc(r, func(line string) bool { return strings.HasPrefix(line, "invalid ") }) {
		return nil
	}
	quoted, inItem := r.candidates(config)
	isElsewhere := func(n *yamltree.Node) bool { return n.Span.File != inItem[0].Span.File }
	if quoted != nil || slices.ContainsFunc(inItem, isElsewhere) {
		return quoted
	}
	return inItem[:min(len(inItem), 1)]
}

// Places returns those lines of the error that may give a line of the config or the path of one of its values. A line
// number in any other line is that of another file, such as grub.cfg.
func (r Refusal) Places() string {
	if slices.Contains(r, "yaml: unmarshal errors:") {
		return strings.Join(r, "\n")
	}
	return strings.Join(slices.DeleteFunc(slices.Clone(r), regexp.MustCompile(`(?i)\bline:?\s+\d`).MatchString), "\n")
}

// IsAboutOtherFile reports whether the error is about the content of a base config or a package list.
func (r Refusal) IsAboutOtherFile() bool {
	return lastGroup(`^failed to (load base config|read package list file) `, r) != ""
}

// candidates returns the values of config that the error quotes, as far as their keys fit its words equally well. If it
// gives the index of a list item, inItem has all values of that item, the best fit first.
func (r Refusal) candidates(config *yamltree.Node) (quoted, inItem []*yamltree.Node) {
	syntax := refusalSyntax()
	text := strings.Join(r, "\n")
	items := syntax.index.FindAllStringSubmatch(text, -1)
	words := syntax.word.FindAllString(strings.ToLower(text), -1)
	var values []*yamltree.Node
	score := map[*yamltree.Node]int{}
	yamltree.Path{{Index: -1, Wild: yamltree.Deep}}.Each(config, func(path yamltree.Path, n *yamltree.Node) {
		if n.Kind == yamltree.Scalar && !n.Span.IsZero() && matchesItemIndexes(path, items, words) {
			values = append(values, n)
			score[n] = max(score[n], keyMatchScore(path, words))
		}
	})
	slices.SortStableFunc(values, func(a, b *yamltree.Node) int { return score[b] - score[a] })
	if items != nil {
		inItem = values
	}
	for _, line := range slices.Backward(r) {
		for _, m := range syntax.quoted.FindAllStringSubmatch(line, -1) {
			for _, n := range values {
				if n.Value == m[1]+m[2]+m[3] && (len(quoted) == 0 || score[n] == score[quoted[0]]) {
					quoted = append(quoted, n)
				}
			}
			if quoted != nil {
				return quoted, inItem
			}
		}
	}
	return nil, inItem
}

// Sections returns the parts of a config that the error names, directly or by one of their keys. A part is a top-level
// key, or a key of `os`, since those have little to do with each other.
func (r Refusal) Sections() (sections []yamltree.Path) {
	words := refusalSyntax().word.FindAllString(strings.ToLower(strings.Join(r, "\n")), -1)
	isNamed := func(key string) bool { // every error says `image`
		key = strings.ToLower(key)
		return key != "image" && (slices.Contains(words, key) || slices.Contains(words, strings.TrimSuffix(key, "s")))
	}
	for _, section := range Config.Keys {
		at := yamltree.Path{}.Key(section.Name)
		keys := section.Type.KeyNames()
		if section.Name == LayoutKey { // its errors often name nothing but a partition
			keys = append(keys, "partitions")
		}
		switch named := slices.DeleteFunc(keys, func(key string) bool { return !isNamed(key) }); {
		case section.Name == "os":
			for _, key := range named {
				sections = append(sections, at.Key(key))
			}
		case len(named) > 0 || isNamed(section.Name):
			sections = append(sections, at)
		}
	}
	return sections
}

// matchesItemIndexes reports whether path passes, in order, through the list items that an error names, such as `disk
// at index 0`. items are the submatches of the index pattern, and words all words of the error, in lower case.
func matchesItemIndexes(path yamltree.Path, items [][]string, words []string) bool {
	for i := 1; i < len(path) && len(items) > 0; i++ {
		noun := strings.ToLower(items[0][1])
		list := strings.ToLower(path[i-1].Key)
		isNamed := strings.Contains(list, noun) || noun == "value" && slices.Contains(words, list)
		if isNamed && strconv.Itoa(path[i].Index) == items[0][2] {
			items = items[1:]
		}
	}
	return len(items) == 0
}

// keyMatchScore counts the keys of path that occur in words, which are in lower case. The last key counts twice.
func keyMatchScore(path yamltree.Path, words []string) (score int) {
	for i, step := range path {
		if slices.Contains(words, strings.ToLower(step.Key)) {
			score++
			if i == len(path)-1 {
				score++
			}
		}
	}
	return score
}
