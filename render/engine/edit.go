package engine

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/load"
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

// refuseSet reports --set in a command that writes files which people commit.
func (r *run) refuseSet() {
	for _, arg := range r.Set {
		r.usageError(arg.Span,
			"this command does not accept `--set`, because committed files must depend only on the repository",
			"change the param under `params:`; `--set` works with commands such as `render` and `build`")
	}
}

// beginEdit rejects --set, finds the workspace of the options, and calls beginEditAt.
func (r *run) beginEdit(dryRun bool) error {
	r.refuseSet()
	if r.failed() {
		return errReported
	}
	place, err := load.FindAround(r.Workspace, &r.printer)
	if err != nil {
		return err
	}
	return r.beginEditAt(place, dryRun)
}

// beginEditAt sets r.sources to an empty set of changes to a workspace. Except in a dry run, it locks the workspace
// against other edits until the run ends.
func (r *run) beginEditAt(place render.Place, dryRun bool) error {
	r.sources = changeset.New(place)
	r.sources.Shown = func(name string) string { return r.printer.Path(source.NewPath(name)) }
	if dryRun {
		r.report.Add(r.sources.Unfinished()...)
		return r.stopIfFailed()
	}
	unlock, err := r.sources.Begin(r.ctx, r.Notify)
	if err == nil {
		r.atEnd(unlock)
	}
	return err
}

// commit writes r.sources, except in a dry run. It adds text and the changed files to the summary.
func (r *run) commit(dryRun bool, text string) error {
	if !dryRun {
		if err := r.sources.Commit(r.ctx); err != nil {
			return err
		}
	}
	r.summary.Text += text
	for _, c := range r.sources.Changes() {
		switch files := &r.summary.Files; {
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

// suggestNext adds commands to the summary. Each suggestion is a command line and its purpose.
func (r *run) suggestNext(suggestions ...[]string) {
	for _, s := range suggestions {
		r.summary.Next = append(r.summary.Next, Suggestion{strings.TrimSpace(s[0] + " " + r.workspaceFlag()), s[1]})
	}
}

// finishEdit is like [finish], for a command that changes sources. err may join several diagnostics. Their locations
// are translated to the files on disk, so that they do not quote text that was never written.
func (r *run) finishEdit(err error) (*Summary, Diagnostics) {
	if r.sources != nil {
		var faults []diag.Diagnostic
		faults, err = diag.Split(err)
		for _, d := range faults {
			r.report.Add(r.sources.OnDisk(d))
		}
	}
	return finish(r, new(r.summary), err)
}
