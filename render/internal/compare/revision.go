package compare

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/shell"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/load"
	"tailor/render/internal/problem"
)

// The codes of revisions: see docs/errors.md.
const (
	// codeUnknownRevision is a revision that git does not know.
	codeUnknownRevision diag.Code = "T0608"
	// codeNoRepository is a revision of a workspace that is not in a git repository.
	codeNoRepository diag.Code = "T0609"
	// codeAmbiguous is a name that a directory and a revision have.
	codeAmbiguous diag.Code = "T0610"
	// codeNotThere is a revision without the workspace: an error for the side that is looked at, a warning for the
	// one that it is compared with.
	codeNotThere diag.Code = "T0611"
	// codeNoGit is a revision when git is not installed.
	codeNoGit diag.Code = "T0706"
	// codeGit is a failure of git.
	codeGit diag.Code = "T0707"
)

// openRevision opens the revision of the side and finds the workspace in it, at the same path as now, the workspace in
// the working tree. If the revision or the workspace does not exist, it reports that and returns the zero Place.
func (d *Side) openRevision(ctx context.Context, now render.Place) render.Place {
	work.Begin(ctx, "reading "+d.arg.Value)
	repo, err := d.comparison.repository(ctx, now.Dir)
	if err == nil {
		d.tree, err = repo.Open(ctx, d.arg.Value)
	}
	if err != nil {
		d.revisionFault(err)
		return render.Place{}
	}
	// A link on the way may have led to another directory, or be missing from the revision.
	for _, dir := range []string{view.WithoutLinks(d.tree, now.Dir), render.WithoutLinks(now.Dir)} {
		d.prefix = d.tree.FromTop(dir)
		for _, marker := range []string{now.Marker, layout.Workspace, layout.Image} {
			if info, err := view.Stat(d.tree, filepath.Join(dir, marker)); err == nil && !info.IsDir() {
				return render.Place{Dir: dir, Marker: marker, Standalone: marker == layout.Image}
			}
		}
	}
	if err := d.tree.Err(); err != nil {
		d.revisionFault(err)
		return render.Place{}
	}
	f := diag.New(codeNotThere, d.arg.Span, "`"+d.arg.Value+"` has no `"+path.Join(d.prefix, now.Marker)+"`",
		"name a revision that has the workspace")
	if d.isOld {
		f.Severity = diag.Warning
		f.Help = "every cell is shown as added; if the workspace was moved, compare with a directory, such as a " +
			"`git worktree`"
	}
	d.comparison.Report.Add(f)
	return render.Place{}
}

// isRevision reports whether the side's argument, which names a directory, is also a git revision. An explicit path
// such as `./main` never is.
func (d *Side) isRevision(ctx context.Context) bool {
	name := d.arg.Value
	if strings.HasPrefix(name, ".") || strings.HasSuffix(name, "/") || filepath.IsAbs(name) {
		return false
	}
	place, _ := load.FindAround(d.comparison.Workspace, d.comparison.Printer)
	repo, _ := revision.Find(ctx, cmp.Or(place.Dir, "."))
	return isRevision(ctx, repo, name)
}

// fault reports an error about the argument of the side.
func (d *Side) fault(code diag.Code, message, help string, notes ...string) {
	f := diag.New(code, d.arg.Span, message, help)
	f.Notes = notes
	d.comparison.Report.Add(f)
}

// revisionFault reports why there is no such revision, unless that is an interrupt.
func (d *Side) revisionFault(err error) {
	name := "`" + d.arg.Value + "`"
	var unknown *revision.UnknownError
	var failed *revision.GitError
	switch {
	case errors.Is(err, context.Canceled):
	case errors.As(err, &unknown) && unknown.NoMergeBase:
		help := "their histories are unrelated; name revisions that have a common ancestor"
		if unknown.Shallow {
			help = shallowHelp
		}
		d.fault(codeUnknownRevision, "the two ends of `"+unknown.Revision+"` have no merge base", help)
	case errors.As(err, &unknown):
		what := "revision"
		help := unknownHelp(unknown)
		if d.isPositional && d.takesFiles {
			what = "revision or file"
			if near := render.NearFile(os.DirFS("."), unknown.Revision, path.Clean(unknown.Revision)); near != "" {
				help = "did you mean `" + near + "`?"
			}
		}
		d.fault(codeUnknownRevision, "there is no "+what+" `"+unknown.Revision+"`", help)
	case errors.Is(err, revision.ErrNoRepository):
		d.fault(codeNoRepository, "cannot compare with "+name+": the workspace is not in a git repository",
			"name the directory of the other workspace, or work in a clone of its repository")
	case errors.Is(err, revision.ErrNoGit):
		d.fault(codeNoGit, "cannot compare with "+name+": `git` is not installed",
			"install it, or name the directory of the other workspace")
	case errors.As(err, &failed):
		d.fault(codeGit, "`git "+failed.Command+"` failed for "+name,
			"fix the problem that git reports, and run tailor again",
			"git says: "+failed.Message)
	default:
		d.comparison.Report.Add(problem.TempDir(d.arg.Span, err))
	}
}

