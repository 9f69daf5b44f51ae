package engine

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/jobs"
)

// workspaceFlag returns the arguments that name the workspace, for another run of tailor.
func (r *run) workspaceFlag() string {
	if r.Workspace.Value == "" {
		return ""
	}
	return "--manifest " + shell.Quote(r.Workspace.Value)
}

// jobFlags returns the arguments that every job gets: the workspace and the overrides. A `$` in a value is followed by
// empty quotes, because GitLab and Azure Pipelines fill in `$NAME` or `$(NAME)` before a shell sees the text.
func (r *run) jobFlags() string {
	flags := append(make([]string, 0, 1+2*len(r.Set)), r.workspaceFlag())
	for _, arg := range r.Set {
		flags = append(flags, "--set", strings.ReplaceAll(shell.Quote(arg.Value), "$", "$''"))
	}
	return strings.TrimSpace(strings.Join(flags, " "))
}

// warnOfQuotes warns if the path of the workspace needs shell quoting, because the arguments of a job can then not be
// split at blanks.
func (r *run) warnOfQuotes() {
	if strings.Contains(r.workspaceFlag(), "'") {
		r.report.Add(diag.Warn(render.CodeQuotedArgs, r.Workspace.Span,
			"this path needs quotes in the arguments of the jobs",
			"run this command and the jobs in the directory of the workspace, without `--manifest`"))
	}
}

// argsToSelect returns arguments that select exactly cells and need no git history; ok is false if it finds none. cells
// are all cells of the run if isAll is true, and otherwise have one architecture.
func (r *run) argsToSelect(cells []jobs.Job, isAll bool) (args string, ok bool) {
	typed := r.Selection()
	if isAll && !typed.Partial {
		return selectionFlags(typed), true
	}
	if !isAll {
		typed.Select = append(slices.Clip(typed.Select), Word(matrix.ArchAxis+"="+cells[0].Arch))
	}
	for _, selection := range []render.Selection{typed, enclosingSelection(cells)} {
		if r.selectsExactly(selection, cells) {
			return selectionFlags(selection), true
		}
	}
	return "", false
}

// enclosingSelection returns a narrow selection that includes cells: their images, and their values of the axes
// that all of them have.
func enclosingSelection(cells []jobs.Job) (s render.Selection) {
	values := map[string][]string{}
	count := map[string]int{}
	seen := map[matrix.Pair]bool{}
	for i, c := range cells {
		if i == 0 || c.Image != cells[i-1].Image {
			s.Names = append(s.Names, Word(c.Image))
		}
		for _, pair := range c.Axes {
			count[pair.Axis]++
			if !seen[pair] {
				seen[pair] = true
				values[pair.Axis] = append(values[pair.Axis], pair.Value)
			}
		}
	}
	var pins []string
	for _, pair := range cells[0].Axes {
		if count[pair.Axis] == len(cells) && pair.Axis != matrix.ArchAxis {
			pins = append(pins, pair.Axis+"="+strings.Join(values[pair.Axis], ","))
		}
	}
	s.Select = Words(strings.Join(append(pins, matrix.ArchAxis+"="+cells[0].Arch), ","))
	return s
}

// selectsExactly reports whether selection selects cells and no others. It has to try: a further condition can select
// more, because it brings back cells with `skip`.
func (r *run) selectsExactly(selection render.Selection, cells []jobs.Job) bool {
	o := Options{
		Workspace: r.Workspace, Names: selection.Names, Cells: selection.Slugs, Select: selection.Select, Set: r.Set,
	}
	got, problems := Jobs(r.ctx, o, JobOptions{})
	return problems.Err() == nil && slices.EqualFunc(got, cells, func(a, b jobs.Job) bool { return a.Slug == b.Slug })
}

// selectionFlags returns the arguments for a selection.
func selectionFlags(s render.Selection) string {
	flags := make([]string, 0, 2*len(s.Select)+2*len(s.Slugs))
	for _, arg := range s.Select {
		flags = append(flags, "--select", arg.Value)
	}
	for _, arg := range s.Slugs {
		flags = append(flags, "--cell", arg.Value)
	}
	names := source.Values(s.Names)
	if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(name, "-") }) {
		flags = append(flags, "--")
	}
	return shell.Join(append(flags, names...))
}
