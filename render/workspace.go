package render

import (
	"cmp"
	"context"
	"path/filepath"
	"runtime"
	"slices"
	"sync"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/checks"
	"tailor/internal/contents"
	"tailor/internal/diag"
	"tailor/internal/view"
	"tailor/internal/work"
	"tailor/internal/yamltree"
)

// Workspace is an opened workspace: its settings, its images and the paths of their fragments. It is not safe for
// concurrent use.
type Workspace struct {
	// Images are sorted by path. Inline ones come last, in their order.
	Images []*Image
	// Settings say what is written where.
	Settings Settings

	*files

	view           view.View
	dir            string
	marker         string // the file that defines the workspace
	report         *diag.Report
	ctx            context.Context
	unreadable     bool // tailor.yaml or an image is unreadable, so image names may be missing
	forOriginal    bool // written for the original tailor, which requires `toolchains`
	cellCount      int  // the number of cells of all images
	baseImages     []*yamltree.Node
	defaultOutputs *yamltree.Node
	params         *yamltree.Node      // of tailor.yaml, for all images
	policies       []directives.Policy // of `merge:`, for all images
	checks         []*checks.Rule      // of tailor.yaml
	filePatterns   []yamltree.Path     // `checks.files` of tailor.yaml
	generated      []string            // the patterns of `generated:` in tailor.yaml
	overrides      []*override
	toolchains     *yamltree.Node

	imagesByName map[string]*Image
	slots        map[string]*yamltree.Node              // baseImages by name
	fileIndex    *fileNameIndex                         // nil until it is needed
	reopen       func(*diag.Report) (*Workspace, error) // opens a second copy with the same options
	contents     func() *contents.Reader                // newContentsReader, called once
	unchecked    *Workspace                             // the copy that contents has opened, or nil
}

// Open reads tailor.yaml and all image definitions, and finds the fragments. Faults go to the report; the workspace has
// everything that could be read. Close it after use. The returned error, a *diag.Diagnostic, says that the root
// directory cannot be read. docs/reference/tailor-yaml.md and docs/reference/image-yaml.md describe the files.
// With a nil report the workspace makes its own, see [Workspace.Report].
func Open(place Place, report *diag.Report) (*Workspace, error) {
	return OpenEdited(place, nil, report)
}

// OpenEdited works like [Open], but takes the content of some files from edited, which is keyed by paths from the root.
// These files need not exist.
func OpenEdited(place Place, edited map[string][]byte, report *diag.Report) (*Workspace, error) {
	return OpenContext(context.Background(), place, OpenOptions{Edited: edited}, report)
}

// OpenOptions are the options of [OpenContext]. Paths are relative to the root of the workspace.
type OpenOptions struct {
	// Edited overrides the content of files, which need not exist.
	Edited map[string][]byte
	// Gone are the paths of source files to treat as deleted.
	Gone map[string]bool
	// For is the selection that will be planned. If it names images or cells, an image gets its Cells only when it is
	// planned or evaluated.
	For Selection
	// View, if set, is read in place of the disk. Edited and Gone apply on top of it.
	View View
	// Set overrides params, as `--set` does. Each is `NAME=VALUE`, and the last one for a name wins.
	Set []Arg
}

// OpenContext works like [Open], with options and with a context for all work on the workspace. When ctx has ended,
// planning and rendering add an error to the report and return partial results.
func OpenContext(ctx context.Context, place Place, o OpenOptions, report *diag.Report) (*Workspace, error) {
	w, err := open(ctx, place, o, report)
	if err == nil && len(o.For.Names)+len(o.For.Slugs) == 0 {
		for _, img := range w.Images {
			img.expandCells()
		}
	}
	return w, err
}

// overlay returns o.View, or else the disk, with Edited and Gone applied for the workspace in dir.
func (o OpenOptions) overlay(dir string) View {
	changed := map[string]*view.File{}
	for name, text := range o.Edited {
		changed[filepath.Join(dir, name)] = &view.File{Data: text}
	}
	for name, isGone := range o.Gone {
		if isGone {
			changed[filepath.Join(dir, name)] = nil
		}
	}
	if o.View == nil {
		o.View = view.Disk{}
	}
	return view.Overlay(o.View, changed)
}

// open implements [OpenContext], except that it does not compute the Cells of the images.
func open(ctx context.Context, place Place, o OpenOptions, report *diag.Report) (*Workspace, error) {
	v := o.overlay(place.Dir)
	root, err := view.OpenRoot(v, place.Dir)
	if err != nil {
		d := readFault(filepath.ToSlash(place.Dir), err)
		return nil, &d
	}
	f := &files{
		FS: root, root: root,
		byPath: map[string]*cachedFile{}, included: map[view.ID]*cachedFile{}, searched: map[string]bool{},
	}
	w := &Workspace{
		ctx: ctx, files: f, view: v, dir: place.Dir, marker: place.Marker, report: cmp.Or(report, &diag.Report{}),
	}
	w.reopen = func(report *diag.Report) (*Workspace, error) { return open(ctx, place, o, report) }
	w.contents = sync.OnceValue(w.newContentsReader)
	if place.Standalone {
		w.openImage(place.Marker, ".")
	} else {
		w.openWorkspaceFile(place.Marker)
	}
	overrides, faults := parseOverrides(o.Set)
	w.overrides = overrides
	w.report.Add(faults...)
	w.buildIndexes()
	w.checkNames()
	w.warnOfMisnamedFiles(place)
	for _, img := range w.Images {
		img.policies = slices.Concat(w.policies, img.policies)
		// Images that share a directory each have all of its fragments.
		found, faults := fragments.Discover(f, img.fragmentInfo())
		w.report.Add(img.withoutFollowUpErrors(faults)...)
		img.Fragments = found
		img.broken = img.broken || hasError(faults) || w.cellCount > maxCells
	}
	return w, nil
}

