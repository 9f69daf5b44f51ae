package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tailor/matrix"
)

// words returns the parts of a name, in which versions such as 3.0 stay whole.
func words(name string) []string { return findWords().FindAllString(name, -1) }

var findWords = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`[A-Za-z0-9]+(\.\d+)*`) })

// findJoinedArch finds an architecture without a separator before it, as in `azl3arm64` and `webArm64`.
var findJoinedArch = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(\d)(a(?:rm|arch|md)64)|(A(?i:rm|arch|md)64)`)
})

// cutArch returns the words of a name without the first that is an architecture, and that architecture or "".
func cutArch(name string) (rest []string, arch string) {
	rest = words(findJoinedArch().ReplaceAllString(name, "$1-$2$3"))
	for i, word := range rest {
		word = strings.ToLower(word)
		switch {
		case word == "arm64" || word == "aarch64":
			return slices.Delete(rest, i, i+1), "arm64"
		case word == "amd64" || word == "x64":
			return slices.Delete(rest, i, i+1), "amd64"
		case word == "x86" && i+1 < len(rest) && rest[i+1] == "64":
			return slices.Delete(rest, i, i+2), "amd64"
		}
	}
	return rest, ""
}

// arches returns the architecture of each config, by its name or else by its directory. It returns nil if none tells.
func arches(configs []Config) []string {
	out := make([]string, len(configs))
	told := false
	for i, c := range configs {
		arch, _ := Arch(c.Dir, c.Name)
		out[i] = cmp.Or(arch, matrix.DefaultArch)
		told = told || arch != ""
	}
	if !told {
		return nil
	}
	return out
}

// differences returns the names of configs without the architecture and the words that all have.
func differences(configs []Config) []string {
	parts := make([][]string, len(configs))
	for i, c := range configs {
		parts[i], _ = cutArch(c.Name)
	}
	for range 2 { // both ends first: such a word may also stand inside some names, and tell them apart
		n := len(commonStart(parts))
		for i := range parts {
			parts[i] = parts[i][n:]
			slices.Reverse(parts[i])
		}
	}
	count := map[string]int{}
	for _, own := range parts {
		for _, word := range distinct(own) {
			count[word]++
		}
	}
	short := make([]string, len(configs))
	for i, own := range parts {
		short[i] = strings.Join(slices.DeleteFunc(own, func(word string) bool { return count[word] == len(configs) }), "-")
	}
	return short
}

// commonStart returns the words with which all names begin.
func commonStart(names [][]string) []string {
	common := names[0]
	for _, own := range names {
		for !slices.Equal(common, own[:min(len(common), len(own))]) {
			common = common[:len(common)-1]
		}
	}
	return common
}

// distinct returns texts without those that were there before.
func distinct(texts []string) []string {
	var out []string
	seen := map[string]bool{}
	for _, t := range texts {
		if !seen[t] {
			out = append(out, t)
			seen[t] = true
		}
	}
	return out
}

// names counts how often each name was asked for, whatever the case of its letters.
type names map[string]int

func newNames(taken ...string) names {
	ns := names{}
	for _, name := range taken {
		ns[strings.ToLower(name)] = 1
	}
	return ns
}

// take returns a name, with a number if it is taken.
func (ns names) take(name string) string {
	key := strings.ToLower(name)
	ns[key]++
	if ns[key] > 1 {
		return ns.take(name + "-" + strconv.Itoa(ns[key]))
	}
	return name
}
