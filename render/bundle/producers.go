package bundle

import (
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// builtImageIndex maps the path of a built image, such as `artifacts/core.vhdx`, to its producers: the cells whose
// builds write that file, whether or not they are selected.
type builtImageIndex struct {
	*finder

	byPath        map[[2]string][]*render.Rendering // the cache of forPath, by image directory and path
	rendered      map[*render.Image]*renderedImage  // the cache of renderImage
	cachedOutputs func() map[*render.Image][]string // outputNames, computed once
}

// renderedImage indexes all cells of an image that render without errors.
type renderedImage struct {
	bySlug   map[string]*render.Rendering
	byOutput map[string][]*render.Rendering // by the absolute path of `output.image.path`
	byImage  map[string][]*render.Rendering // by the file name of the built image
	complete bool                           // no cell was left out because of errors
}

// newBuiltImageIndex returns an empty index, which renders the cells of an image when a lookup first needs them.
func newBuiltImageIndex(f *finder) *builtImageIndex {
	m := &builtImageIndex{
		finder: f, byPath: map[[2]string][]*render.Rendering{}, rendered: map[*render.Image]*renderedImage{},
	}
	m.cachedOutputs = sync.OnceValue(m.outputNames)
	return m
}

// renderImage renders all cells of img and caches the result. The result is empty if img is nil.
func (m *builtImageIndex) renderImage(img *render.Image) *renderedImage {
	if out := m.rendered[img]; out != nil {
		return out
	}
	out := &renderedImage{
		bySlug: map[string]*render.Rendering{}, byOutput: map[string][]*render.Rendering{},
		byImage: map[string][]*render.Rendering{}, complete: true,
	}
	m.rendered[img] = out
	if img == nil {
		return out
	}
	var all []render.Rendering
	all, out.complete = m.w.RenderAll(img)
	for i, r := range all {
		out.bySlug[r.Output.Slug] = &all[i]
		out.byImage[r.Output.ImageFile()] = append(out.byImage[r.Output.ImageFile()], &all[i])
		if r.Output.Zstd {
			plain := strings.TrimSuffix(r.Output.ImageFile(), ic.ZstdExtension)
			out.byImage[plain] = append(out.byImage[plain], &all[i])
		}
		if n := ic.FieldOutputFile.In(r.Config); n != nil {
			name := m.absPath(path.Join(m.prefix, img.Dir), n.Value)
			out.byOutput[name] = append(out.byOutput[name], &all[i])
		}
	}
	return out
}

// absPath returns the absolute OS path of name, which is relative to the bundle directory dir unless it is absolute
// already.
func (f *finder) absPath(dir, name string) string {
	return relpath.Resolve(filepath.Join(f.b.Dir, dir), name)
}

// forPath returns the cells that write name, an absolute path that img refers to. That path is either a built image in
// a directory `artifacts` in or above the directory of img, or the `output.image.path` of a config. A file of the same
// name in any other directory, such as a released image, is an ordinary file.
func (m *builtImageIndex) forPath(img *image, name string) []*render.Rendering {
	dir, file := filepath.Split(name)
	isBuilt := filepath.Base(dir) == layout.DefaultImages &&
		relpath.IsWithin(m.absPath(img.dir, "."), filepath.Join(dir, ".."))
	key := [2]string{img.dir, name}
	cells, cached := m.byPath[key]
	if cached || !isBuilt && !ic.IsImageFile(file) {
		return cells
	}
	if isBuilt {
		if builders := m.forFileName(file); builders != nil {
			return builders
		}
	}
	mayMatchFile := func(text string) bool {
		return template.Match(text, file, func(_, _ string) bool { return true }) != nil
	}
	for _, other := range m.w.Images {
		if slices.ContainsFunc(m.cachedOutputs()[other], mayMatchFile) {
			cells = append(cells, m.renderImage(other).byOutput[name]...)
		}
	}
	m.byPath[key] = cells
	return cells
}

// forFileName returns the cells whose built image is called file. SLUG.EXTENSION also matches a cell that has an
// `imageName` or a `compression`.
func (m *builtImageIndex) forFileName(file string) []*render.Rendering {
	last := strings.LastIndexByte(file, '_') + 1
	format, _, _ := strings.Cut(file[last:], ".")
	slug := file[:last] + format
	r := m.renderImage(m.w.Image(matrix.Image(slug))).bySlug[slug]
	plain := slug + ic.Extension(format)
	if r != nil && (file == plain || r.Output.Zstd && file == plain+ic.ZstdExtension) {
		return []*render.Rendering{r}
	}
	for _, img := range m.w.Images {
		if img.ImageName() != nil && m.renderImage(img).byImage[file] != nil {
			return m.renderImage(img).byImage[file]
		}
	}
	return nil
}

// outputNames returns, for each image, the last path element of every value below an `output` key in its documents.
// forPath renders only the images that have a matching one.
func (m *builtImageIndex) outputNames() map[*render.Image][]string {
	m.w.LoadAll()
	names := map[*render.Image][]string{}
	section, _, _ := strings.Cut(string(ic.FieldOutputFile), ".")
	for _, img := range m.w.Images {
		add := func(n *yamltree.Node) { names[img] = append(names[img], path.Base(n.Value)) }
		for _, doc := range img.Documents() {
			doc.Walk(func(n *yamltree.Node) { n.Get(section).Walk(add) })
		}
	}
	return names
}
