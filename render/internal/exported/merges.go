package exported

import (
	"bytes"
	"iter"
	"maps"
	"path"
	"slices"
	"sync"

	"tailor/internal/layout"
	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render"
)

// merge describes a step that git may have made by combining the work of several branches: it applied changes to the
// commit onto.
//
// Each branch may be exported correctly while their combination is not. If one adds a variant and another changes a
// shared value, the new config has the old value. tailor recognizes that by repeating the merge of the sources.
type merge struct {
	onto    string
	changes []change
	// isCopy is true for a rebased, cherry-picked or squashed commit, which does not name the other branch.
	isCopy bool
	// results returns what the merged sources render, by path: once, or after a conflict once for each side.
	results func() []map[string]*version
}

// newMerge returns the merge that applies changes to the sources of img in the commit onto.
func (h *history) newMerge(img *render.Image, onto string, changes ...change) *merge {
	results := sync.OnceValue(func() []map[string]*version {
		ours, theirs := h.replay(img, onto, changes...)
		all := []map[string]*version{h.renderSnapshot(img, ours)}
		if !maps.EqualFunc(ours.files, theirs.files, hasSameData) {
			all = append(all, h.renderSnapshot(img, theirs))
		}
		return all
	})
	return &merge{onto: onto, changes: changes, results: results}
}

// sides returns the last commits of the branches that m combines.
func (m *merge) sides() []string {
	commits := make([]string, 0, 1+len(m.changes))
	commits = append(commits, m.onto)
	for _, c := range m.changes {
		commits = append(commits, c.to)
	}
	return commits
}

// mergedFrom checks whether the config of f and its sources differ in part only because s combined branches on which
// they agreed. If so, it returns the version of the config on such a branch, and otherwise nil. at is its version in s.
func (s *step) mergedFrom(f *Finding, at *version, part threeway.Locator) *version {
	if len(s.parents) > 1 && len(s.recordedMerges(f.image())) == 0 && s.h.isShallow() { // it lacks the merge base
		f.historyTooShort = true
	}
	for m := range s.mergesFor(f.image()) {
		var sides []*version
		for _, commit := range m.sides() {
			if v := s.h.versionAt(commit, f.Path); v.text != nil {
				sides = append(sides, v)
			}
		}
		disagrees := func(v *version) bool { return !v.agreesOn(part) }
		if len(sides) == 0 || slices.ContainsFunc(sides, disagrees) || !s.h.explainsConfig(m, f.Path, at, part) {
			continue
		}
		if m.explainsSources(f.Path, at, part) || s.isCleanMerge(f.image()) {
			return sides[0]
		}
	}
	return nil
}

// isCleanMerge reports whether the sources of img in s are what git makes of its two parents without a conflict. Unlike
// [history.replay], git follows renamed files, and merges changes to different lines of one text.
func (s *step) isCleanMerge(img *render.Image) bool {
	return len(s.parents) == 2 && cached(s.clean, img, func() bool {
		return s.h.repo.IsCleanMerge(s.h.ctx, s.commit, s.parents[0], s.parents[1], s.h.globsOf(img))
	})
}

// explainsSources reports whether m gives the sources the value that they have in at, however its conflicts are
// resolved. So nobody has lost that value in a conflict.
func (m *merge) explainsSources(name string, at *version, part threeway.Locator) bool {
	return !slices.ContainsFunc(m.results(), func(versions map[string]*version) bool {
		v := versions[name]
		return v.broken || (v.sources == nil) != (at.sources == nil) || !yamltree.Equal(part(v.sources), part(at.sources))
	})
}

// explainsConfig reports whether the config name got the value that it has in at from m, and not from an edit.
func (h *history) explainsConfig(m *merge, name string, at *version, part threeway.Locator) bool {
	hasValue := func(root *yamltree.Node) bool { return root != nil && yamltree.Equal(part(root), part(at.config())) }
	ours := h.versionAt(m.onto, name)
	merged := ours.text
	for _, c := range m.changes {
		base := h.versionAt(c.from, name)
		theirs := h.versionAt(c.to, name)
		// A conflict may be resolved with either side. In a copy that is committed, the same could be an amended edit.
		mayChoose := !m.isCopy ||
			at.commit == workingTree && !bytes.Equal(ours.text, base.text) && !bytes.Equal(theirs.text, base.text)
		if mayChoose && (hasValue(ours.config()) || hasValue(theirs.config())) {
			return true
		}
		merged = mergeFile(base.text, merged, theirs.text)
	}
	return bytes.Equal(merged, at.text) || hasValue(parse(merged)) ||
		slices.ContainsFunc(h.mistakenForRenamed(m, name, at), hasValue)
}

// mistakenForRenamed returns the configs whose changes git may have carried over to the config name. Configs are so
// alike that git sees a rename if a branch removes one variant and adds another.
func (h *history) mistakenForRenamed(m *merge, name string, at *version) (configs []*yamltree.Node) {
	neighbors := []string{path.Join(render.EscapeGlob(path.Dir(h.fromRoot(name))), "*"+path.Ext(name))}
	for _, side := range m.sides() {
		if h.versionAt(side, name).text != nil {
			continue
		}
		changed := h.repo.ChangedFiles(h.ctx, side, at.commit, neighbors)
		after := h.readFiles(at.commit, h.root, changed)
		for i, text := range h.readFiles(side, h.root, changed) {
			if after[i] == nil && !layout.IsFragment(changed[i]) {
				configs = append(configs, parse(text))
			}
		}
	}
	return configs
}

// mergesFor yields the merges that s may be, as far as the sources of img are concerned.
func (s *step) mergesFor(img *render.Image) iter.Seq[*merge] {
	if len(s.parents) == 1 {
		return s.copies(img)
	}
	return slices.Values(s.recordedMerges(img))
}

// recordedMerges returns the merge of the parents of s, once for each merge base of the last parent.
func (s *step) recordedMerges(img *render.Image) []*merge {
	if len(s.parents) == 0 {
		return nil
	}
	return cached(s.merges, img, func() (all []*merge) {
		var earlier []change
		for _, parent := range s.parents[1:] {
			all = nil
			for _, base := range s.h.repo.MergeBases(s.h.ctx, s.parents[0], parent) {
				all = append(all, s.h.newMerge(img, s.parents[0], append(slices.Clone(earlier), change{base, parent})...))
			}
			if all == nil { // the clone is shallow, or the histories are unrelated
				return nil
			}
			earlier = all[0].changes
		}
		return all
	})
}
