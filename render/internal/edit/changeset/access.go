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
	original     string      // the file that it is a copy of
	sources      []string    // other files of the set that it has values from
	withheld     fs.FileMode // permission bits that a new file must not get; see [Set.MadeFrom]
	privateOwner *view.Owner // owner of the last file that added to withheld
}

// Original returns the path of the file that this one is a copy of, or "".
func (c Change) Original() string { return c.original }

// Sources returns the files of the set that this one gets values from, see [Set.MadeFrom].
func (c Change) Sources() []string { return c.sources }

// MadeFrom records that the file name gets values from the file at the operating system path origin. A new file is then
// readable only by those who can read origin. An existing file keeps its mode, and [Set.Exposed] lists it if that mode
// is more permissive.
func (s *Set) MadeFrom(name, origin string) {
	c := s.files[name]
	if c == nil {
		return
	}
	origin = render.WithoutLinks(origin)
	c.restrictLike(origin)
	from := relpath.Local(render.WithoutLinks(s.place.Dir), origin)
	for dir := path.Dir(from); !relpath.IsWithin(name, dir); dir = path.Dir(dir) {
		c.restrictLike(s.Absolute(dir))
	}
	if s.files[from] != nil && !slices.Contains(c.sources, from) {
		c.sources = append(slices.Clip(c.sources), from)
	}
}

// restrictLike adds to p.withheld the permissions of the group and of others, if they cannot read the file or enter the
// directory name.
func (p *provenance) restrictLike(name string) {
	if info, err := os.Stat(name); err == nil && view.Withheld(info.Mode()) != 0 {
		p.withheld |= view.Withheld(info.Mode())
		p.privateOwner = view.OwnerOf(info)
	}
}

// Exposed returns the existing files that get values from a file with stricter permissions.
func (s *Set) Exposed() (names []string) {
	for _, c := range s.Changes() {
		if c.Before != nil && c.After != nil && c.Mode&c.withheld != 0 {
			names = append(names, c.Path)
		}
	}
	return names
}

// setOwnerAndMode sets the owner and the mode that c's file must have on the file staged.
func (c Change) setOwnerAndMode(root *os.Root, staged string) error {
	info, err := root.Stat(staged)
	if err != nil {
		return err
	}
	mode := cmp.Or(c.Mode, info.Mode()).Perm()
	if c.Before == nil {
		mode &^= c.withheld
	}
	existing, _ := root.Stat(c.Path) // for a journal of 6cd41a3, which has no owners
	mode = chownInRoot(root, staged, cmp.Or(c.Owner, view.OwnerOf(existing), c.privateOwner), mode)
	if mode == info.Mode() {
		return nil // not every file system can change modes
	}
	return root.Chmod(staged, mode)
}

// chownInRoot makes o the owner of the file name in root, as far as permitted, and returns the mode that is then safe
// for the file. See [view.Owner.Take].
func chownInRoot(root *os.Root, name string, o *view.Owner, mode fs.FileMode) fs.FileMode {
	return o.Take(func(user, group int) error { return root.Lchown(name, user, group) }, mode)
}

// mkdirLike creates dir and its missing parents. Each gets the mode and the owner of the corresponding directory in the
// path like, if that exists.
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
		_ = root.Chmod(dir, chownInRoot(root, dir, view.OwnerOf(old), old.Mode()|0o700)) // not every file system has modes
	}
	return err
}
