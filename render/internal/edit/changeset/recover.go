package changeset

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"slices"
	"time"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/output"
)

// Begin waits for other commands that change sources, and takes back the changes of one that was killed halfway. It
// tells say what it does. Call it before you read the workspace, and release after Commit.
func (s *Set) Begin(ctx context.Context, say func(string)) (release func(), _ error) {
	const patience = 30 * time.Second
	release = output.Turn(ctx, s.place.Dir, patience)
	if err := s.inRoot(func(root *os.Root) error { return s.recoverRun(ctx, root, say) }); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// recoverRun ends the run of a journal, if there is one.
func (s *Set) recoverRun(ctx context.Context, root *os.Root, say func(string)) error {
	_ = root.Remove(temporary(Journal)) // mostly there is none
	changes, err := readJournal(root)
	if err != nil {
		return s.Fault(Journal, err)
	} else if changes == nil {
		return nil
	}
	p := progressOf(root, changes)
	refuse := func(why, help string) error {
		d := diag.New(render.CodeUnfinished, source.NewPath(Journal).Whole(),
			"a stopped run has changed a part of the sources, and "+why,
			help+" finish or revert the change yourself, then remove `"+s.Shown(Journal)+"`")
		d.Notes = s.notesOn(p)
		return &d
	}
	switch isCommitted, err := s.isCommitted(ctx, slices.Concat(p.made, p.saved)); {
	case !p.isHalfway():
		if err := closeJournal(root, changes); err != nil {
			return s.Fault(Journal, err)
		}
		say("removed the journal of a stopped run; the sources stay as they are")
	case err != nil:
		return refuse("git cannot tell whether that part is committed: "+err.Error(), "repair git and run this again; or")
	case isCommitted:
		return refuse("that part is committed", "tailor takes back no commit:")
	case p.builtOn != nil: // without the rest, a value that has moved out of such a file would be nowhere
		return refuse("that part was edited since", "undo the edit of "+s.some(p.builtOn)+" and run this again; or")
	default:
		if err := s.undo(ctx, root, changes); err != nil {
			return err
		}
		say("took back what a stopped run did to " + s.some(p.made))
	}
	if len(p.saved) > 0 {
		say("check what was saved since that run, which stays: " + s.some(p.saved))
	}
	return nil
}

// isCommitted reports whether HEAD has the result of one of the changes.
func (s *Set) isCommitted(ctx context.Context, changes []Change) (bool, error) {
	repo, err := revision.Find(ctx, s.place.Dir)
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
			return err != nil && repo.Had(ctx, path.Join(repo.Prefix, c.Path))
		}
		return err == nil && source.New("", text).Text == source.New("", c.After).Text // git may change line ends
	}), head.Err()
}

// undo takes back the changes that were made, except in files that were saved since. Then it removes the journal.
func (s *Set) undo(ctx context.Context, root *os.Root, changes []Change) error {
	back := progressOf(root, changes).made
	for i, c := range back {
		back[i] = c.reversed()
	}
	if len(back) > 0 {
		if err := s.apply(context.WithoutCancel(ctx), root, back); err != nil {
			return err
		}
	}
	if err := closeJournal(root, changes); err != nil {
		return s.Fault(Journal, err)
	}
	return nil
}
