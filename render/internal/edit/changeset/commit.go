package changeset

import (
	"cmp"
	"context"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing/fstest"

	otiai "github.com/otiai10/copy"

	"tailor/render"
	"tailor/render/bundle"
)

// stagingName is the name of the directory that has the new contents until they are renamed into their places.
const stagingName = bundle.Reserved + "new"

// Check returns why the changes cannot be written. A file that was saved since it was read is such a reason.
func (s *Set) Check() error {
	return s.inRoot(func(root *os.Root) error {
		for _, name := range slices.Sorted(maps.Keys(s.files)) {
			c := s.files[name]
			if !same(c.Before, c.After) {
				if err := c.check(root); err != nil {
					return s.Fault(name, err)
				}
			} else if there, _, err := read(root, name); err == nil && !same(there, c.Before) {
				return s.Fault(name, ErrChanged)
			}
		}
		return nil
	})
}

// Commit writes the changes. It first writes the journal and all new content under other names, so a full disk stops it
// before a source changes. After a later error it takes back what it did; if that fails too, the error says so.
func (s *Set) Commit(ctx context.Context) error {
	changes := s.Changes()
	if len(changes) == 0 {
		return nil
	}
	if err := s.Check(); err != nil {
		return err
	}
	return s.inRoot(func(root *os.Root) error {
		if err := writeJournal(root, changes); err != nil {
			return s.Fault(changes[0].Path, err)
		}
		err := s.apply(ctx, root, changes)
		if err != nil {
			if stuck := s.undo(ctx, root, changes); stuck != nil {
				return stuck
			}
		}
		_ = closeJournal(root, changes) // or the next run does
		return err
	})
}

func (s *Set) inRoot(do func(*os.Root) error) error {
	root, err := os.OpenRoot(s.place.Dir)
	if err != nil {
		return s.Fault(".", err)
	}
	defer root.Close()
	return do(root)
}

// apply makes changes. Deletions come last, so that a moved file has at least one of its names at any moment.
func (s *Set) apply(ctx context.Context, root *os.Root, changes []Change) error {
	dir := stagingDir(root, changes)
	defer root.RemoveAll(dir) //nolint:errcheck // the next run removes it
	if err := stage(root, dir, changes); err != nil {
		return s.Fault(changes[0].Path, err)
	}
	for _, deletes := range []bool{false, true} {
		for i, c := range changes {
			if deletes != (c.After == nil) {
				continue
			}
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := c.finish(root, path.Join(dir, strconv.Itoa(i))); err != nil {
				return s.Fault(c.Path, err)
			}
		}
	}
	return nil
}

// stagingDir returns a path in the deepest directory that has all changes, and so most likely on their file system.
func stagingDir(root *os.Root, changes []Change) string {
	dir := path.Dir(changes[0].Path)
	for ; dir != "."; dir = path.Dir(dir) {
		isOutside := func(c Change) bool { return !strings.HasPrefix(c.Path, dir+"/") }
		if _, err := root.Stat(dir); err == nil && !slices.ContainsFunc(changes, isOutside) {
			break
		}
	}
	return path.Join(dir, stagingName)
}

// stage writes the new contents into a private directory, each under the index of its change. The library that copies
// cannot use the root, so it only gets this directory, which the root has just made.
func stage(root *os.Root, dir string, changes []Change) error {
	contents := fstest.MapFS{}
	for i, c := range changes {
		if c.After != nil {
			contents[strconv.Itoa(i)] = &fstest.MapFile{Data: c.After}
		}
	}
	_ = root.RemoveAll(dir) // of a killed run; Mkdir fails if it stays
	if err := root.Mkdir(dir, 0o700); err != nil {
		return err
	}
	options := otiai.Options{FS: contents, PermissionControl: byUmask, Sync: true}
	return otiai.Copy(".", filepath.Join(root.Name(), dir), options)
}

// byUmask leaves the permissions of a copy to the umask.
func byUmask(fs.FileInfo, string) (func(*error), error) { return func(*error) {}, nil }

// finish deletes a file, or gives the staged content its mode and its place.
func (c Change) finish(root *os.Root, staged string) error {
	if err := c.check(root); err != nil {
		return err
	}
	if c.After == nil {
		return root.Remove(c.Path)
	}
	if err := c.giveAccess(root, staged); err != nil {
		return err
	}
	if err := mkdirLike(root, path.Dir(c.Path), path.Dir(cmp.Or(c.original, c.Path))); err != nil {
		return err
	}
	return root.Rename(staged, c.Path)
}

// check returns why the change cannot be made.
func (c Change) check(root *os.Root) error {
	if inGit(root, c.Path) {
		return errGit
	}
	if _, err := root.Readlink(c.Path); err == nil {
		return ErrLink
	}
	there, _, err := read(root, c.Path)
	if err == nil && !same(there, c.Before) {
		return ErrChanged
	}
	return err
}

func inGit(root *os.Root, name string) bool {
	return render.InGit(render.WithoutLinks(filepath.Join(root.Name(), name)))
}
