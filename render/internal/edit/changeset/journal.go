package changeset

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
)

// Journal is the file in the workspace root that records the changes while they are written. A leftover journal means
// that a run was killed.
const Journal = bundle.Reserved + "journal.json"

// Unfinished returns a diagnostic if the workspace has a journal: an error if the sources are half changed, and
// otherwise a warning.
func (s *Set) Unfinished() (found []diag.Diagnostic) {
	_ = s.withRoot(func(root *os.Root) error { // whoever reads the workspace reports a root that cannot be opened
		changes, err := readJournal(root)
		if changes == nil && err == nil {
			return nil
		}
		d := diag.Warn(render.CodeUnfinished, source.NewPath(Journal).Whole(),
			"a command that changes the sources was interrupted, or is still running",
			"run that command again, or `tailor absorb`; both roll back the incomplete change first. To keep the files as "+
				"they are, delete `"+s.Shown(Journal)+"`")
		p := progressOf(root, changes)
		if err != nil {
			d.Help = "this file is damaged: check your sources, and remove it"
		} else if p.isHalfApplied() {
			d.Severity = diag.Error
			d.Notes = s.progressNotes(p)
		}
		found = append(found, d)
		return nil
	})
	return found
}

// CheckHalfCreated returns an error if a journal in dir or above it shows that an interrupted run was creating a
// workspace there. found is the standalone image that dir appears to have, or the zero Place. It is accepted as a
// workspace unless that run created it.
func CheckHalfCreated(dir string, found render.Place) error {
	for up, below := dir, ""; up != below; up, below = filepath.Dir(up), up {
		name := filepath.Join(up, Journal)
		if _, err := os.Lstat(name); err != nil {
			continue
		}
		var changes []Change
		_ = New(render.Place{Dir: up}).withRoot(func(root *os.Root) (err error) { // a damaged one has no changes
			changes, err = readJournal(root)
			return err
		})
		markers := []string{layout.Workspace, layout.Image}
		if found.Dir != "" {
			markers = []string{relpath.Local(up, filepath.Join(found.Dir, found.Marker))}
		}
		makes := func(c Change) bool { return c.Before == nil && slices.Contains(markers, c.Path) }
		if up != found.Dir && slices.ContainsFunc(changes, makes) {
			return new(diag.New(render.CodeUnfinished, source.NewOutputPath(relpath.FromCwd(name)).Whole(),
				"a command that creates this workspace was interrupted, or is still running",
				"run that `tailor import` or `tailor init` again; to keep the files as they are, remove `"+
					relpath.FromCwd(name)+"`"))
		}
	}
	return nil
}

// progress classifies the changes of a journal by the current content of their files.
type progress struct {
	applied, pending  []Change
	editedSince       []Change // the file matches neither Before nor After; After is set to its current content
	appliedThenEdited []Change // those of editedSince that the run had already written
	unfinished        bool     // some change was not applied, possibly to a file that was edited since
}

// progressOf compares each of changes with its file in root, to find out which are applied, pending, or edited since.
func progressOf(root *os.Root, changes []Change) (p progress) {
	for i, c := range changes {
		switch {
		case c.checkApplicable(root) == nil:
			p.pending = append(p.pending, c)
			p.unfinished = true
		case c.reversed().checkApplicable(root) == nil:
			p.applied = append(p.applied, c)
		default:
			if c.After == nil || isStaged(root, c.Path, i) {
				p.unfinished = true
			} else {
				p.appliedThenEdited = append(p.appliedThenEdited, c)
			}
			c.After, _, _ = readFile(root, c.Path)
			p.editedSince = append(p.editedSince, c)
		}
	}
	return p
}

// isHalfApplied reports whether the run applied some of its changes, but not all.
func (p progress) isHalfApplied() bool {
	return len(p.applied)+len(p.appliedThenEdited) > 0 && p.unfinished
}

// isStaged reports whether the new content of the file name is still staged. index is the position of its change in the
// journal.
func isStaged(root *os.Root, name string, index int) bool {
	_, err := root.Lstat(tempPath(name))
	for ; err != nil && name != path.Dir(name); name = path.Dir(name) {
		_, err = root.Lstat(path.Join(path.Dir(name), stagingName, strconv.Itoa(index)))
	}
	return err == nil
}

// reversed returns the change that undoes c.
func (c Change) reversed() Change {
	return Change{Path: c.Path, Before: c.After, After: c.Before, Mode: c.Mode, Owner: c.Owner}
}

// progressNotes returns notes for a diagnostic that list the applied, pending and edited files of p.
func (s *Set) progressNotes(p progress) (notes []string) {
	for i, files := range [][]Change{p.applied, p.pending, p.editedSince} {
		if len(files) > 0 {
			notes = append(notes, []string{"already written: ", "not written yet: ", "edited since then: "}[i]+
				s.listPaths(files))
		}
	}
	return notes
}

// listPaths formats the first few paths of changes for a message.
func (s *Set) listPaths(changes []Change) string {
	names := make([]string, len(changes))
	for i, c := range changes {
		names[i] = diag.Clean(s.Shown(c.Path))
	}
	return diag.ListAtMost(names, 5)
}

// readJournal returns nil if there is no journal.
func readJournal(root *os.Root) (changes []Change, _ error) {
	raw, _, err := readFile(root, Journal)
	if raw != nil && (json.Unmarshal(raw, &changes) != nil || changes == nil) {
		return nil, errJournal
	}
	return changes, err
}

// writeJournal writes changes to [Journal] atomically, through a temporary file that is synced and then renamed. It
// fails if the temporary file exists.
func writeJournal(root *os.Root, changes []Change) error {
	file, err := root.OpenFile(tempPath(Journal), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer root.Remove(tempPath(Journal)) //nolint:errcheck // it has another name by then, or nothing can be done
	if err := errors.Join(json.NewEncoder(file).Encode(changes), file.Sync(), file.Close()); err != nil {
		return err
	}
	return root.Rename(tempPath(Journal), Journal)
}

// closeJournal removes what a run has staged and the directories that it has emptied, and then its journal.
func closeJournal(root *os.Root, changes []Change) error {
	dirs := map[string]bool{}
	for _, c := range changes {
		if inGitDir(root, c.Path) {
			continue
		}
		_ = root.Remove(tempPath(c.Path))
		for dir := path.Dir(c.Path); !dirs[dir]; dir = path.Dir(dir) {
			dirs[dir] = true
		}
	}
	for _, dir := range slices.Backward(slices.Sorted(maps.Keys(dirs))) {
		_ = root.RemoveAll(path.Join(dir, stagingName)) // mostly there is none
		if info, err := root.Lstat(dir); err == nil && info.IsDir() && dir != "." {
			_ = root.Remove(dir) // fails unless it is empty
		}
	}
	return root.Remove(Journal)
}

// tempPath returns the path of a temporary file next to name. The journal is staged there. Commit 6cd41a3 staged every
// file that way, so recovery looks for those too.
func tempPath(name string) string {
	return path.Join(path.Dir(name), fmt.Sprintf("%s-%.8x", stagingName, sha256.Sum256([]byte(name))))
}
