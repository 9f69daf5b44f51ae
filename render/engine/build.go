package engine

import (
	"cmp"
	"context"
	"io"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/work"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/build"
	"tailor/render/internal/commands"
	"tailor/render/internal/task"
)

// BuildOptions are the options of [Build]. Paths start at the current directory.
type BuildOptions struct {
	// Images is the directory for the images, by default `artifacts` in the root of the workspace. Logs is the one for
	// their logs, by default `.logs` in Images.
	Images, Logs string
	// Program starts Image Customizer, by default `imagecustomizer`. It is text for a shell.
	Program render.Arg
	// Extra are arguments for every call. The names of each cell, such as `${arch}`, are filled in.
	Extra []render.Arg
	// Arch is the architecture as which Program runs Image Customizer, by default that of this machine. Cells of another
	// one are left out, unless the selection names them or has a condition on `arch`.
	Arch string
	// Jobs is how many images are built at once, at least one.
	Jobs int
	// Force builds current images too. DryRun writes nothing, and only finds out which images are outdated.
	Force, DryRun bool
	// Log, if set, gets the log of each build. With several Jobs it gets each log in one piece, when the build ends.
	Log io.Writer
	// Warned, if set, gets the warnings about the workspace before the first build starts. Build then does not return
	// them.
	Warned func(Diagnostics)
	// Changed, if set, is called when an image turns out to be current, or outdated in a dry run, and when its build
	// starts and ends. It is never called concurrently.
	Changed func(BuildResult)
}

// BuildResult describes an image. Its fields are Slug, Output, which is its path, State, Size in bytes, and the
// Duration of its build.
type BuildResult = build.Result

// BuildState says what happened to an image. As a string, it is a word for people.
type BuildState = build.State

// The states of an image.
const (
	// ImageCurrent is up to date.
	ImageCurrent = build.Current
	// ImageOutdated would be built, but for DryRun.
	ImageOutdated = build.Outdated
	// ImageBuilding is being built. Only [BuildOptions.Changed] sees this state.
	ImageBuilding = build.Building
	// ImageBuilt was built.
	ImageBuilt = build.Built
	// ImageFailed could not be built. The diagnostics say why.
	ImageFailed = build.Failed
	// ImageNotStarted was left alone after a failure.
	ImageNotStarted = build.NotStarted
)

// Build renders the selected cells and their parents, and runs Image Customizer for each image that is not current,
// parents first. It returns a result for each image, also if one fails. When the context ends, Build stops the
// running builds and removes their unfinished images.
func Build(ctx context.Context, o Options, b BuildOptions) ([]BuildResult, Diagnostics) {
	options := build.Options{
		Jobs: b.Jobs, Force: b.Force, DryRun: b.DryRun, Logs: b.Logs, Log: b.Log, Changed: b.Changed, Program: b.Program,
	}
	options.Program.Value = cmp.Or(strings.TrimSpace(b.Program.Value), ic.Program)
	if b.Changed == nil {
		options.Changed = func(BuildResult) {}
	}
	list, found := call(ctx, o, func(ctx context.Context, s *run) (*CallList, error) {
		c := CommandOptions{Images: b.Images, Program: b.Program.Value, Extra: b.Extra, Arch: b.Arch}
		s.checkPrintable(c)
		s.onlyArch = cmp.Or(commands.ArchIn(b.Arch), runtime.GOARCH)
		return withPlan(ctx, s, func(w *render.Workspace, plan *render.Plan) (*CallList, error) {
			c.Configs, c.Images = task.OutputDir(w), cmp.Or(c.Images, task.FromRoot(w, layout.DefaultImages))
			options.Images, options.ContainerHelp = c.Images, commands.ContainerHelp(w)
			return s.renderForBuild(ctx, w, plan, c, b.DryRun)
		})
	})
	explainRenderFlags(found)
	if list == nil || found.Err() != nil {
		return nil, found
	}
	if b.Warned != nil {
		b.Warned(found)
		found = Diagnostics{}
	}
	results, failures := call(ctx, o, func(ctx context.Context, s *run) ([]BuildResult, error) {
		results := build.Run(ctx, list, options, &s.Report)
		work.Begin(ctx, "")
		return results, ctx.Err()
	})
	return results, Diagnostics{parts: append(found.parts, failures.parts...), ended: failures.ended}
}

// renderForBuild renders a plan with its parents, and returns the calls. It writes the configs only if every cell can
// be built.
func (s *run) renderForBuild(
	ctx context.Context, w *render.Workspace, plan *render.Plan, c CommandOptions, dryRun bool,
) (*CallList, error) {
	d := s.newDelivery("render", RenderOptions{Brief: true})
	if dryRun {
		d.Mode = DryRun
	}
	if !d.checkOutputLink(w) {
		return nil, nil
	}
	o := bundle.Options{
		OutputDir: c.Configs, NoAssets: w.Settings.NoAssets,
		Trees: true, Conversions: true, WithParents: true, ForBuild: true, Brief: true,
	}
	b, err := s.collectAndLint(ctx, w, plan, o)
	if b == nil {
		return nil, err
	}
	defer b.Close()
	planner := commands.New(w, plan, commands.Options(c))
	planner.RefuseUnsigned = true
	list := planner.List(b, &s.Report)
	if list == nil {
		return nil, nil
	}
	b.Configs = slices.DeleteFunc(slices.Clone(b.Configs), func(c bundle.Config) bool { return c.Cell.Image.Converts() })
	_, err = d.deliverBundle(ctx, w, plan, b, o)
	return list, err
}

// explainRenderFlags adds a note to each help that offers a flag of `tailor render`: for a build, `--force` has another
// meaning, and there is no `--output-dir`.
func explainRenderFlags(found Diagnostics) {
	for _, part := range found.parts {
		for i, d := range part.List {
			if strings.Contains(d.Help, "`--force`") || strings.Contains(d.Help, "`--output-dir") {
				part.List[i].Notes = append(part.List[i].Notes, "the flags in the help are those of `tailor render`")
			}
		}
	}
}

// keepArch removes the cells of other architectures than s.onlyArch from a plan, unless the selection names them or has
// a condition on `arch`.
func (s *run) keepArch(w *render.Workspace, plan *render.Plan) {
	conditions, _ := matrix.ParseSelect(s.Select) // the plan has reported the faults
	isArch := func(a matrix.Axis) bool { return a.Name == matrix.ArchAxis }
	if len(s.Cells) > 0 || slices.ContainsFunc(conditions, isArch) || !s.OK() {
		return
	}
	named, others, otherArch := map[string]bool{}, map[string]bool{}, ""
	for _, name := range s.Names {
		named[w.Slug(name.Value)] = true
	}
	for _, c := range plan.Cells {
		for _, o := range c.Outputs {
			if c.Arch != s.onlyArch && !named[o.Slug] {
				others[o.Slug], otherArch = true, c.Arch
			}
		}
	}
	if len(others) == 0 {
		return
	}
	plan.Keep(func(slug string) bool { return !others[slug] })
	plan.Partial = true
	selectThem := "`--select " + matrix.ArchAxis + "=" + otherArch + "`"
	if len(plan.Cells) == 0 && s.ChangedSince.Value == "" {
		s.Report.Add(diag.New(render.CodeEmptySelection, s.Origin,
			"no selected cell is for "+s.onlyArch+", which Image Customizer runs as",
			"build them on an "+otherArch+" machine, or add "+selectThem+" if Image Customizer runs under emulation"))
		return
	}
	s.Notify("leaving out " + diag.Count(len(others), otherArch+" cell") + "; select them with " + selectThem)
}
