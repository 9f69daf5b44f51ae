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

	"tailor/internal/source"
	"tailor/internal/subprocess"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/diff"
	"tailor/render/internal/checkwith"
	"tailor/render/internal/compare"
	"tailor/render/internal/load"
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
func Report(ctx context.Context, o Options, options ReportOptions) ([]byte, Diagnostics) {
	r := newRun(ctx, o)
	page, err := r.reportPage(options)
	return finish(r, page, err)
}

// reportPage has the steps of [Report].
func (r *run) reportPage(o ReportOptions) ([]byte, error) {
	content, err := r.renderForPage(o.From)
	if err != nil {
		return nil, err
	}
	var page []byte
	failure, err := work.Await(r.ctx, "generating the page", func() (err error) {
		page, err = content.html()
		return err
	})
	switch {
	case err != nil || failure != nil:
		return nil, cmp.Or(err, failure)
	case page == nil:
		r.usageError(r.Origin, "no selected cell has a config to report on", "select an image without `operation: convert`")
	case o.Output != "":
		if err := output.PrivatePage(o.Output, page, withheldPermissions(content.plan)); err != nil {
			return nil, err
		}
		r.Notify("wrote " + shownPath(o.Output))
		if o.Open {
			r.openInBrowser(o.Output)
		}
	}
	return page, nil
}

// pageContent is what the page of a report shows.
type pageContent struct {
	plan       *render.Plan
	renderings []render.Rendering
	printPath  func(*source.File) string
	from, to   *compare.Side // nil unless the page shows what changed
}

// renderForPage renders the selected cells, and the revision or directory from too, unless that is empty.
func (r *run) renderForPage(from render.Arg) (*pageContent, error) {
	if from.Value == "" {
		r.checkShard()
		if err := runSteps(r.open, r.planCells); err != nil {
			return nil, err
		}
		content := &pageContent{plan: r.plan, renderings: r.plan.Render(), printPath: r.printer.Path}
		r.report.Add(load.IgnoredIncludes(r.ctx, r.plan, "the report")...)
		return content, r.stopIfFailed()
	}
	old, now, err := r.openOtherSides().Since(r.ctx, from)
	if err != nil || r.failed() {
		return nil, cmp.Or(err, errReported)
	}
	r.otherSides.WarnOfIgnored(r.ctx, "the report")
	content := &pageContent{plan: now.Plan, renderings: renderingsOf(now.Cells), printPath: now.Path, from: old, to: now}
	return content, r.stopIfFailed()
}

// html returns the page, or nil if no cell has a config.
func (c *pageContent) html() ([]byte, error) {
	var before []render.Rendering
	if c.from != nil {
		before = renderingsOf(c.from.Cells)
	}
	data := report.Gather(c.plan, c.renderings, before, c.printPath)
	if c.from != nil {
		if err := data.Compare(diff.Compare(c.from.Side, c.to.Side), c.renderings); err != nil {
			return nil, err
		}
	}
	if len(data.Images) == 0 {
		return nil, nil
	}
	data.Title = filepath.Base(c.plan.Workspace().Dir())
	return data.Page()
}

// withheldPermissions returns the permissions that a page lacks because a source that it may quote is private.
func withheldPermissions(plan *render.Plan) (bits fs.FileMode) {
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

// openInBrowser opens a page in the browser of the user.
func (r *run) openInBrowser(name string) {
	cmd := subprocess.Command{"xdg-open", name}
	if runtime.GOOS == "darwin" {
		cmd[0] = "open"
	}
	if err := exec.CommandContext(r.ctx, cmd[0], cmd[1]).Run(); err != nil {
		d := checkwith.NoProgram(r.Origin.File.Find("--open"), cmd, err)
		d.Help = "open `" + shownPath(name) + "` in a browser yourself"
		r.report.Add(d)
	}
}
