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

// Check returns an error if the changes cannot be written, for example because a file was modified after the set read
// it.
func (s *Set) Check() error {
	return s.withRoot(func(root *os.Root) error {
		for _, name := range slices.Sorted(maps.Keys(s.files)) {
			c := s.files[name]
			if !sameContent(c.Before, c.After) {
				if err := c.checkApplicable(root); err != nil {
					return s.Fault(name, err)
				}
			} else if there, _, err := readFile(root, name); err == nil && !sameContent(there, c.Before) {
				return s.Fault(name, ErrChanged)
			}
		}
		return nil
	})
}

// Commit writes the changes. It first writes the journal and all new content under other names, so a full disk stops it
// before a source changes. After a later error it rolls back what it did; if that fails too, the error says so.
func (s *Set) Commit(ctx context.Context) error {
	changes := s.Changes()
	if len(changes) == 0 {
		return nil
	}
	if err := s.Check(); err != nil {
		return err
	}
	return s.withRoot(func(root *os.Root) error {
		if err := writeJournal(root, changes); err != nil {
			return s.Fault(changes[0].Path, err)
		}
		err := s.apply(ctx, root, changes)
		if err != nil {
			if stuck := s.undo(ctx, root, changes); stuck != nil {
				return stuck
			}
		}
		_ = closeJournal(root, changes) // if this fails, the next run removes the journal
		return err
	})
}

// withRoot opens the workspace directory as an [os.Root], calls do with it, and closes it.
func (s *Set) withRoot(do func(*os.Root) error) error {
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
			if err := c.install(root, path.Join(dir, strconv.Itoa(i))); err != nil {
				return s.Fault(c.Path, err)
			}
		}
	}
	return nil
}

// stagingDir returns the path of the staging directory. It is in the deepest existing directory that contains all
// changes, and so most likely on their file system.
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
	_ = root.RemoveAll(dir) // left by a killed run; if it cannot be removed, Mkdir fails
	if err := root.Mkdir(dir, 0o700); err != nil {
		return err
	}
	options := otiai.Options{FS: contents, PermissionControl: byUmask, Sync: true}
	return otiai.Copy(".", filepath.Join(root.Name(), dir), options)
}

// byUmask leaves the permissions of a copy to the umask.
func byUmask(fs.FileInfo, string) (func(*error), error) { return func(*error) {}, nil }

// install applies c: it deletes the file, or sets the owner and mode of the file staged and renames it to c.Path.
func (c Change) install(root *os.Root, staged string) error {
	if err := c.checkApplicable(root); err != nil {
		return err
	}
	if c.After == nil {
		return root.Remove(c.Path)
	}
	if err := c.setOwnerAndMode(root, staged); err != nil {
		return err
	}
	if err := mkdirLike(root, path.Dir(c.Path), path.Dir(cmp.Or(c.original, c.Path))); err != nil {
		return err
	}
	return root.Rename(staged, c.Path)
}

// checkApplicable returns an error if c's file is among git's own files, is a symbolic link, or does not have the
// content c.Before.
func (c Change) checkApplicable(root *os.Root) error {
	if inGitDir(root, c.Path) {
		return errGit
	}
	if _, err := root.Readlink(c.Path); err == nil {
		return ErrLink
	}
	there, _, err := readFile(root, c.Path)
	if err == nil && !sameContent(there, c.Before) {
		return ErrChanged
	}
	return err
}

// inGitDir reports whether name, relative to root, leads into a `.git` directory once links are resolved.
func inGitDir(root *os.Root, name string) bool {
	return render.InGit(render.WithoutLinks(filepath.Join(root.Name(), name)))
}
