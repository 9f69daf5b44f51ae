package exported

import (
	"iter"
	"slices"
	"sync"

	"tailor/render"
)

// maxOriginals is the number of commits outside the history of HEAD that one search for the original of a copy returns.
const maxOriginals = 30

// candidate is a commit that may be the original of a step. The first call compares the two: see [step.asCopyOf].
type candidate func() []*merge

// copies yields a merge for each commit or branch that makes the same change to the sources as s, on top of another
// commit. After a rebase, cherry-pick or squash, the original is found for as long as a branch or a reflog has it.
func (s *step) copies(img *render.Image) iter.Seq[*merge] {
	return func(yield func(*merge) bool) {
		for _, compare := range s.candidatesFor(img) {
			for _, m := range compare() {
				if !yield(m) {
					return
				}
			}
		}
	}
}

// candidatesFor returns the commits outside the history of HEAD that changed img: first those with the subject of s,
// which a rebase and a cherry-pick preserve, and then the newest ones.
func (s *step) candidatesFor(img *render.Image) []candidate {
	return cached(s.candidates, img, func() (all []candidate) {
		h := s.h
		files := h.repo.ChangedFiles(h.ctx, s.parents[0], s.commit, h.globsOf(img))
		if len(files) == 0 || s.isRevert() {
			return nil
		}
		globs := append(h.followedGlobs(), h.globsOf(img)...)
		others := h.repo.ChangesElsewhere(h.ctx, "", globs, maxOriginals)
		if s.commit != workingTree && len(others) > 1 {
			others = append(h.repo.ChangesElsewhere(h.ctx, h.summary(s.commit).Subject, globs, maxOriginals), others...)
		}
		seen := map[string]bool{}
		for _, other := range others {
			commit, parents := other[0], other[1:]
			if len(parents) > 0 && !seen[commit] {
				seen[commit] = true
				all = append(all, sync.OnceValue(func() []*merge { return s.asCopyOf(img, files, commit, parents) }))
			}
		}
		return all
	})
}

// asCopyOf returns a merge if s has all changes that the commit original made to the sources of img, and another if it
// has those of the whole branch that ends there. files are the sources that s changed.
func (s *step) asCopyOf(img *render.Image, files []string, original string, parents []string) (all []*merge) {
	h := s.h
	onto := s.parents[0]
	changedSince := func(from string) []string { return h.repo.ChangedFiles(h.ctx, from, original, h.globsOf(img)) }
	addIfCopied := func(from string, changed []string) {
		if from == onto || !slices.Equal(changed, files) {
			return
		}
		c := change{from, original}
		if again, _ := h.replay(img, s.commit, c); len(again.files) == 0 { // s has the whole change
			m := h.newMerge(img, onto, c)
			m.isCopy = true
			all = append(all, m)
		}
	}
	own := changedSince(parents[0])
	addIfCopied(parents[0], own)
	isUnrelated := func(name string) bool { return !slices.Contains(files, name) }
	if len(parents) == 1 && slices.ContainsFunc(own, isUnrelated) { // it cannot be the end of a squashed branch
		return all
	}
	for _, base := range h.repo.MergeBases(h.ctx, onto, original) {
		if base != parents[0] {
			addIfCopied(base, changedSince(base))
		}
	}
	return all
}
