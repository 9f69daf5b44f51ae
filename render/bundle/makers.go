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

// makers finds the cells that make an image, selected or not.
type makers struct {
	*finder

	byPath   map[[2]string][]*render.Rendering // see at
	rendered map[*render.Image]*renderedImage
	outputs  func() map[*render.Image][]string // see outputNames
}

// renderedImage has all cells of an image that render.
type renderedImage struct {
	bySlug   map[string]*render.Rendering
	byOutput map[string][]*render.Rendering // by the absolute path of `output.image.path`
	byImage  map[string][]*render.Rendering // by the file name of the built image
	complete bool
}

func newMakers(f *finder) *makers {
	m := &makers{finder: f, byPath: map[[2]string][]*render.Rendering{}, rendered: map[*render.Image]*renderedImage{}}
	m.outputs = sync.OnceValue(m.outputNames)
	return m
}

// of renders an image once. img may be nil.
func (m *makers) of(img *render.Image) *renderedImage {
	if out := m.rendered[img]; out != nil {
		return out
	}
	out := &renderedImage{
		bySlug: map[string]*render.Rendering{}, byOutput: map[string][]*render.Rendering{},
		byImage: map[string][]*render.Rendering{}, complete: true,
	}
	if m.rendered[img] = out; img == nil {
		return out
	}
	var all []render.Rendering
	all, out.complete = m.w.RenderAll(img)
	for i, r := range all {
		out.bySlug[r.Output.Slug] = &all[i]
		out.byImage[r.Output.ImageFile()] = append(out.byImage[r.Output.ImageFile()], &all[i])
		if n := ic.FieldOutputFile.In(r.Config); n != nil {
			name := m.absolute(path.Join(m.prefix, img.Dir), n.Value)
			out.byOutput[name] = append(out.byOutput[name], &all[i])
		}
	}
	return out
}

// absolute returns the path of the operating system for one that starts at a directory of the bundle.
func (f *finder) absolute(dir, name string) string {
	return relpath.Resolve(filepath.Join(f.b.Dir, dir), name)
}

// at returns the cells that write an absolute path, which an image names. It is a built image in a directory
// `artifacts` at or above the image, or the `output.image.path` of a config. A file of that name in any other directory
// is a file like any other, such as a released image.
func (m *makers) at(img *image, name string) []*render.Rendering {
	dir, file := filepath.Split(name)
	isBuilt := filepath.Base(dir) == layout.DefaultImages &&
		relpath.IsWithin(m.absolute(img.dir, "."), filepath.Join(dir, ".."))
	key := [2]string{img.dir, name}
	found, known := m.byPath[key]
	if known || !isBuilt && !ic.IsImageFile(file) {
		return found
	}
	if isBuilt {
		if builders := m.builtAs(file); builders != nil {
			return builders
		}
	}
	mayGive := func(text string) bool {
		return template.Match(text, file, func(_, _ string) bool { return true }) != nil
	}
	for _, other := range m.w.Images {
		if slices.ContainsFunc(m.outputs()[other], mayGive) {
			found = append(found, m.of(other).byOutput[name]...)
		}
	}
	m.byPath[key] = found
	return found
}

// builtAs returns the cells whose image has a file name. SLUG.EXTENSION also stands for a cell with an `imageName`.
func (m *makers) builtAs(file string) []*render.Rendering {
	last := strings.LastIndexByte(file, '_') + 1
	format, _, _ := strings.Cut(file[last:], ".")
	slug := file[:last] + format
	if r := m.of(m.w.Image(matrix.Image(slug))).bySlug[slug]; r != nil && file == slug+ic.Extension(format) {
		return []*render.Rendering{r}
	}
	for _, img := range m.w.Images {
		if img.ImageName() != nil && m.of(img).byImage[file] != nil {
			return m.of(img).byImage[file]
		}
	}
	return nil
}

// outputNames returns for each image the last names of all texts below `output` in its documents. Only an image with a
// fitting one is rendered to see what it writes.
func (m *makers) outputNames() map[*render.Image][]string {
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
