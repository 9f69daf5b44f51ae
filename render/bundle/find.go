package bundle

import (
	"hash/maphash"
	"io/fs"
	"maps"
	"path"
	"slices"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/view"
	"tailor/internal/yamltree"
	"tailor/render"
)

// finder finds the files that configs name.
type finder struct {
	w       *render.Workspace
	b       *Bundle
	o       Options
	prefix  string // path of the workspace in the bundle
	report  *diag.Report
	outputs map[string]bool // paths that tailor writes; false for directories with sources
	// addWritten adds what earlier runs wrote among the sources to outputs. It reads the manifest, so it is called late.
	addWritten func()

	sources   FileSet // the files that define the workspace
	images    map[*render.Image]*image
	imageDirs map[string]bool
	known     map[string]*Asset // by path
	links     map[string]*Asset // to base images, by path
	dirs      map[string]bool   // the directories that were searched
	needed    int               // how many of known are not just RPMs
	tooMany   bool              // files are named; reported already

	// What was read, by path: images share files.
	infos   map[string]fs.FileInfo
	entries map[string][]fs.DirEntry
	scripts map[string][]ic.ScriptPath
	configs map[string]parsed

	makers     *makers
	configAt   func(string) *render.Rendering
	baseCells  map[string]*found // by path; nil for a base config that no cell makes
	baseAssets []*Asset          // of baseCells
}

// image has what the configs of one image share.
type image struct {
	scope

	of         *render.Image
	header     string            // before the text of each config
	hasPrivate bool              // not everybody may read all its sources
	required   []yamltree.Path   // the places of `checks.files`
	generated  []string          // patterns of files that a later step makes
	above      []fs.FileInfo     // dir and the directories around it
	included   FileSet           // the files that the image includes
	listed     found             // the files in `assets:`
	rests      map[string]*found // see unnamed
	found      map[request]*found
	links      map[string][]*Asset // see linksTo

	mu     sync.Mutex
	traces map[mention]*trace
	seed   maphash.Seed
	inputs map[uint64][]*inputs // by the hash of their traces
}

func newFinder(w *render.Workspace, b *Bundle, prefix string, o Options, plan *render.Plan) *finder {
	f := &finder{
		w: w, b: b, o: o, prefix: prefix, report: &diag.Report{}, outputs: map[string]bool{".": false},
		images: map[*render.Image]*image{}, imageDirs: map[string]bool{}, dirs: map[string]bool{},
		known: map[string]*Asset{}, links: map[string]*Asset{}, infos: map[string]fs.FileInfo{},
		entries: map[string][]fs.DirEntry{}, scripts: map[string][]ic.ScriptPath{}, configs: map[string]parsed{},
		configAt: w.ConfigAt(), baseCells: map[string]*found{},
	}
	f.makers = newMakers(f)
	f.findOutputs(plan)
	f.sources = f.fileSet(w.Sources())
	for _, img := range w.Images {
		f.imageDirs[path.Join(prefix, img.Dir)] = !img.Converts()
		if b.Overlaps { // nothing that any image includes may be overwritten
			f.fileSet(slices.Concat(img.Included()))
		}
	}
	for _, c := range plan.Cells {
		if f.images[c.Image] == nil && (o.Conversions || !c.Image.Converts()) {
			f.images[c.Image] = f.image(c.Image)
		}
	}
	return f
}

// fileSet returns a set of files of the workspace, and adds them to the sources of the bundle.
func (f *finder) fileSet(names []string) FileSet {
	out := FileSet{}
	for _, name := range names {
		info := f.w.Info(name)
		if info == nil {
			info, _ = f.b.root.Stat(path.Join(f.prefix, name))
		}
		if info != nil {
			out.Add(info)
			f.b.Sources.Add(info)
		}
	}
	return out
}

func (f *finder) image(img *render.Image) *image {
	documents, texts := img.Included()
	f.fileSet(texts)
	out := &image{
		of: img, scope: f.scope(path.Join(f.prefix, img.Dir)), included: f.fileSet(documents), required: img.Files,
		rests: map[string]*found{}, found: map[request]*found{}, traces: map[mention]*trace{},
		seed: maphash.MakeSeed(), inputs: map[uint64][]*inputs{}, links: map[string][]*Asset{},
	}
	sources := slices.Concat(documents, texts, []string{img.Path})
	for _, fragment := range img.Fragments {
		sources = append(sources, path.Join(img.Dir, fragment.Path))
	}
	out.hasPrivate = f.withheld(sources) != 0
	if f.w.Settings.ExportHeader && f.exports() {
		out.header = header(img)
	}
	for _, glob := range img.Generated {
		out.generated = append(out.generated, path.Join(render.EscapeGlob(f.prefix), glob))
	}
	for dir := out.dir; ; dir = path.Dir(dir) {
		if info, err := f.b.root.Stat(dir); err == nil {
			out.above = append(out.above, info)
		}
		if dir == "." {
			break
		}
	}
	f.list(out, img.Assets)
	return out
}

// withheld returns the permissions that a config lacks if it is merged from some sources, and the params of all images.
func (f *finder) withheld(sources []string) (bits fs.FileMode) {
	if f.w.Params() != nil {
		sources = append(sources, f.w.Marker())
	}
	for _, name := range sources {
		if info := f.w.Info(name); info != nil {
			bits |= view.Withheld(info.Mode())
		}
	}
	return bits
}

// place returns the path of a config in the output directory.
func (f *finder) place(name string) string {
	switch {
	case f.o.Flat:
		return path.Base(name)
	case f.o.Beside || f.prefix == ".":
		return name
	}
	return path.Join(f.prefix, name)
}

// copies reports whether assets are copied.
func (f *finder) copies() bool { return !f.o.NoAssets && !f.exports() }

// exports reports whether the configs are those of `tailor export`.
func (f *finder) exports() bool { return f.o.Flat || f.o.Beside }

// finish lists all files that were found, and reports assets with the path of a config.
func (f *finder) finish() {
	f.b.Dirs = slices.Sorted(maps.Keys(f.dirs))
	assets := f.links
	for name, a := range f.known {
		if a.Mode.IsRegular() {
			f.b.Files = append(f.b.Files, name)
		}
		if a.copied {
			assets[name] = a
		}
	}
	slices.Sort(f.b.Files)
	f.b.Files = slices.Compact(f.b.Files)
	if !f.copies() || len(assets)+len(f.baseAssets) == 0 {
		return
	}
	configs := make(map[string]string, len(f.b.Configs))
	for _, c := range f.b.Configs {
		configs[c.Path] = c.Output.Slug
	}
	for _, a := range f.baseAssets {
		if assets[a.Path] = a; configs[a.Path] != "" {
			delete(assets, a.Path)
		}
	}
	f.b.Assets = slices.SortedFunc(maps.Values(assets), byPath)
	for _, a := range f.b.Assets {
		for name := a.Path; name != "."; name = path.Dir(name) {
			if slug, ok := configs[name]; ok {
				d := diag.Diagnostic{Code: CodeCollision, Labels: []diag.Label{a.by}, Help: "rename the file"}
				d.Message = "`" + a.Path + "` would be copied over the config of `" + slug + "`"
				f.report.Add(d)
			}
		}
	}
}
