package exported

import (
	"slices"

	"tailor/render"
)

// maxOriginals is the number of commits outside the history of HEAD that are searched for the original of a copy.
const maxOriginals = 30

// copies returns a merge for each commit or branch that makes the same change to the sources as s, on top of another
// commit. After a rebase, cherry-pick or squash, the original is found for as long as a branch or a reflog has it.
func (s *step) copies(img *render.Image) (all []*merge) {
	h, onto := s.h, s.parents[0]
	changedFiles := func(from, to string) []string { return h.repo.ChangedFiles(h.ctx, from, to, h.globsOf(img)) }
	files := changedFiles(onto, s.commit)
	if len(files) == 0 || s.isRevert() {
		return nil
	}
	addIfOriginal := func(c change, changed []string) {
		if c.from == onto || !slices.Equal(changed, files) {
			return
		}
		if again, _ := h.replay(img, s.commit, c); len(again.files) == 0 { // s has the whole change
			all = append(all, &merge{onto: onto, changes: []change{c}, isCopy: true})
		}
	}
	isUnrelated := func(name string) bool { return !slices.Contains(files, name) }
	for _, other := range h.repo.ChangesElsewhere(h.ctx, append(h.followedGlobs(), h.globsOf(img)...), maxOriginals) {
		if len(other) == 1 {
			continue
		}
		original, parent := other[0], other[1]
		own := changedFiles(parent, original)
		addIfOriginal(change{parent, original}, own)
		if len(other) == 2 && slices.ContainsFunc(own, isUnrelated) { // it cannot be the end of a squashed branch
			continue
		}
		for _, base := range h.repo.MergeBases(h.ctx, onto, original) {
			if base != parent {
				addIfOriginal(change{base, original}, changedFiles(base, original))
			}
		}
	}
	return all
}
