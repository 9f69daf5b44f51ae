package engine

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/watch"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/load"
)

// codeWatch is a directory that cannot be watched.
const codeWatch diag.Code = "T0709"

// Round is one rendering of [Watch].
type Round struct {
	// Rendered may be nil after an error.
	Rendered    *Rendered
	Diagnostics Diagnostics
	// Root is the directory of the workspace.
	Root string
	// Changed are the paths that changed since the round before, and Sources those of them that tailor read. All are
	// absolute. Lost is true if the system dropped some.
	Changed, Sources []string
	Lost             bool
}

// watchState is what the last rendering without errors read and wrote. The paths are absolute.
type watchState struct {
	root      string          // of the workspace
	sources   []string        // sorted
	assetDirs map[string]bool // directories in which any new file may be an input, even a hidden one
	out       string          // the output directory, whose events are ignored; "" if it contains inputs
}

// Watch calls [Render], and again after each burst of changes, and hands each round to see. It ends with ctx, after an
// error in the options, or if a directory cannot be watched.
func Watch(ctx context.Context, o Options, options RenderOptions, see func(Round)) Diagnostics {
	r := newRun(ctx, o)
	place, err := load.FindAround(r.Workspace, &r.printer)
	if err == nil {
		if err = r.watch(&watchState{root: place.Dir}, options, see); err != nil {
			err = watchFault(place.Dir, err)
		}
	}
	_, problems := finish(r, place, err)
	return problems
}

// watch renders after each burst of changes. The error is that of the context, or says what cannot be watched.
func (r *run) watch(v *watchState, options RenderOptions, see func(Round)) error {
	ctx := r.ctx
	w, err := watch.New(v.ignores)
	if err != nil {
		return err
	}
	defer w.Close()
	if err := w.AddTree(v.root); err != nil { // before the first rendering, to miss no change
		return err
	}
	var burst watch.Burst
	for first := true; ; first = false {
		round := Round{Root: v.root, Changed: burst.Paths, Lost: burst.Lost}
		before := v.sources
		round.Rendered, round.Diagnostics = Render(ctx, r.Options, options)
		for _, d := range round.Diagnostics.Errors() {
			if at := d.Primary().Span.File; first && at != nil && at.Kind == source.CommandLine {
				r.report.Add(d) // saving a file does not help
			}
		}
		if ctx.Err() != nil || r.failed() {
			return ctx.Err()
		}
		if err := v.updateWatches(w, round.Rendered); err != nil {
			return err
		}
		round.Sources = sourcesIn(burst, slices.Concat(v.sources, before))
		work.Begin(ctx, "")
		if see != nil {
			see(round)
		}
		if burst, err = w.Next(ctx); err != nil {
			return err
		}
	}
}

// updateWatches makes w watch the directories of the inputs of r, and not its output directory. If r is nil, it uses
// those of the last successful rendering. This is needed because some sources are hidden, or outside the workspace.
func (v *watchState) updateWatches(w *watch.Watcher, r *Rendered) error {
	if r != nil {
		v.out = ""
		v.recordInputs(r.inputs)
		if !r.overlaps {
			v.out, _ = filepath.Abs(r.Dir)
		}
	}
	if v.out != "" {
		w.Forget(v.out)
	}
	dirs := map[string]bool{}
	maps.Copy(dirs, v.assetDirs)
	for _, name := range v.sources {
		dirs[filepath.Dir(name)] = true
	}
	for dir := range dirs {
		if err := w.Add(dir); err != nil && !errors.Is(err, fs.ErrPermission) {
			return err
		}
	}
	return nil
}

// recordInputs stores the inputs of a rendering. It adds the target of each symbolic link, because editing the target
// raises no event for the link.
func (v *watchState) recordInputs(in inputs) {
	v.sources = slices.Clone(in.files)
	v.assetDirs = map[string]bool{}
	for _, name := range in.files {
		if _, err := os.Readlink(name); err == nil {
			v.sources = append(v.sources, render.WithoutLinks(name))
		}
	}
	slices.Sort(v.sources)
	for _, dir := range in.assetDirs {
		v.assetDirs[dir] = true
	}
	for _, dir := range in.sourceDirs {
		delete(v.assetDirs, dir)
	}
}

// sourcesIn returns the sources in a burst. If only a directory is in the burst, and not its files, it returns the
// directory.
func sourcesIn(burst watch.Burst, sources []string) []string {
	hasSource := map[string]bool{}
	hasChange := map[string]bool{}
	addUp := func(set map[string]bool, name string) {
		for ; !set[name]; name = filepath.Dir(name) {
			set[name] = true
		}
	}
	for _, name := range sources {
		addUp(hasSource, name)
	}
	for _, name := range burst.Paths {
		addUp(hasChange, filepath.Dir(name))
	}
	return slices.DeleteFunc(slices.Clone(burst.Paths), func(name string) bool {
		return !hasSource[name] || hasChange[name]
	})
}

// ignores reports whether a change to the path name must not trigger a rendering: it is in the output directory,
// hidden, or a temporary file of an editor. Sources and the journal are never ignored.
func (v *watchState) ignores(name string) bool {
	if _, isSource := slices.BinarySearch(v.sources, name); isSource || name == filepath.Join(v.root, changeset.Journal) {
		return false
	}
	below, err := filepath.Rel(v.root, name)
	if err != nil || v.out != "" && relpath.IsWithin(name, v.out) {
		return true
	}
	if v.assetDirs[filepath.Dir(name)] {
		return render.InGit(below) || strings.HasPrefix(filepath.Base(name), bundle.Reserved)
	}
	for part := range strings.SplitSeq(below, "/") {
		if len(part) > 1 && part[0] == '.' && part != ".." || strings.HasSuffix(part, "~") {
			return true
		}
	}
	return false
}

// watchFault makes the error about a directory that cannot be watched.
func watchFault(dir string, err error) error {
	if at, ok := errors.AsType[*fs.PathError](err); ok {
		dir = at.Path
	}
	dir = shownPath(relpath.FromCwd(dir))
	why := diag.Cause(err)
	help := "make the directory readable, or run without `--watch`"
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EMFILE) {
		why = "the system limit on watched files is reached"
		help = "raise `fs.inotify.max_user_watches` and `fs.inotify.max_user_instances` with `sysctl`, " +
			"or stop other programs that watch files"
	}
	d := diag.New(codeWatch, source.NewOutputPath(dir).Whole(), "cannot watch `"+dir+"`: "+why, help)
	return &d
}
