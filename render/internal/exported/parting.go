package exported

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/threeway"
	"tailor/internal/yamltree"
)

// parting narrows down where a config and its sources stopped agreeing, while the history is read from HEAD backwards.
//
// Only a plain change of the sources shows that somebody wants the config to follow. A merge can lose a line of a
// source in a conflict. A commit that also changed configs was meant to leave both sides in agreement, so a value that
// still differs comes from a revert, or from a fragment that the commit missed.
type parting struct {
	h *history
	f *Finding
	// isUncommitted is true until a commit is found in which the two sides differ.
	isUncommitted bool
	// suspects are the oldest version so far in which they differ, and the unreadable ones before it.
	suspects []*version
}

func (h *history) partingOf(f *Finding) *parting { return &parting{h: h, f: f, isUncommitted: true} }

// differ notes a version in which the two sides differ, or which cannot be read.
func (p *parting) differ(v *version) {
	if v.isReadable() {
		p.isUncommitted, p.suspects = false, nil
	}
	p.suspects = append(p.suspects, v)
}

// doubt says when the two sides stopped agreeing, or returns "" if that change was plain. before is the version that
// precedes the suspects, or nil.
func (p *parting) doubt(before *version) string {
	if p.isUncommitted && p.h.unfinished(p.f) != "" {
		return p.h.unfinished(p.f)
	}
	isConfig := func(file string) bool {
		name, _ := filepath.Rel(path.Join(".", p.h.repo.Prefix, p.h.fromRoot(".")), file)
		has := func(v *version) bool { return v != nil && v.siblings[name] }
		return name == p.f.Path || has(before) || slices.ContainsFunc(p.suspects, has)
	}
	for _, v := range p.suspects {
		switch change := p.h.changes[v.commit]; {
		case len(change) > 2:
			return p.h.inCommit(change[0]) + ", which is a merge"
		case len(change) > 0 && slices.ContainsFunc(p.h.summary(change[0]).Files, isConfig):
			return p.h.inCommit(change[0]) + ", which also changed configs"
		}
	}
	return ""
}

// revertsSources reports whether the two sides stopped agreeing in a revert that changed sources. A value that only
// the config lost there may have been exported from a colleague's commit.
func (p *parting) revertsSources() bool {
	if len(p.suspects) == 0 {
		return false
	}
	commit := p.h.changes[p.suspects[0].commit][0] // it has a parent, so it is known
	return p.h.summary(commit).IsRevert && slices.Index(p.h.lastChange(origin{commit, p.f.Config.Cell.Image}), commit) == 0
}

// reachedStart reports whether the oldest suspect is the first commit that the repository has.
func (p *parting) reachedStart() bool {
	return len(p.suspects) > 0 && len(p.h.changes[p.suspects[len(p.suspects)-1].commit]) == 1
}

// isShallow reports whether a shallow clone has ended the search.
func (p *parting) isShallow() bool { return p.reachedStart() && p.h.isShallow() }

// past returns the history of a config. At a merge it follows the parent that brought the difference, as blame does.
func (h *history) past(f *Finding) threeway.Past {
	return func(part threeway.Part) threeway.Agreement {
		config, sources, p := part(f.doc.Root), part(f.sources), h.partingOf(f)
		likeness := func(commit string) (n int) {
			v := h.at(commit, f.Path)
			for _, ok := range []bool{true, yamltree.Equal(part(v.config()), config), yamltree.Equal(part(v.sources), sources)} {
				if ok && v.sources != nil {
					n++
				}
			}
			return n
		}
		for _, v := range h.walk(f.Path, likeness) {
			if v.text == nil || v.sources == nil && !v.broken {
				return threeway.Agreement{Doubt: p.doubt(v)}
			}
			if v.isReadable() {
				if config, sources = part(v.config()), part(v.sources); yamltree.Equal(config, sources) {
					return threeway.Agreement{Value: config, Known: true, Doubt: p.doubt(v), IsMutual: p.revertsSources()}
				}
			}
			p.differ(v)
		}
		f.isCutOff = f.isCutOff || p.isShallow()
		return threeway.Agreement{Doubt: p.doubtAtEnd()}
	}
}

// doubtAtEnd is doubt for a history in which the two sides never agree. In a shallow clone only a committed manifest
// can say more, and it is believed unless it lists a source that is missing.
func (p *parting) doubtAtEnd() string {
	if !p.reachedStart() {
		return ""
	}
	if !p.isShallow() {
		return p.doubt(nil)
	}
	for _, name := range p.h.recordedSources(p.f.Path) {
		if _, err := os.Lstat(filepath.Join(p.h.root, name)); err != nil {
			return "in an unknown commit, and the manifest lists `" + name + "`, which is missing"
		}
	}
	return ""
}

// recordedSources returns the sources that the manifest lists for a config.
func (h *history) recordedSources(name string) []string {
	if e := h.manifest()[name]; e.ConfigEntry != nil {
		return e.Sources
	}
	return nil
}

// unfinished returns the doubt about the uncommitted changes of a config's sources: "" unless git is in the middle of a
// merge or the like. A config that git does not track cannot have a colleague's edit.
func (h *history) unfinished(f *Finding) string {
	if h.operation == "" || !h.tracks(f.Path) {
		return ""
	}
	return "in the " + h.operation + " that git has not finished"
}

// summary asks git once about a commit.
func (h *history) summary(commit string) revision.Summary {
	if _, known := h.summaries[commit]; !known {
		h.summaries[commit], _ = h.repo.Summarize(h.ctx, commit) // the commit was read before
	}
	return h.summaries[commit]
}

func (h *history) inCommit(commit string) string {
	const longest = 40
	s := h.summary(commit)
	if subject := []rune(s.Subject); len(subject) > longest {
		s.Subject = string(subject[:longest-3]) + "..."
	}
	return "in commit " + cmp.Or(s.Short, commit) + " (" + diag.Clean(s.Subject) + ")"
}
