package compare

import (
	"cmp"
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/revision"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/load"
	"tailor/render/internal/problem"
)

// positionalArgs classifies the positional arguments of `tailor diff` and `tailor affected`, which may be revisions,
// directories and files as well as images and cells.
type positionalArgs struct {
	sides   []render.Arg // revisions, ranges of them, and directories of other workspaces
	files   []string     // paths from the root of the workspace, also of directories in it
	unknown []render.Arg // kept in the selection: the other workspace may have an image of that name
	slugs   int          // number of slugs left in the selection

	takesFiles bool                // the command accepts files as arguments
	fileArgs   []render.Arg        // files as they were typed
	deleted    map[string][]string // those of files that are deleted, by the last revision that has them
	refs       []string            // branches and tags to suggest, if there are unknown arguments
	isShallow  bool                // there are unknown arguments, and the clone is shallow
}

// classifyArgs removes the revisions, directories and files from s.Selection.Names and returns them. If c names a side,
// with --from or --to, all names stay in the selection.
func (s *Comparison) classifyArgs(ctx context.Context, c Range, takesFiles bool) positionalArgs {
	out := positionalArgs{takesFiles: takesFiles, deleted: map[string][]string{}}
	if c.From.Value+c.To.Value != "" || len(s.Selection.Names) == 0 {
		return out
	}
	place, err := load.FindAround(s.Workspace, s.Printer)
	if err != nil { // the error is reported later, unless both sides are other workspaces
		out.sides = s.Selection.Names
		s.Selection.Names = nil
		return out
	}
	w, err := render.OpenContext(ctx, place, render.OpenOptions{}, nil)
	if err != nil {
		return out
	}
	defer w.Close()
	repo, _ := s.repository(ctx, place.Dir)
	s.Selection.Names = slices.DeleteFunc(slices.Clone(s.Selection.Names), func(word render.Arg) bool {
		return !out.classify(ctx, word, w, repo)
	})
	s.Selection.Names = out.withSlugs(s.Selection.Names, w)
	if len(out.unknown) > 0 && repo != nil {
		out.refs, _ = repo.RefNames(ctx)
		out.isShallow = repo.IsShallow(ctx)
	}
	return out
}

// withSlugs returns names with the file names of configs replaced by their slugs, and counts the slugs. If a side was
// named and all file arguments are configs, these are added to names too.
func (w *positionalArgs) withSlugs(names []render.Arg, ws *render.Workspace) []render.Arg {
	if len(w.sides) > 0 && !slices.ContainsFunc(w.fileArgs, func(word render.Arg) bool { return !ws.Knows(word.Value) }) {
		names = append(names, w.fileArgs...)
		w.files = nil
	}
	for i, word := range names {
		if ws.Image(word.Value) == nil && ws.Knows(ws.Slug(word.Value)) {
			names[i].Value = ws.Slug(word.Value)
			w.slugs++
		}
	}
	return names
}

// classify reports whether word stays in the selection, because it is an image or a cell, or could be one in the other
// workspace. Otherwise it adds word to w.sides or w.files.
func (w *positionalArgs) classify(
	ctx context.Context, word render.Arg, ws *render.Workspace, repo *revision.Repository,
) bool {
	name := word.Value
	if isImageOrSlug(ws, name) {
		return true
	}
	isName := matrix.ValidImageName(strings.ReplaceAll(name, "_", "-")) && !strings.Contains(name, "..")
	file, isThere := fileOf(ws.Dir(), name)
	isPath := w.takesFiles && isThere && strings.Contains(name, "/") // avoids a call of git for each of hundreds of files
	switch {
	case !isPath && isRevision(ctx, repo, name):
		w.sides = append(w.sides, word)
	case w.takesFiles && (isThere || w.addDeleted(ctx, repo, file, ws.Marker())):
		w.files = append(w.files, file)
		w.fileArgs = append(w.fileArgs, word)
	case mayBeCell(ws, name, isName):
		return true
	case !isName: // a directory, or a revision that does not exist
		w.sides = append(w.sides, word)
	default:
		w.unknown = append(w.unknown, word)
		return true
	}
	return false
}

