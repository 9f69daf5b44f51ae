package render

import (
	"cmp"
	"context"
	"path/filepath"
	"runtime"
	"slices"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/checks"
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
	unreadable     bool // tailor.yaml or an image could not be read, so names may be missing
	original       bool // it was written for the original tailor, which requires `toolchains`
	cells          int  // of all images
	baseImages     []*yamltree.Node
	defaultOutputs *yamltree.Node
	params         *yamltree.Node      // of tailor.yaml, for all images
	policies       []directives.Policy // of `merge:`, for all images
	checks         []*checks.Rule      // of tailor.yaml
	filePatterns   []yamltree.Path     // the patterns of `checks.files` there
	generated      []string            // of tailor.yaml
	overrides      []*override
	toolchains     *yamltree.Node

	byName map[string]*Image
	slots  map[string]*yamltree.Node // baseImages by name
	byFile *fileNames                // nil until it is needed
	reopen func(*diag.Report) (*Workspace, error)
}

// Open reads tailor.yaml and all image definitions, and finds the fragments. Faults go to the report; the workspace has
// everything that could be read. Close it after use. The returned error, a *diag.Diagnostic, says that the root
// directory cannot be read. docs/reference/tailor-yaml.md and docs/reference/image-yaml.md describe the files.
// With a nil report the workspace makes its own, see [Workspace.Report].
func Open(place Place, report *diag.Report) (*Workspace, error) {
	return OpenEdited(place, nil, report)
}

// OpenEdited is Open with other content for some files, by their paths from the root. The files need not exist.
func OpenEdited(place Place, edited map[string][]byte, report *diag.Report) (*Workspace, error) {
	return OpenContext(context.Background(), place, OpenOptions{Edited: edited}, report)
}

// OpenOptions are the options of [OpenContext]. Paths start at the root of the workspace.
type OpenOptions struct {
	// Edited has other content for some files, which need not exist.
	Edited map[string][]byte
	// Gone are sources that count as removed.
	Gone map[string]bool
	// For is the selection that will be planned. If it names images or cells, an image gets its Cells only when it is
	// planned or evaluated.
	For Selection
	// View, if set, has the files in place of the disk. Edited and Gone apply on top of it.
	View View
	// Set overrides params, as `--set` does. Each is `NAME=VALUE`, and the last one for a name wins.
	Set []Arg
}

// OpenContext is Open with options, and with a context for all work on the workspace. When ctx has ended, planning and
// rendering add an error to the report and return what they have.
func OpenContext(ctx context.Context, place Place, o OpenOptions, report *diag.Report) (*Workspace, error) {
	w, err := open(ctx, place, o, report)
	if err == nil && len(o.For.Names)+len(o.For.Slugs) == 0 {
		for _, img := range w.Images {
			img.expand()
		}
	}
	return w, err
}

// view returns the files that the options stand for, for a workspace in a directory.
func (o OpenOptions) view(dir string) View {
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

func open(ctx context.Context, place Place, o OpenOptions, report *diag.Report) (*Workspace, error) {
	v := o.view(place.Dir)
	root, err := view.OpenRoot(v, place.Dir)
	if err != nil {
		d := readFault(filepath.ToSlash(place.Dir), err)
		return nil, &d
	}
	f := &files{
		FS: root, root: root,
		byPath: map[string]*document{}, included: map[view.ID]*document{}, searched: map[string]bool{},
	}
	w := &Workspace{
		ctx: ctx, files: f, view: v, dir: place.Dir, marker: place.Marker, report: cmp.Or(report, &diag.Report{}),
	}
	w.reopen = func(report *diag.Report) (*Workspace, error) { return open(ctx, place, o, report) }
	if place.Standalone {
		w.openImage(place.Marker, ".")
	} else {
		w.openManifest(place.Marker)
	}
	overrides, faults := parseOverrides(o.Set)
	w.overrides = overrides
	w.report.Add(faults...)
	w.index()
	w.checkNames()
	w.nearMarkers(place)
	for _, img := range w.Images {
		img.policies = slices.Concat(w.policies, img.policies)
		// Images that share a directory each have all of its fragments.
		found, faults := fragments.Discover(f, img.paths())
		w.report.Add(img.withoutSequels(faults)...)
		img.Fragments, img.broken = found, img.broken || hasError(faults) || w.cells > maxCells
	}
	return w, nil
}

// index notes the first image and the first slot of each name.
func (w *Workspace) index() {
	w.byName, w.slots = map[string]*Image{}, map[string]*yamltree.Node{}
	for _, img := range slices.Backward(w.Images) {
		w.byName[img.Name] = img
	}
	for _, slot := range slices.Backward(w.baseImages) {
		w.slots[slot.Get("name").Value] = slot
	}
}

// openImage reads the image definition in a directory.
func (w *Workspace) openImage(name, dir string) {
	if root, file, ok := w.load(name); ok {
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
			names = append(names, img.name())
		}
	}
	f.unique(names, "two images are named `%s`", "give one of them another name: it starts every slug")
	w.report.Add(f.found...)
	for _, arg := range w.Settings.ExportImages {
		w.find(arg, CodeExportImage, " in `export.images`")
	}
}

func (i *Image) name() Arg { return word(i.node.Get("name")) }

// Close releases the root directory.
func (w *Workspace) Close() { _ = w.root.Close() }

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

// Slot returns the entry of `baseImages` with a name, or nil.
func (w *Workspace) Slot(name string) *yamltree.Node { return w.slots[name] }

// Image returns the image with a name, or nil.
func (w *Workspace) Image(name string) *Image { return w.byName[name] }

// FindImage returns the image that an argument names. If there is none, it reports that and returns nil.
func (w *Workspace) FindImage(arg Arg) *Image { return w.find(arg, CodeUnknownName, "") }

func (w *Workspace) find(arg Arg, code diag.Code, purpose string) *Image {
	img := w.Image(arg.Value)
	if img == nil && !w.unreadable {
		help := diag.Suggest(arg.Value, w.names(), "`tailor list` lists the images")
		w.report.Add(diag.New(code, arg.Span, "unknown image `"+arg.Value+"`"+purpose, help))
	}
	return img
}

// names returns the names of all images in order.
func (w *Workspace) names() []string {
	out := make([]string, 0, len(w.Images))
	for _, img := range w.Images {
		out = append(out, img.Name)
	}
	return out
}

// Context returns the context that the workspace was opened with.
func (w *Workspace) Context() context.Context { return w.ctx }

// each calls do for each i below n, on all processors. It returns false if the context has ended.
func (w *Workspace) each(phase string, n int, do func(worker, i int)) bool {
	err := work.Each(w.Context(), phase, n, runtime.GOMAXPROCS(0), do)
	if err != nil {
		w.report.Add(diag.Diagnostic{Message: err.Error()})
	}
	return err == nil
}