// buildIndexes indexes the images and the `baseImages` entries by name. Of two with the same name, the first wins.
func (w *Workspace) buildIndexes() {
	w.imagesByName = map[string]*Image{}
	w.slots = map[string]*yamltree.Node{}
	for _, img := range slices.Backward(w.Images) {
		w.imagesByName[img.Name] = img
	}
	for _, slot := range slices.Backward(w.baseImages) {
		w.slots[slot.Get("name").Value] = slot
	}
}

// openImage loads the image definition at the path name and adds the image, whose directory is dir.
func (w *Workspace) openImage(name, dir string) {
	if root, file, ok := w.loadYAML(name); ok {
		w.addImage(root, file, dir)
	} else {
		w.unreadable = true
	}
}

// checkNames reports images with the same name, and unknown images in `export.images`. Slugs of different images cannot
// be equal: they start with the name, and neither names nor values have a `_`.
func (w *Workspace) checkNames() {
	var f faults
	var names []Arg
	for _, img := range w.Images {
		if img.Name != "" {
			names = append(names, img.nameArg())
		}
	}
	f.checkUnique(names, "two images are named `%s`", "rename one of them, since every slug starts with the name")
	w.report.Add(f.diags...)
	for _, arg := range w.Settings.ExportImages {
		w.findOrReport(arg, CodeExportImage, " in `export.images`")
	}
}

// nameArg returns the name of the image with its source position.
func (i *Image) nameArg() Arg { return scalarArg(i.node.Get("name")) }

// Close releases the root directory.
func (w *Workspace) Close() {
	_ = w.root.Close()
	if w.unchecked != nil {
		w.unchecked.Close()
	}
}

// Report returns the report that gets the faults of the workspace.
func (w *Workspace) Report() *diag.Report { return w.report }

// Dir returns the root directory.
func (w *Workspace) Dir() string { return w.dir }

// View returns the files in which the workspace was opened.
func (w *Workspace) View() View { return w.view }

// Marker returns the file that defines the workspace, relative to its root.
func (w *Workspace) Marker() string { return w.marker }

// DefaultOutputs returns `defaults.outputs` of tailor.yaml, or nil.
func (w *Workspace) DefaultOutputs() *yamltree.Node { return w.defaultOutputs }

// Params returns `params` of tailor.yaml, or nil.
func (w *Workspace) Params() *yamltree.Node { return w.params }

// Toolchains returns `toolchains` of tailor.yaml, or nil.
func (w *Workspace) Toolchains() *yamltree.Node { return w.toolchains }

// IsForOriginal reports whether the workspace was written for the original tailor, which requires `toolchains`.
func (w *Workspace) IsForOriginal() bool { return w.forOriginal }

// Slot returns the entry of `baseImages` with a name, or nil.
func (w *Workspace) Slot(name string) *yamltree.Node { return w.slots[name] }

// Image returns the image with a name, or nil.
func (w *Workspace) Image(name string) *Image { return w.imagesByName[name] }

// FindImage returns the image that an argument names. If there is none, it reports that and returns nil.
func (w *Workspace) FindImage(arg Arg) *Image { return w.findOrReport(arg, CodeUnknownName, "") }

// findOrReport returns the image that arg names, or nil. For an unknown name it reports an error with code and with
// suffix after the message, unless the name may belong to an image that could not be read.
func (w *Workspace) findOrReport(arg Arg, code diag.Code, suffix string) *Image {
	img := w.Image(arg.Value)
	if img == nil && !w.unreadable {
		help := diag.Suggest(arg.Value, w.imageNames(), "`tailor list` lists the images")
		w.report.Add(diag.New(code, arg.Span, "unknown image `"+arg.Value+"`"+suffix, help))
	}
	return img
}

// imageNames returns the names of all images in order.
func (w *Workspace) imageNames() []string {
	out := make([]string, 0, len(w.Images))
	for _, img := range w.Images {
		out = append(out, img.Name)
	}
	return out
}

// Context returns the context that the workspace was opened with.
func (w *Workspace) Context() context.Context { return w.ctx }

// parallelEach calls do for each i below n, on all processors. phase names the work in progress reports. If the context
// has ended, it reports an error and returns false.
func (w *Workspace) parallelEach(phase string, n int, do func(worker, i int)) bool {
	err := work.Each(w.Context(), phase, n, runtime.GOMAXPROCS(0), do)
	if err != nil {
		w.report.Add(diag.Diagnostic{Message: err.Error()})
	}
	return err == nil
}