// addDeleted adds file, which does not exist, to w.deleted if the history of repo has it, and reports whether it does.
// marker is the file that defines the workspace.
func (w *positionalArgs) addDeleted(ctx context.Context, repo *revision.Repository, file, marker string) bool {
	if repo == nil {
		return false
	}
	last := repo.LastWith(ctx, path.Join(repo.Prefix, file))
	if last != "" && repo.Has(ctx, last, path.Join(repo.Prefix, marker)) { // otherwise it is older than the workspace
		w.deleted[last] = append(w.deleted[last], file)
	}
	return last != ""
}

func isImageOrSlug(ws *render.Workspace, word string) bool {
	return ws.Image(word) != nil || !layout.IsYAML(word) && ws.Knows(word)
}

// mayBeCell reports whether a word is the file name of a config, or looks like the slug of a cell that is gone.
func mayBeCell(ws *render.Workspace, word string, isName bool) bool {
	return layout.IsYAML(word) && ws.ImageOf(word) != nil || isName && ws.Slug(word) != ""
}

func isRevision(ctx context.Context, repo *revision.Repository, name string) bool {
	if repo == nil {
		return false
	}
	_, err := repo.Resolve(ctx, name)
	return err == nil
}

// fileOf returns the path of a file from the root of a workspace, and whether it is there. A directory of the workspace
// stands for the files in it.
func fileOf(root, name string) (file string, isThere bool) {
	abs, _ := filepath.Abs(name)
	file, _ = filepath.Rel(root, abs)
	info, err := os.Stat(name)
	return file, err == nil && (!info.IsDir() || filepath.IsLocal(file))
}

// setSides sets the two sides to compare. One revision or directory is the old side, two of them or a range are both.
func (w positionalArgs) setSides(from, to *Side) {
	ends := make([]render.Arg, 0, 2*len(w.sides))
	for _, word := range w.sides {
		ends = append(ends, splitRange(word)...)
	}
	for i, d := range []*Side{from, to} {
		d.isPositional = len(ends) > 0
		d.takesFiles = w.takesFiles
		if i < len(ends) {
			d.arg = ends[i]
		}
	}
	if len(ends) > 2 {
		last := w.sides[len(w.sides)-1]
		from.comparison.Report.Add(problem.Usage(last.Span,
			"unexpected argument `"+last.Value+"`: only two sides can be compared",
			"name two revisions or directories, or one range"))
	}
}

// splitRange returns the two ends of a range, or word alone if it is not one. A range is `A..B`, or `A...B` to start at
// the merge base. An empty A means HEAD, and an empty B the working tree.
func splitRange(word render.Arg) []render.Arg {
	a, b, isRange := strings.Cut(word.Value, "..")
	if !isRange || a+b == "" || strings.HasSuffix(a, "/") || strings.HasPrefix(b, "/") { // a path
		return []render.Arg{word}
	}
	a = cmp.Or(a, "HEAD")
	if rest, parted := strings.CutPrefix(b, "."); parted {
		a, b = word.Value, rest
	}
	return []render.Arg{{Value: a, Span: word.Span}, {Value: b, Span: word.Span}}
}

// rewordUnknown rewrites, in place, the errors about unknown images and cells, to say that the argument is not a
// revision or a file either. It returns faults.
func (w positionalArgs) rewordUnknown(faults []diag.Diagnostic) []diag.Diagnostic {
	for i, f := range faults {
		name := f.Primary().Span.Text()
		isIt := func(word render.Arg) bool { return word.Value == name }
		if f.Code != render.CodeUnknownName || !slices.ContainsFunc(w.unknown, isIt) {
			continue
		}
		faults[i].Message = "`" + name + "` is not an image, a cell or a revision"
		if w.takesFiles {
			faults[i].Message = "`" + name + "` is not an image, a cell, a revision or a file"
		}
		if near := nearRef(name, w.refs); near != "" {
			faults[i].Help = "did you mean `" + near + "`?"
		} else if w.isShallow && !strings.HasPrefix(f.Help, "did you mean") {
			faults[i].Help += "; if you meant a revision, " + shallowHelp
		}
		if relpath.IsDir(name) && layout.IsWorkspaceDir(name) {
			faults[i].Help = "to compare with the workspace in that directory, write `./" + name + "`"
		}
	}
	return faults
}
