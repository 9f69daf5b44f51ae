package exported

import (
	"slices"

	"tailor/internal/threeway"
	"tailor/internal/yamltree"
)

// This file finds the changes of a config that merged sources would undo.

// branchDoubt returns the doubt about old if the sources got their value in part when git combined branches, of which
// one had changed that value in the config. Otherwise it returns "".
func (p *divergence) branchDoubt(old threeway.Agreement, part threeway.Locator) string {
	s, at := p.start()
	value := part(p.f.sources)
	mayBeMerged := old.Doubt != "" || !p.isUncommitted && !yamltree.Equal(old.Value, value)
	switch {
	case !mayBeMerged || !yamltree.Equal(part(at.sources), value) || !s.overridesBranch(p.f, part):
		return ""
	case old.Doubt == "":
		return p.h.describeCommit(s.commit) + ", which was made on another branch"
	}
	return old.Doubt
}

// overridesBranch reports whether s combined branches of which one had changed part in the config of f to its present
// value. That change may have been an edit, which the merged sources would silently undo.
func (s *step) overridesBranch(f *Finding, part threeway.Locator) bool {
	isOverridden := func(from, to string) bool {
		before := s.h.versionAt(from, f.Path).config()
		after := s.h.versionAt(to, f.Path).config()
		return before != nil && after != nil && f.gotValueBetween(before, after, part)
	}
	var firstBases []string
	for m := range s.mergesFor(f.image()) {
		for _, c := range m.changes {
			if isOverridden(c.from, c.to) {
				return true
			}
			bases := cached(s.bases, c.to, func() []string { return s.h.repo.MergeBases(s.h.ctx, m.onto, c.to) })
			if firstBases == nil {
				firstBases = bases
			}
			if m.isCopy && !slices.Equal(bases, firstBases) { // an older branch may have made the same change by chance
				continue
			}
			// The parent of a copied commit may have changes that m.onto never had, so the merge base must differ too.
			changedSince := func(commit string) bool { return isOverridden(commit, m.onto) }
			if changedSince(c.from) && slices.ContainsFunc(bases, changedSince) {
				return true
			}
		}
	}
	return false
}

// gotValueBetween reports whether the config of f got its present value in part between two of its versions.
func (f *Finding) gotValueBetween(before, after *yamltree.Node, part threeway.Locator) bool {
	old, now := part(before), part(after)
	if yamltree.Equal(old, now) || !yamltree.Equal(now, part(f.doc.Root)) {
		return false
	}
	// For a new list item, part may find the item that it replaces in only one version, although both have that.
	isChanged := func(value *yamltree.Node) bool { return occurrences(before, value) != occurrences(after, value) }
	return yamltree.Equal(old, part(f.sources)) || isChanged(old) || isChanged(now)
}

// occurrences counts the values in root that are equal to value.
func occurrences(root, value *yamltree.Node) (count int) {
	root.Walk(func(n *yamltree.Node) {
		if yamltree.Equal(n, value) {
			count++
		}
	})
	return count
}
