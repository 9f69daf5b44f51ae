package output

import (
	"cmp"
	"io/fs"
	"slices"
	"strings"

	"tailor/internal/view"
)

// predecessors indexes the exported configs that have restricted permissions and are not in the bundle. A new config
// whose slug differs from one of them in one word may be that config, renamed, and inherits its mode. The keys are
// those of slugVariants.
type predecessors map[string]fs.FileInfo

// findPredecessors builds the index from the previous manifest. It returns nil unless an export creates a file.
func (c *Changes) findPredecessors() predecessors {
	if !c.committed || !slices.ContainsFunc(c.Files, func(ch *Change) bool { return ch.Status == Missing }) {
		return nil
	}
	all := predecessors{}
	for _, e := range c.prev.Files {
		if info, err := c.root.Lstat(e.Path); err == nil && e.ConfigEntry != nil && view.Withheld(info.Mode()) != 0 {
			for _, key := range slugVariants(e.Slug) {
				all[key] = info
			}
		}
	}
	return all
}

// forConfig returns the file info of the config that ch may have been renamed from, or nil.
func (p predecessors) forConfig(ch *Change) (found fs.FileInfo) {
	if len(p) > 0 {
		for _, key := range slugVariants(ch.config.Output.Slug) {
			found = cmp.Or(found, p[key])
		}
	}
	return found
}

// slugVariants returns slug, and slug without each of its words but the first, which is the image: "a_b_c" gives
// "a_b_c", "a_c" and "a_b".
func slugVariants(slug string) []string {
	all := []string{slug}
	words := strings.Split(slug, "_")
	for i := 1; i < len(words); i++ {
		all = append(all, strings.Join(slices.Concat(words[:i], words[i+1:]), "_"))
	}
	return all
}
