package output

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"

	"tailor/internal/view"
)

// predecessors are the private configs of an export that its bundle does not have. A new config whose slug differs from
// one of them in one word may be that config, renamed, and gets its mode. The keys are slugs that lack a word, or none.
type predecessors map[string]fs.FileInfo

func (c *Changes) findPredecessors() predecessors {
	if !c.committed || !slices.ContainsFunc(c.Files, func(ch *Change) bool { return ch.Status == Missing }) {
		return nil
	}
	all := predecessors{}
	for _, e := range c.past.Files {
		if info, err := c.root.Lstat(e.Path); err == nil && e.ConfigEntry != nil && view.Withheld(info.Mode()) != 0 {
			for _, key := range shortened(e.Slug) {
				all[key] = info
			}
		}
	}
	return all
}

// of returns the predecessor of a config, or nil.
func (p predecessors) of(ch *Change) (found fs.FileInfo) {
	if len(p) > 0 {
		for _, key := range shortened(ch.config.Output.Slug) {
			found = cmp.Or(found, p[key])
		}
	}
	return found
}

// shortened returns a slug, and the same without each word after the name of its image.
func shortened(slug string) []string {
	all, words := []string{slug}, strings.Split(slug, "_")
	for i := 1; i < len(words); i++ {
		all = append(all, strings.Join(slices.Concat(words[:i], words[i+1:]), "_"))
	}
	return all
}