const shallowHelp = "this is a shallow clone: fetch the history with `git fetch --unshallow`, or set " +
	"`fetch-depth: 0` for `actions/checkout`"

// nearRef returns the branch or tag among refs that name was meant to be, or "". One that merely starts alike is
// another commit, and a comparison with it would leave out images that have changed.
func nearRef(name string, refs []string) string {
	if slices.Contains(refs, "origin/"+name) {
		return "origin/" + name
	}
	const maxTypos = 2
	if near := diag.Nearest(name, refs); diag.Distance(name, near, maxTypos) <= maxTypos {
		return near
	}
	return ""
}

// unknownHelp says what to write instead of a revision that git does not know.
func unknownHelp(e *revision.UnknownError) string {
	near := nearRef(e.Revision, e.Names)
	branch, isRemote := strings.CutPrefix(e.Revision, "origin/")
	info, err := os.Stat(e.Revision)
	isRange, _ := regexp.MatchString(`[^/.]\.\.[^/.]`, e.Revision)
	switch {
	case e.Empty:
		return "the repository has no commit yet"
	case err == nil && !info.IsDir():
		return "it is a file: name the directory of a workspace; `tailor affected FILE` lists the cells that use a file"
	case layout.IsWorkspaceDir(e.Revision):
		return "to compare with the workspace in that directory, write `" + e.Revision + "/`"
	case isRange:
		return "name one revision; `tailor diff " + e.Revision + "` compares both"
	case near != "":
		return "did you mean `" + near + "`?"
	case isRemote && !strings.ContainsAny(branch, "~^@:"):
		return "this clone does not have the branch: run `git fetch origin " +
			shell.Quote(branch+":refs/remotes/"+e.Revision) + "`, or set `fetch-depth: 0` for `actions/checkout`"
	case e.Shallow:
		return shallowHelp
	}
	return "name a commit, a branch, a tag, or the directory of a workspace"
}

// warnOfSubmodules reports the submodules that are empty in a revision.
func (d *Side) warnOfSubmodules() {
	for _, name := range d.tree.Unavailable {
		f := diag.Warn(render.CodeSubmodule, d.arg.Span,
			"the commit of the submodule `"+name+"` in `"+d.arg.Value+"` is not in this clone, so the submodule is "+
				"treated as empty",
			"run `git submodule update --init --recursive`, and fetch the history of the submodule")
		if !d.report.Off[f.Code] {
			d.comparison.Report.Add(f)
		}
	}
}

// codeBroken is the warning about an earlier revision with errors.
const codeBroken diag.Code = "T0859"

// ignoreBrokenRevision treats an earlier revision that has errors as having no cells, and adds a warning, provided that
// now, the report of the other side, has no errors. A commit cannot be corrected, and the change that repairs it must
// pass.
func (d *Side) ignoreBrokenRevision(now *diag.Report) {
	if d.tree == nil || d.report.Errors() == 0 || now.Errors() > 0 {
		return
	}
	part := d.part()
	part.Printer.Format = diag.Short
	part.List = part.List[:1]
	var first strings.Builder
	_ = diag.Print(&first, part) // a Builder does not fail
	note := diag.Warn(codeBroken, d.arg.Span,
		"`"+d.arg.Value+"` does not render, so all cells are treated as new or affected", "")
	note.Notes = []string{strings.TrimSpace(first.String())}
	d.notes = append(d.notes, note)
	d.report = diag.Report{}
	d.selectionFaults = diag.Report{}
	d.Plan = nil
	d.Cells = nil
}

// repository finds the repository around the workspace of the run, once.
func (s *Comparison) repository(ctx context.Context, dir string) (_ *revision.Repository, err error) {
	if s.repo == nil {
		s.repo, err = revision.Find(ctx, dir)
	}
	return s.repo, err
}
