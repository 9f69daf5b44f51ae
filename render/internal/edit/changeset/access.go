package changeset

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path"
	"slices"

	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/render"
)

// provenance says where the new content of a file comes from, which decides who may read it.
type provenance struct {
	original string      // the file that it is a copy of
	sources  []string    // other files of the set that it has values from
	withheld fs.FileMode // see [Set.MadeFrom]
	private  *view.Owner // of a file that has caused withheld
}

// Original returns the path of the file that this one is a copy of, or "".
func (c Change) Original() string { return c.original }

// Sources returns the files of the set that this one gets values from, see [Set.MadeFrom].
func (c Change) Sources() []string { return c.sources }

// MadeFrom says that a file of the set has values from the one at a path of the operating system. If it is new, only
// those may read it who may read that one. If it exists, it keeps its mode, and [Set.Exposed] names it.
func (s *Set) MadeFrom(name, origin string) {
	c := s.files[name]
	if c == nil {
		return
	}
	origin = render.WithoutLinks(origin)
	c.withhold(origin)
	from := relpath.Local(render.WithoutLinks(s.place.Dir), origin)
	for dir := path.Dir(from); !relpath.IsWithin(name, dir); dir = path.Dir(dir) {
		c.withhold(s.Absolute(dir))
	}
	if s.files[from] != nil && !slices.Contains(c.sources, from) {
		c.sources = append(slices.Clip(c.sources), from)
	}
}

// withhold takes from a new content the permissions that the mode of a file or a directory denies.
func (p *provenance) withhold(name string) {
	if info, err := os.Stat(name); err == nil && view.Withheld(info.Mode()) != 0 {
		p.withheld, p.private = p.withheld|view.Withheld(info.Mode()), view.OwnerOf(info)
	}
}

// Exposed returns the files that get values from a file which fewer people may read.
func (s *Set) Exposed() (names []string) {
	for _, c := range s.Changes() {
		if c.Before != nil && c.After != nil && c.Mode&c.withheld != 0 {
			names = append(names, c.Path)
		}
	}
	return names
}

// giveAccess gives the staged content of a change its owner and its mode.
func (c Change) giveAccess(root *os.Root, staged string) error {
	info, err := root.Stat(staged)
	if err != nil {
		return err
	}
	mode := cmp.Or(c.Mode, info.Mode()).Perm()
	if c.Before == nil {
		mode &^= c.withheld
	}
	there, _ := root.Stat(c.Path) // for a journal of 6cd41a3, which has no owners
	if mode = own(root, staged, cmp.Or(c.Owner, view.OwnerOf(there), c.private), mode); mode == info.Mode() {
		return nil // not every file system can change modes
	}
	return root.Chmod(staged, mode)
}

// own is [view.Owner.Take] for a file in a root.
func own(root *os.Root, name string, o *view.Owner, mode fs.FileMode) fs.FileMode {
	return o.Take(func(user, group int) error { return root.Lchown(name, user, group) }, mode)
}

// mkdirLike makes a directory and those above it, each with the mode and the owner of its counterpart in another path.
func mkdirLike(root *os.Root, dir, like string) error {
	if _, err := root.Stat(dir); !errors.Is(err, fs.ErrNotExist) || dir == "." {
		return err
	}
	old, _ := root.Stat(like) // nil if it is new too
	err := mkdirLike(root, path.Dir(dir), path.Dir(like))
	if err == nil {
		err = root.Mkdir(dir, fs.ModePerm)
	}
	if err == nil && old != nil {
		_ = root.Chmod(dir, own(root, dir, view.OwnerOf(old), old.Mode()|0o700)) // not every file system has modes
	}
	return err
}
