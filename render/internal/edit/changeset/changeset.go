// Package changeset changes the source files of a workspace: all of them, or none.
//
// A [Set] collects the changes in memory. Package prove checks them, and then you print or write them:
//
//	set := changeset.New(place)
//	err := set.Edit("image.yaml", func(root *yamltree.Node) *yamltree.Node { ... })
//	notes, err := prove.Check(ctx, set, intent)
//	err = set.Commit(ctx)
//
// Paths start at the root of the workspace and have slashes. An error is a *diag.Diagnostic, or that of a context.
package changeset

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// Change is the content of a file before and after an edit. Before is nil for a new file, and After for a deleted one.
type Change struct {
	Path   string `json:"path"`
	Before []byte `json:"before"`
	After  []byte `json:"after"`
	// Mode is that of the old file, also after a move. It is 0 for a new file.
	Mode fs.FileMode `json:"mode"`
	// Owner is likewise that of the old file, or nil.
	Owner *view.Owner `json:"owner,omitempty"`

	provenance
}

// Set is a set of changes that are not written yet.
type Set struct {
	// Shown returns the path of a file as the user knows it, for errors and diffs.
	Shown func(name string) string

	place render.Place
	files map[string]*Change // every file that was read, changed or not
}

// New makes an empty set.
func New(place render.Place) *Set {
	return &Set{Shown: func(name string) string { return name }, place: place, files: map[string]*Change{}}
}

// loadFile returns the entry for name, and reads the file from disk on first use. Commit fails if the content on disk
// changes after that.
func (s *Set) loadFile(name string) (*Change, error) {
	if c := s.files[name]; c != nil {
		return c, nil
	}
	err := s.withRoot(func(root *os.Root) error {
		raw, info, err := readFile(root, name)
		if errors.Is(err, syscall.ENOTDIR) {
			for errors.Is(err, syscall.ENOTDIR) {
				name = path.Dir(name)
				_, err = root.Stat(name)
			}
			return s.Fault(name, errNoDirectory)
		} else if err != nil {
			return s.Fault(name, err)
		}
		s.files[name] = &Change{Path: name, Before: raw, After: raw, Owner: view.OwnerOf(info)}
		if info != nil {
			s.files[name].Mode = info.Mode().Perm()
		}
		return nil
	})
	return s.files[name], err
}

// readFile returns the content and the description of a file, or nil if it does not exist.
func readFile(root *os.Root, name string) ([]byte, fs.FileInfo, error) {
	info, err := root.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, nil, nil
	case err != nil:
		return nil, nil, err
	case !info.Mode().IsRegular():
		return nil, nil, fs.ErrExist
	}
	raw, err := root.ReadFile(name)
	return raw, info, err
}

// sameContent reports whether a and b are equal. A missing file (nil) differs from an empty one.
func sameContent(a, b []byte) bool { return bytes.Equal(a, b) && (a == nil) == (b == nil) }

// Read returns the content of a file with the changes so far, or nil if there is no such file.
func (s *Set) Read(name string) ([]byte, error) {
	c, err := s.loadFile(name)
	if err != nil {
		return nil, err
	}
	return c.After, nil
}

// Write gives a file another content, or creates it. nil deletes it.
func (s *Set) Write(name string, content []byte) error {
	c, err := s.loadFile(name)
	if err == nil {
		c.After = content
	}
	return err
}

// Create adds a file that must not exist, with the line ends of the workspace.
func (s *Set) Create(name string, content []byte) error {
	return s.createVerbatim(name, s.InStyle(content))
}

// createVerbatim is like [Set.Create], but keeps the line ends of content. A nil content creates an empty file.
func (s *Set) createVerbatim(name string, content []byte) error {
	if existing, _ := s.Read(name); existing != nil || s.IsLink(name) { // Write returns a read error again
		return s.Fault(name, fs.ErrExist)
	}
	return s.Write(name, append([]byte{}, content...))
}

// Delete marks a file for deletion. Commit removes it, and the directories that become empty.
func (s *Set) Delete(name string) error { return s.Write(name, nil) }

