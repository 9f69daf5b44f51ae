package revision

import (
	"context"
	"io/fs"
	"path/filepath"
	"strings"

	"tailor/internal/relpath"
	"tailor/internal/view"
)

// listSubmodule returns the top-level entries of the submodule e. It never fetches: if the clone lacks the commit, the
// submodule is empty, and is added to t.Unavailable unless it is uninitialized and unchanged.
func (t *Tree) listSubmodule(e *entry) (map[string]*entry, error) {
	parent := e.module
	cloned := false
	work := filepath.Join(parent.userGit.dir, e.name)
	for _, gitDir := range append([]string{filepath.Join(work, ".git")}, parent.submoduleGitDirs(t.ctx, e.name)...) {
		probe := git{t.temp, []string{"GIT_DIR=" + gitDir, "GIT_WORK_TREE=" + t.temp}}
		if _, err := probe.run(t.ctx, "rev-parse", "--git-dir"); err != nil {
			continue
		}
		cloned = true
		if _, err := probe.run(t.ctx, "cat-file", "-e", e.object); err != nil {
			continue
		}
		user := git{work, []string{probe.env[0], "GIT_WORK_TREE=" + work}}
		top, err := t.addModule(user, probe.lazySettings(t.ctx)(), e.object)
		if err != nil {
			return nil, err
		}
		return top.module.list(top)
	}
	// A submodule that was never cloned and is still at this commit is as empty as in the working tree.
	staged, _ := parent.userGit.run(t.ctx, "ls-files", "--stage", "--", e.name)
	if cloned || !strings.Contains(staged, e.object) {
		t.Unavailable = append(t.Unavailable, relpath.Local(t.dir, work))
	}
	return map[string]*entry{}, t.ctx.Err()
}

// submoduleGitDirs returns the directory below `.git/modules` in which git may keep the submodule at the path name,
// even after it was moved or removed. It returns nil if the .gitmodules of the commit does not list name.
func (m *module) submoduleGitDirs(ctx context.Context, name string) []string {
	settings, _ := m.tempGit.run(ctx, "config", "-z", "--blob", m.commit+":.gitmodules", "--list") // it may be missing
	for setting := range strings.SplitSeq(settings, "\x00") {
		id, ok := strings.CutSuffix(strings.TrimPrefix(setting, "submodule."), ".path\n"+name)
		if !ok || !filepath.IsLocal(id) {
			continue
		}
		if dir, err := m.tempGit.run(ctx, "rev-parse", "--git-path", "modules/"+id); err == nil {
			return []string{strings.TrimSuffix(dir, "\n")}
		}
	}
	return nil
}

// IsSubmodule reports whether the repository around a directory lists it as a submodule. dir is absolute, without
// links. It needs no git, so it works in an archive of the sources too.
func IsSubmodule(v view.View, dir string) bool {
	const largeFile = 1 << 20
	for top := filepath.Dir(dir); top != filepath.Dir(top); top = filepath.Dir(top) {
		name := filepath.Join(top, ".gitmodules")
		if info, err := v.Lstat(name); err != nil || !info.Mode().IsRegular() || info.Size() > largeFile {
			continue
		}
		text, _ := fs.ReadFile(v, name) // an unreadable file lists no submodule
		for line := range strings.Lines(string(text)) {
			key, value, _ := strings.Cut(line, "=")
			if strings.TrimSpace(key) == "path" && filepath.Join(top, strings.Trim(strings.TrimSpace(value), `"`)) == dir {
				return true
			}
		}
	}
	return false
}
