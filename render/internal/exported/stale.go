package exported

import (
	"math"

	"tailor/internal/threeway"
	"tailor/render"
)

// maxUndone is the number of earlier changes of the sources that a new config may have missed.
const maxUndone = 30

// undoing identifies the sources of an image with a range of commits undone.
type undoing struct {
	image *render.Image
	change
}

// exportedEarlier checks whether the config of f, which s added, is exactly what the sources of s render if some of the
// commits before s are undone. That is so for a new variant that was rebased or squashed onto these commits, and needs
// no trace of the original. It returns what those sources render, or nil. at is the version of the config in s.
//
// The undone commits are consecutive. The commits between them and s are of the same branch as s.
func (s *step) exportedEarlier(f *Finding, at *version) *version {
	return cached(s.stale, f.Path, func() *version {
		start := distance(at, at)
		var newest string // of the undone commits
		var isCloser bool // undoing them has removed a difference
		for _, c := range s.earlierChanges(f.image()) {
			if len(c) == 1 {
				f.historyTooShort = f.historyTooShort || s.h.isShallow()
				break
			}
			if s.h.versionAt(c[1], f.Path).text != nil { // somebody has restored a deleted config
				break
			}
			if newest == "" {
				newest = c[0]
			}
			v := s.without(undoing{f.image(), change{newest, c[1]}})[f.Path]
			switch d := distance(at, v); {
			case d == 0:
				return v
			case d < start:
				isCloser = true
			case d > start && !isCloser: // the config has this change
				newest = ""
			}
		}
		return nil
	})
}

// distance returns the number of values in which the config of a differs from the sources of b.
func distance(a, b *version) int {
	if b.sources == nil {
		return math.MaxInt
	}
	_, differences := threeway.Merge(a.config(), b.sources, threeway.Since(b.sources))
	return len(differences)
}

// earlierChanges returns the last commits before s that changed the sources of img, each followed by its parents.
func (s *step) earlierChanges(img *render.Image) [][]string {
	if len(s.parents) != 1 {
		return nil
	}
	return cached(s.mainline, img, func() [][]string {
		return s.h.repo.MainlineChanges(s.h.ctx, s.parents[0], s.h.globsOf(img), maxUndone)
	})
}

// without returns, by path, what the sources of s render if the commits of u are undone.
func (s *step) without(u undoing) map[string]*version {
	return cached(s.undone, u, func() map[string]*version {
		undone, _ := s.h.replay(u.image, s.commit, u.change)
		return s.h.renderSnapshot(u.image, undone)
	})
}
