package revision

import (
	"context"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/relpath"
)

// WorkTree reports whether git ignores or tracks the files of a working tree and its submodules, or hides them in a
// sparse checkout. It runs git lazily. If git fails, no file is ignored, tracked or omitted. It is not safe for
// concurrent use.
type WorkTree struct {
	top        func() *repoFiles     // nil outside of a repository
	openNested func(git) *repoFiles  // opens a submodule or another nested repository
	byDir      map[string]*repoFiles // cache of repoOf
}

// repoFiles holds what git knows about the working tree of one repository, loaded lazily. All paths are absolute.
type repoFiles struct {
	dir            string                 // the top of the working tree
	outer          *repoFiles             // the enclosing repository of a submodule, or nil
	ignored        func() map[string]bool // true for ignored files and directories; false for their parents
	index          func() map[string]indexEntry
	unstaged       func() []string // the changed and the new files, as paths from dir
	ignoresExecBit func() bool     // core.fileMode is off: the file system has no executable bits
}

// indexEntry is what git's index records about a file. hidden is the skip-worktree bit, which a sparse checkout sets.
type indexEntry struct {
	hidden, executable bool
	object             string // its mode and its hash
}

// NewWorkTree returns the working tree around a directory.
func NewWorkTree(ctx context.Context, dir string) *WorkTree {
	return newWorkTree(ctx, func() (*Repository, error) { return Find(ctx, dir) })
}

// WorkTree returns the working tree of the repository.
func (r *Repository) WorkTree(ctx context.Context) *WorkTree {
	return newWorkTree(ctx, func() (*Repository, error) { return r, nil })
}

// newWorkTree returns a WorkTree that calls find for its repository on first use. An error from find is treated as no
// repository.
func newWorkTree(ctx context.Context, find func() (*Repository, error)) *WorkTree {
	t := &WorkTree{byDir: map[string]*repoFiles{}}
	t.openNested = func(g git) *repoFiles { return newRepoFiles(ctx, g, g.lazySettings(ctx)) }
	t.top = sync.OnceValue(func() *repoFiles {
		r, err := find()
		if err != nil {
			return nil
		}
		return newRepoFiles(ctx, r.git, r.settings)
	})
	return t
}

// newRepoFiles returns the repoFiles of the repository in g.dir, which runs `git ls-files` lazily. settings returns
// that repository's git configuration.
func newRepoFiles(ctx context.Context, g git, settings func() map[string]string) *repoFiles {
	list := func(args ...string) iter.Seq[string] {
		out, _ := g.run(ctx, "ls-files", append(args, "-z")...)
		return strings.FieldsFuncSeq(out, func(r rune) bool { return r == 0 })
	}
	c := &repoFiles{dir: g.dir}
	c.ignored = sync.OnceValue(func() map[string]bool {
		names := map[string]bool{}
		for name := range list("--others", "--ignored", "--exclude-standard", "--directory") {
			name = filepath.Join(c.dir, name)
			names[name] = true
			for dir := filepath.Dir(name); len(dir) > len(c.dir) && !names[dir]; dir = filepath.Dir(dir) {
				names[dir] = false
			}
		}
		return names
	})
	c.index = sync.OnceValue(func() map[string]indexEntry {
		files := map[string]indexEntry{}
		for line := range list("-t", "--stage") { // TAG MODE OBJECT STAGE, a tab, and the name
			about, name, _ := strings.Cut(line, "\t")
			if fields := strings.Fields(about); len(fields) > 2 {
				object := fields[1] + " " + fields[2]
				files[filepath.Join(c.dir, name)] = indexEntry{fields[0] == "S", fields[1] == modeExecutable, object}
			}
		}
		return files
	})
	c.unstaged = sync.OnceValue(func() []string {
		return slices.Collect(list("--modified", "--others", "--exclude-standard"))
	})
	c.ignoresExecBit = func() bool { return isOff(settings()["core.filemode"]) }
	return c
}

// repoOf returns the innermost repository that contains dir, or nil if dir is outside of the working tree. t.top() must
// not be nil.
func (t *WorkTree) repoOf(dir string) *repoFiles {
	c, known := t.byDir[dir]
	switch {
	case dir == t.top().dir:
		return t.top()
	case known || dir == filepath.Dir(dir):
		return c
	}
	c = t.repoOf(filepath.Dir(dir))
	if _, err := os.Lstat(filepath.Join(dir, ".git")); c != nil && err == nil {
		inner := t.openNested(git{dir: dir})
		inner.outer = c
		c = inner
	}
	t.byDir[dir] = c
	return c
}

// Ignores reports whether git ignores a file. name is absolute.
func (t *WorkTree) Ignores(name string) bool {
	if t.top() == nil {
		return false
	}
	for c := t.repoOf(filepath.Dir(name)); c != nil; c = c.outer {
		for ; name != c.dir; name = filepath.Dir(name) {
			if c.ignored()[name] {
				return true
			}
		}
	}
	return false
}

// Tracks reports whether the index has a file. name is absolute, without links.
func (t *WorkTree) Tracks(name string) (is bool) {
	if t.top() != nil && t.repoOf(filepath.Dir(name)) != nil {
		_, is = t.repoOf(filepath.Dir(name)).index()[name]
	}
	return is
}

// ignoresFileBelow reports whether git ignores a file below a directory.
func (t *WorkTree) ignoresFileBelow(dir string) (is bool) {
	if t.top() != nil && t.repoOf(dir) != nil {
		_, is = t.repoOf(dir).ignored()[dir]
	}
	return is
}

// Keeps returns the mode that a commit would give to the file name. It returns false if git ignores the file or the
// target of its links, or if that target is outside of the repository. name is absolute, and mode is its mode on the
// disk; with the mode of a link, Keeps answers for the link itself.
func (t *WorkTree) Keeps(name string, mode fs.FileMode) (fs.FileMode, bool) {
	if mode&fs.ModeSymlink != 0 {
		dir, _ := filepath.EvalSymlinks(filepath.Dir(name)) // the directory exists, because the link is in it
		return mode, !t.Ignores(filepath.Join(dir, filepath.Base(name)))
	}
	target, err := filepath.EvalSymlinks(name)
	if err != nil || t.top() == nil {
		return mode, true
	}
	c := t.repoOf(filepath.Dir(target))
	if c == nil || t.Ignores(target) || t.Ignores(name) {
		return mode, false
	}
	if c.ignoresExecBit() && c.index()[target].executable || !c.ignoresExecBit() && mode&0o100 != 0 {
		return 0o755, true
	}
	return 0o644, true
}

// Hides reports whether a file is missing because a sparse checkout leaves it out. name is absolute, without links.
func (t *WorkTree) Hides(name string) bool {
	if _, err := os.Lstat(name); err == nil || t.top() == nil {
		return false
	}
	for ; name != filepath.Dir(name); name = filepath.Dir(name) { // the index has a submodule, not its files
		if t.top().index()[name].hidden {
			return true
		}
	}
	return false
}

// HiddenBelow returns the files below a directory that a sparse checkout leaves out, sorted, as paths from it. dir is
// absolute, without links.
func (t *WorkTree) HiddenBelow(dir string) (names []string) {
	if t.top() == nil {
		return nil
	}
	for name, about := range t.top().index() {
		if about.hidden && relpath.IsWithin(name, dir) && t.Hides(name) {
			names = append(names, relpath.Local(dir, name))
		}
	}
	slices.Sort(names)
	return names
}
