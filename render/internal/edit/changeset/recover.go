package changeset

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"tailor/internal/diag"
	"tailor/internal/dirlock"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/render"
)

// Begin locks the workspace against other commands that change sources; after 30 seconds of waiting it continues
// without the lock. It then rolls back the changes of a run that was killed halfway. It reports what it recovers to
// notify. Call it before you read the workspace, and call release after Commit.
func (s *Set) Begin(ctx context.Context, notify func(string)) (release func(), _ error) {
	const patience = 30 * time.Second
	release = dirlock.Try(ctx, s.place.Dir, patience)
	if err := s.withRoot(func(root *os.Root) error { return s.recoverRun(ctx, root, notify) }); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// recoverRun cleans up after an interrupted run, if there is a journal: it rolls back a half-applied change and removes
// the journal.
func (s *Set) recoverRun(ctx context.Context, root *os.Root, notify func(string)) error {
	_ = root.Remove(tempPath(Journal)) // mostly there is none
	changes, err := readJournal(root)
	if err != nil {
		return s.Fault(Journal, err)
	} else if changes == nil {
		return nil
	}
	p := progressOf(root, changes)
	did := "removed the journal of an interrupted command; the sources are unchanged"
	if p.isHalfApplied() {
		if why, help := s.rollbackObstacle(ctx, p); why != "" {
			d := diag.New(render.CodeUnfinished, source.NewPath(Journal).Whole(),
				"an interrupted command changed only some of the sources, and "+why,
				help+" finish or revert the change manually, then delete `"+s.Shown(Journal)+"`")
			d.Notes = s.progressNotes(p)
			return &d
		}
		if err := s.undo(ctx, root, changes); err != nil {
			return err
		}
		did = "rolled back the changes of an interrupted command to " + s.listPaths(p.applied)
	}
	if err := closeJournal(root, changes); err != nil {
		return s.Fault(Journal, err)
	}
	notify(did)
	if len(p.editedSince) > 0 {
		notify("these files were edited since then and were not rolled back, so check them: " + s.listPaths(p.editedSince))
	}
	return nil
}

// rollbackObstacle returns why a half-applied change must not be rolled back, and the beginning of the help text. why
// is "" if it can be rolled back.
func (s *Set) rollbackObstacle(ctx context.Context, p progress) (why, help string) {
	byRepository := map[string][]Change{} // a submodule has commits of its own
	for _, c := range slices.Concat(p.applied, p.editedSince) {
		dir := s.Around(c.Path, ".git")
		byRepository[dir] = append(byRepository[dir], c)
	}
	for _, dir := range slices.Sorted(maps.Keys(byRepository)) {
		if is, err := s.isCommitted(ctx, dir, byRepository[dir]); err != nil {
			return "git cannot tell whether those changes are committed: " + err.Error(), "repair git and run this again; or"
		} else if is {
			return "those changes are committed", "tailor does not undo commits, so"
		}
	}
	// rolling back only the other files would lose a value that was moved out of an edited one
	if p.appliedThenEdited != nil {
		return "those files have been edited since", "undo the edit of " + s.listPaths(p.appliedThenEdited) +
			" and run this again; or"
	}
	return "", ""
}

// isCommitted reports whether the HEAD of the repository around a directory has the result of one of the changes.
func (s *Set) isCommitted(ctx context.Context, dir string, changes []Change) (bool, error) {
	repo, err := revision.Find(ctx, filepath.Join(s.place.Dir, dir))
	if errors.Is(err, revision.ErrNoRepository) || errors.Is(err, revision.ErrNoGit) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	head, err := repo.Open(ctx, "HEAD")
	if _, hasNoCommit := errors.AsType[*revision.UnknownError](err); hasNoCommit {
		return false, nil
	} else if err != nil {
		return false, err
	}
	defer head.Close()
	return slices.ContainsFunc(changes, func(c Change) bool {
		text, err := fs.ReadFile(head, s.Absolute(c.Path))
		if c.After == nil {
			return err != nil && repo.InHistory(ctx, head.FromTop(s.Absolute(c.Path)))
		}
		return err == nil && source.New("", text).Text == source.New("", c.After).Text // git may change line ends
	}), head.Err()
}

// undo rolls back those of changes that were applied, except in files that were edited since.
func (s *Set) undo(ctx context.Context, root *os.Root, changes []Change) error {
	back := progressOf(root, changes).applied
	if len(back) == 0 {
		return nil
	}
	for i, c := range back {
		back[i] = c.reversed()
	}
	err := s.apply(context.WithoutCancel(ctx), root, back)
	if d, ok := errors.AsType[*diag.Diagnostic](err); ok {
		d.Notes = s.progressNotes(progressOf(root, changes))
		d.Help = "the change is incomplete; fix this and run the command again, which rolls it back first"
	}
	return err
}
