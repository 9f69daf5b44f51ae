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

// words sorts the names on the line of `tailor diff` and `tailor affected` that select no cells.
type words struct {
	sides   []render.Arg // revisions, ranges of them, and directories of other workspaces
	files   []string     // paths from the root of the workspace, also of directories in it
	unknown []render.Arg // these stay on the line: the other workspace may have an image of that name
	slugs   int          // how many stay on the line

	takesFiles bool
	fileWords  []render.Arg // files as they were typed
	refs       []string     // branches and tags, if there are unknown words
}

// sortWords takes the names that select nothing from the line. With --from or --to all names select.
func (s *Comparison) sortWords(ctx context.Context, c Range, takesFiles bool) words {
	out := words{takesFiles: takesFiles}
	if c.From.Value+c.To.Value != "" || len(s.Selection.Names) == 0 {
		return out
	}
	place, err := load.FindAround(s.Workspace, s.Printer)
	if err != nil { // as is reported later, unless both sides are other workspaces
		out.sides, s.Selection.Names = s.Selection.Names, nil
		return out
	}
	w, err := render.OpenContext(ctx, place, render.OpenOptions{}, nil)
	if err != nil {
		return out
	}
	defer w.Close()
	repo, _ := s.repository(ctx, place.Dir)
	s.Selection.Names = slices.DeleteFunc(slices.Clone(s.Selection.Names), func(word render.Arg) bool {
		return !out.selects(ctx, word, w, repo)
	})
	s.Selection.Names = out.withSlugs(s.Selection.Names, w)
	if len(out.unknown) > 0 && repo != nil {
		out.refs, _ = repo.RefNames(ctx)
	}
	return out
}

// withSlugs returns the names with slugs in place of the file names of configs, and counts the slugs. Beside a side to
// compare with, files that are configs select their cells too.
func (w *words) withSlugs(names []render.Arg, ws *render.Workspace) []render.Arg {
	if len(w.sides) > 0 && !slices.ContainsFunc(w.fileWords, func(word render.Arg) bool { return !ws.Knows(word.Value) }) {
		names, w.files = append(names, w.fileWords...), nil
	}
	for i, word := range names {
		if ws.Image(word.Value) == nil && ws.Knows(ws.Slug(word.Value)) {
			names[i].Value = ws.Slug(word.Value)
			w.slugs++
		}
	}
	return names
}

// selects reports whether a word is an image or a cell, or could be one of the other workspace. Others are kept.
func (w *words) selects(ctx context.Context, word render.Arg, ws *render.Workspace, repo *revision.Repository) bool {
	name := word.Value
	if isImageOrSlug(ws, name) {
		return true
	}
	isName := matrix.ValidImageName(strings.ReplaceAll(name, "_", "-")) && !strings.Contains(name, "..")
	file, isThere := fileOf(ws.Dir(), name)
	isPath := w.takesFiles && isThere && strings.Contains(name, "/") // of hundreds of files git is asked nothing
	switch {
	case !isPath && isRevision(ctx, repo, name):
		w.sides = append(w.sides, word)
	case w.takesFiles && (isThere || repo != nil && repo.InHistory(ctx, path.Join(repo.Prefix, file))):
		w.files, w.fileWords = append(w.files, file), append(w.fileWords, word)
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
func (w words) setSides(from, to *Side) {
	ends := make([]render.Arg, 0, 2*len(w.sides))
	for _, word := range w.sides {
		ends = append(ends, endsOf(word)...)
	}
	for i, d := range []*Side{from, to} {
		d.isWord, d.takesFiles = len(ends) > 0, w.takesFiles
		if i < len(ends) {
			d.arg = ends[i]
		}
	}
	if len(ends) > 2 {
		last := w.sides[len(w.sides)-1]
		from.run.Report.Add(problem.Usage(last.Span, "`"+last.Value+"` is one too many to compare",
			"name two revisions or directories, or one range"))
	}
}

// endsOf returns the ends of a range, or another word alone. The range is `A..B`, or `A...B` from where the two parted.
// Without A it starts at HEAD, and without B it ends with the working tree.
func endsOf(word render.Arg) []render.Arg {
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

// explain makes errors about unknown images and cells say what else the words could be.
func (w words) explain(faults []diag.Diagnostic) []diag.Diagnostic {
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
		faults[i].Help = diag.Suggest(name, w.refs, f.Help)
		if relpath.IsDir(name) {
			faults[i].Help = "write `./" + name + "` for the workspace in the directory"
		}
	}
	return faults
}
