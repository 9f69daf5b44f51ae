package exported

import (
	"path/filepath"
	"slices"

	"tailor/internal/layout"
	"tailor/internal/yamltree"
	"tailor/render"
)

// step is one change in the history: a commit, or all that is not committed yet. It caches what is found out about that
// change, because many values of many configs lead to the same one.
type step struct {
	h       *history
	commit  string // or workingTree
	parents []string

	merges     map[*render.Image][]*merge      // cache of recordedMerges
	bases      map[string][]string             // the merge bases of the first parent and each other commit
	candidates map[*render.Image][]candidate   // cache of candidatesFor
	clean      map[*render.Image]bool          // cache of isCleanMerge
	mainline   map[*render.Image][][]string    // cache of earlierChanges
	undone     map[undoing]map[string]*version // cache of without
	stale      map[string]*version             // cache of exportedEarlier, by path
	typed      map[string][]scalar             // cache of typedIn, by path
	siblings   map[*render.Image][]sibling     // cache of siblingsOf
	partial    map[sourceValue]bool            // cache of isInSomeConfigs
}

// stepOf returns the step that led to v, a version that [history.walk] has passed. If v is nil, it returns the step
// from HEAD to the working tree.
func (h *history) stepOf(v *version) *step {
	commit := workingTree
	parents := h.heads()
	if v != nil && len(h.changeCache[v.commit]) > 0 {
		commit, parents = h.changeCache[v.commit][0], h.changeCache[v.commit][1:]
	}
	if h.steps[commit] == nil {
		h.steps[commit] = &step{
			h: h, commit: commit, parents: parents,
			merges:     map[*render.Image][]*merge{},
			bases:      map[string][]string{},
			clean:      map[*render.Image]bool{},
			candidates: map[*render.Image][]candidate{},
			mainline:   map[*render.Image][][]string{},
			undone:     map[undoing]map[string]*version{},
			stale:      map[string]*version{},
			typed:      map[string][]scalar{},
			siblings:   map[*render.Image][]sibling{},
			partial:    map[sourceValue]bool{},
		}
	}
	return h.steps[commit]
}

// isRevert reports whether s reverts a commit.
func (s *step) isRevert() bool {
	if s.commit == workingTree {
		return s.h.operation == "revert"
	}
	return s.h.summary(s.commit).IsRevert
}

// cached returns cache[key], which it computes on first use.
func cached[K comparable, V any](cache map[K]V, key K, compute func() V) V {
	value, known := cache[key]
	if !known {
		value = compute()
		cache[key] = value
	}
	return value
}

// image returns the image of the config of f, or nil if that has no cell.
func (f *Finding) image() *render.Image {
	if f.Config == nil {
		return nil
	}
	return f.Config.Cell.Image
}

// globsOf returns the globs of the sources of img. If img is nil, they cover all images, also those that were removed.
func (h *history) globsOf(img *render.Image) []string {
	if img != nil {
		return h.sourceGlobs(img)
	}
	globs := []string{"*" + layout.Image, "*" + layout.FragmentPrefix + "*", h.w.Marker()}
	for _, img := range h.w.Images {
		documents, texts := img.Included()
		for _, name := range slices.Concat(documents, texts) {
			globs = append(globs, render.EscapeGlob(name))
		}
	}
	return globs
}

// readFiles returns the contents of files in commit, with nil for a missing one. names are relative to dir.
func (h *history) readFiles(commit, dir string, names []string) [][]byte {
	texts := make([][]byte, len(names))
	for i, name := range names {
		texts[i] = h.readFile(commit, filepath.Join(dir, name))
	}
	return texts
}

// wholeConfig is the [threeway.Locator] of the root.
func wholeConfig(root *yamltree.Node) *yamltree.Node { return root }
