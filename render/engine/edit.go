package engine

import (
	"context"
	"strings"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// Summary says what a call did to the sources of a workspace, in words for people.
type Summary struct {
	// Text has whole lines.
	Text string
	// Next are commands that the user may run next.
	Next []Suggestion
	// Hint is a last remark, or "".
	Hint string
	// Files are the sources that were created, changed and deleted, or would be in a dry run.
	Files FileChanges
}

// FileChanges are sorted paths from the root of the workspace. A moved file is both deleted and created.
type FileChanges struct{ Created, Changed, Deleted []string }

// Suggestion is a command line, and what it is good for.
type Suggestion struct{ Command, Purpose string }

// editing is a run that changes the sources of a workspace.
type editing struct {
	*run

	set     *changeset.Set   // within withSources
	out     *strings.Builder // for the text of the summary
	summary Summary
}

// edit wraps [call] for the functions that change sources.
func edit(ctx context.Context, o Options, do func(context.Context, *editing) error) (*Summary, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) (*Summary, error) {
		e := &editing{run: s, out: &strings.Builder{}}
		s.refuseSet()
		if !s.OK() {
			return &e.summary, nil
		}
		err := do(ctx, e)
		e.summary.Text = e.out.String()
		return &e.summary, err
	})
}

// withSources calls do with an empty set of changes, while no other command changes the sources.
func (s *editing) withSources(ctx context.Context, place render.Place, dryRun bool, do func() error) error {
	s.set = changeset.New(place)
	if s.set.Shown = s.Shown; !dryRun {
		release, err := s.set.Begin(ctx, s.Notify)
		if err != nil {
			return err
		}
		defer release()
	} else if !s.OK(s.set.Unfinished()...) {
		return nil
	}
	faults, err := diag.Split(do())
	for _, d := range faults {
		s.Report.Add(s.set.OnDisk(d))
	}
	return err
}

// inSources is withSources for the workspace of the run.
func (s *editing) inSources(ctx context.Context, dryRun bool, do func() error) error {
	place, err := s.Find()
	if err != nil {
		return err
	}
	return s.withSources(ctx, place, dryRun, do)
}

// commit writes the changes, except in a dry run, and puts them into the summary with a text.
func (s *editing) commit(ctx context.Context, dryRun bool, text string) error {
	if !dryRun {
		if err := s.set.Commit(ctx); err != nil {
			return err
		}
	}
	s.out.WriteString(text)
	for _, c := range s.set.Changes() {
		switch files := &s.summary.Files; {
		case c.Before == nil:
			files.Created = append(files.Created, c.Path)
		case c.After == nil:
			files.Deleted = append(files.Deleted, c.Path)
		default:
			files.Changed = append(files.Changed, c.Path)
		}
	}
	return nil
}

// next suggests commands, each with its purpose.
func (s *editing) next(steps ...[]string) {
	for _, n := range steps {
		s.summary.Next = append(s.summary.Next, Suggestion{strings.TrimSpace(n[0] + " " + s.workspaceFlag()), n[1]})
	}
}
