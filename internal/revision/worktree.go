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

// WorkTree says how git sees the files around a directory. It runs git only when it is asked. Where git does not
// answer, files are what they are on the disk. It is not safe for concurrent use.
type WorkTree struct {
	top    func() *working // nil outside of a repository
	open   func(git) *working
	around map[string]*working // the innermost one, by directory
}

// working is the working tree of one repository. All paths are absolute.
type working struct {
	dir     string
	outer   *working               // of a submodule
	ignored func() map[string]bool // files and whole directories; false for the directories above them
	index   func() map[string]indexed
	noModes func() bool // the file system has no executable bits
}

// indexed is what the index says about a file.
type indexed struct{ hidden, executable bool }

// NewWorkTree returns the working tree around a directory.
func NewWorkTree(ctx context.Context, dir string) *WorkTree {
	return newWorkTree(ctx, func() (*Repository, error) { return Find(ctx, dir) })
}

// WorkTree returns the working tree of the repository.
func (r *Repository) WorkTree(ctx context.Context) *WorkTree {
	return newWorkTree(ctx, func() (*Repository, error) { return r, nil })
}

func newWorkTree(ctx context.Context, find func() (*Repository, error)) *WorkTree {
	t := &WorkTree{around: map[string]*working{}}
	t.open = func(g git) *working { return openWorking(ctx, g, g.settings(ctx)) }
	t.top = sync.OnceValue(func() *working {
		r, err := find()
		if err != nil {
			return nil
		}
		return openWorking(ctx, r.git, r.settings)
	})
	return t
}

func openWorking(ctx context.Context, g git, settings func() map[string]string) *working {
	list := func(args ...string) iter.Seq[string] {
		out, _ := g.run(ctx, "ls-files", append(args, "-z")...)
		return strings.FieldsFuncSeq(out, func(r rune) bool { return r == 0 })
	}
	c := &working{dir: g.dir}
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
	c.index = sync.OnceValue(func() map[string]indexed {
		files := map[string]indexed{}
		for line := range list("-t", "--stage") { // TAG MODE OBJECT STAGE, a tab, and the name
			about, name, _ := strings.Cut(line, "\t")
			files[filepath.Join(c.dir, name)] = indexed{strings.HasPrefix(about, "S "), strings.Contains(about, " 100755 ")}
		}
		return files
	})
	c.noModes = func() bool { return isOff(settings()["core.filemode"]) }
	return c
}

// workingOf returns the innermost working tree around a directory, or nil outside of the repository.
func (t *WorkTree) workingOf(dir string) *working {
	c, known := t.around[dir]
	switch {
	case dir == t.top().dir:
		return t.top()
	case known || dir == filepath.Dir(dir):
		return c
	}
	c = t.workingOf(filepath.Dir(dir))
	if _, err := os.Lstat(filepath.Join(dir, ".git")); c != nil && err == nil {
		inner := t.open(git{dir: dir})
		inner.outer, c = c, inner
	}
	t.around[dir] = c
	return c
}

// Ignores reports whether git ignores a file. name is absolute.
func (t *WorkTree) Ignores(name string) bool {
	if t.top() == nil {
		return false
	}
	for c := t.workingOf(filepath.Dir(name)); c != nil; c = c.outer {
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
	if t.top() != nil && t.workingOf(filepath.Dir(name)) != nil {
		_, is = t.workingOf(filepath.Dir(name)).index()[name]
	}
	return is
}

// ignoresIn reports whether git ignores a file below a directory.
func (t *WorkTree) ignoresIn(dir string) (is bool) {
	if t.top() != nil && t.workingOf(dir) != nil {
		_, is = t.workingOf(dir).ignored()[dir]
	}
	return is
}

// Keeps returns the mode that a commit would give to a file. It returns false if git ignores the file, or the one that
// it links to. name is absolute, and mode is the mode on the disk.
func (t *WorkTree) Keeps(name string, mode fs.FileMode) (fs.FileMode, bool) {
	if mode&fs.ModeSymlink != 0 {
		dir, _ := filepath.EvalSymlinks(filepath.Dir(name)) // it has the link
		return mode, !t.Ignores(filepath.Join(dir, filepath.Base(name)))
	}
	target, err := filepath.EvalSymlinks(name)
	if err != nil || t.top() == nil {
		return mode, true
	}
	c := t.workingOf(filepath.Dir(target))
	if c == nil || t.Ignores(target) || t.Ignores(name) {
		return mode, false
	}
	if c.noModes() && c.index()[target].executable || !c.noModes() && mode&0o100 != 0 {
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