// Move renames the file from to the path to, which must not exist.
func (s *Set) Move(from, to string) error {
	if err := s.Copy(from, to); err != nil {
		return err
	}
	return s.Delete(from)
}

// Copy creates a file with the content and the permissions of another one.
func (s *Set) Copy(from, to string) error {
	c, err := s.loadFile(from)
	if err != nil {
		return err
	}
	if c.After == nil {
		return s.Fault(from, ErrChanged)
	}
	if err := s.createVerbatim(to, c.After); err != nil {
		return err
	}
	twin := s.files[to]
	twin.Mode = cmp.Or(twin.Mode, c.Mode)
	twin.Owner = cmp.Or(twin.Owner, c.Owner)
	twin.provenance = c.provenance
	twin.original = cmp.Or(c.original, from)
	return nil
}

// Reset takes all changes out of the set.
func (s *Set) Reset() {
	for _, c := range s.files {
		c.After = c.Before
		c.provenance = provenance{}
		if c.Before == nil {
			c.Mode = 0
			c.Owner = nil
		}
	}
}

// Place returns the workspace of the set.
func (s *Set) Place() render.Place { return s.place }

// Absolute returns the absolute path of the file name, with symbolic links resolved in its directory but not in its
// last element.
func (s *Set) Absolute(name string) string {
	name = filepath.Join(s.place.Dir, name)
	return filepath.Join(render.WithoutLinks(filepath.Dir(name)), filepath.Base(name))
}

// IsLink reports whether a file on the disk is a symbolic link.
func (s *Set) IsLink(name string) bool {
	_, err := os.Readlink(s.Absolute(name))
	return err == nil
}

// Around returns the innermost directory above the file name that contains entry, such as `.git`. It searches only
// below the workspace root, and returns "." if it finds none.
func (s *Set) Around(name, entry string) string {
	root := render.WithoutLinks(s.place.Dir)
	dir := path.Dir(relpath.Local(root, s.Absolute(name)))
	for ; dir != "."; dir = path.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(root, dir, entry)); err == nil {
			break
		}
	}
	return dir
}

// Document parses a file with the changes so far. One that does not exist is empty.
func (s *Set) Document(name string) (*yamledit.Document, error) {
	raw, err := s.Read(name)
	if err != nil {
		return nil, err
	}
	doc, faults := yamledit.Open(name, raw)
	if doc.Root == nil && len(faults) > 0 {
		return nil, &faults[0]
	}
	return doc, nil
}

// Rewrite changes the file of doc so that it has the data want and the comments added. See [yamledit.Document.Rewrite].
func (s *Set) Rewrite(doc *yamledit.Document, want *yamltree.Node, added yamledit.Comments) error {
	raw, err := doc.Rewrite(want, added)
	if err != nil {
		return s.Fault(doc.File.Path, err)
	}
	if doc.File.Text == "" {
		raw = s.InStyle(raw)
	}
	return s.Write(doc.File.Path, raw)
}

// Edit parses the YAML file name and rewrites it to the tree that change returns. If change returns its argument, the
// file is left alone.
func (s *Set) Edit(name string, change func(root *yamltree.Node) *yamltree.Node) error {
	doc, err := s.Document(name)
	if err != nil {
		return err
	}
	if want := change(doc.Root); want != doc.Root {
		return s.Rewrite(doc, want, nil)
	}
	return nil
}

// Changes returns the files that change, sorted by path.
func (s *Set) Changes() []Change {
	var out []Change
	for _, c := range s.files {
		if !sameContent(c.Before, c.After) {
			out = append(out, *c)
		}
	}
	slices.SortFunc(out, func(a, b Change) int { return strings.Compare(a.Path, b.Path) })
	return out
}

// Open opens the workspace as it is with the changes.
func (s *Set) Open(ctx context.Context, report *diag.Report) (*render.Workspace, error) {
	files := map[string]*view.File{}
	for _, c := range s.Changes() {
		name := filepath.Join(s.place.Dir, c.Path)
		files[name] = nil
		if c.After != nil {
			files[name] = &view.File{Data: c.After, Mode: c.Mode}
		}
	}
	return render.OpenContext(ctx, s.place, render.OpenOptions{View: view.Overlay(view.Disk{}, files)}, report)
}
