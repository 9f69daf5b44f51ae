package engine

import (
	"cmp"
	"context"
	"io/fs"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"

	"tailor/internal/subprocess"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/diff"
	"tailor/render/internal/checkwith"
	"tailor/render/internal/task"
	"tailor/render/output"
	"tailor/render/report"
)

// ReportOptions are the options of [Report].
type ReportOptions struct {
	// From, if set, is a revision or a directory. The page then shows what changed too.
	From render.Arg
	// Output, if set, is the file for the page. Only a page that tailor wrote is replaced.
	Output string
	// Open opens that file in the browser of the user.
	Open bool
}

// Report returns a page of HTML that shows how the selected cells differ, and why.
func Report(ctx context.Context, o Options, r ReportOptions) ([]byte, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) ([]byte, error) {
		if r.From.Value != "" {
			return s.reportChanges(ctx, r)
		}
		return withPlan(ctx, s, func(_ *render.Workspace, plan *render.Plan) ([]byte, error) {
			renderings := plan.Render()
			if !s.OK(task.IgnoredIncludes(ctx, plan, "the report")...) {
				return nil, nil
			}
			return s.page(ctx, r, plan, func() (*report.Data, error) {
				return report.Gather(plan, renderings, nil, s.Printer.Path), nil
			})
		})
	})
}

// reportChanges makes a page that shows what changed too.
func (s *run) reportChanges(ctx context.Context, r ReportOptions) ([]byte, error) {
	from, to, err := s.sides.Since(ctx, r.From)
	if err != nil || !s.OK() {
		return nil, err
	}
	s.sides.WarnOfIgnored(ctx, "the report")
	if !s.OK() {
		return nil, nil
	}
	return s.page(ctx, r, to.Plan, func() (*report.Data, error) {
		renderings := renderingsOf(to.Cells)
		data := report.Gather(to.Plan, renderings, renderingsOf(from.Cells), to.Path)
		err := data.Compare(diff.Compare(from.Side, to.Side), renderings)
		return data, err
	})
}

// page makes the page about a plan, and writes it where the options say.
func (s *run) page(
	ctx context.Context, r ReportOptions, plan *render.Plan, gather func() (*report.Data, error),
) ([]byte, error) {
	var content []byte
	failure, err := work.Await(ctx, "making the page", func() error {
		data, err := gather()
		if err == nil && len(data.Images) > 0 {
			data.Title = filepath.Base(plan.Workspace().Dir())
			content, err = data.Page()
		}
		return err
	})
	switch {
	case err != nil || failure != nil:
		return nil, cmp.Or(err, failure)
	case content == nil:
		s.Misuse(s.Origin, "no selected cell has a config to report on", "select an image without `operation: convert`")
	case r.Output != "":
		if err := output.PrivatePage(r.Output, content, withheld(plan)); err != nil {
			return nil, err
		}
		s.Notify("wrote " + shownPath(r.Output))
		if r.Open {
			s.browse(ctx, r.Output)
		}
	}
	return content, nil
}

// withheld returns the permissions that a page lacks because a source that it may quote is private.
func withheld(plan *render.Plan) (bits fs.FileMode) {
	files := []string{plan.Workspace().Marker()}
	for _, img := range plan.Images() {
		files = append(append(files, img.Path), slices.Concat(img.Included())...)
		for _, f := range img.Fragments {
			files = append(files, path.Join(img.Dir, f.Path))
		}
	}
	for _, name := range files {
		if info := plan.Workspace().Info(name); info != nil {
			bits |= view.Withheld(info.Mode())
		}
	}
	return bits
}

// renderingsOf returns the cells that have a config.
func renderingsOf(cells []diff.Cell) []render.Rendering {
	var out []render.Rendering
	for _, c := range cells {
		if !c.Cell.Image.Converts() {
			out = append(out, c.Rendering)
		}
	}
	return out
}

// browse opens a page in the browser of the user.
func (s *run) browse(ctx context.Context, name string) {
	cmd := subprocess.Command{"xdg-open", name}
	if runtime.GOOS == "darwin" {
		cmd[0] = "open"
	}
	if err := exec.CommandContext(ctx, cmd[0], cmd[1]).Run(); err != nil {
		d := checkwith.NoProgram(s.Origin.File.Find("--open"), cmd, err)
		d.Help = "open `" + shownPath(name) + "` in a browser yourself"
		s.Report.Add(d)
	}
}
