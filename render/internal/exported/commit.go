package exported

import (
	"bytes"
	"io"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/load"
)

// at returns a followed config in a commit.
func (h *history) at(commit, name string) *version {
	if h.versions[name][commit] == nil {
		h.read(commit)
	}
	return h.versions[name][commit]
}

// rendered returns what the sources of a followed config give in a commit, or nil.
func (h *history) rendered(commit, name string) *yamltree.Node { return h.at(commit, name).sources }

// read reads the followed configs and their sources in a commit.
func (h *history) read(commit string) {
	versions, images := map[string]*version{}, map[string]bool{}
	for _, f := range h.followed {
		v := &version{commit: commit, text: h.file(commit, filepath.Join(h.dir, f.Path))}
		v.config = sync.OnceValue(func() *yamltree.Node { return parse(v.text) })
		if last := h.versions[f.Path][h.oldest[f.Path]]; last != nil && bytes.Equal(last.text, v.text) {
			v.text, v.config = last.text, last.config
		} else if h.versions[f.Path] == nil {
			h.versions[f.Path] = map[string]*version{}
		}
		if h.versions[f.Path][commit], h.oldest[f.Path] = v, commit; v.text != nil || f.Text == nil {
			versions[f.Path], images[f.Image] = v, true
		}
	}
	if len(versions) > 0 {
		h.readSources(h.file(commit, filepath.Join(h.root, h.w.Marker())), slices.Sorted(maps.Keys(images)), versions)
	}
}

// readSources gives some versions, by their paths, the sources of the open commit. It first tries a workspace of their
// images alone: see BenchmarkAbsorb.
func (h *history) readSources(marker []byte, images []string, versions map[string]*version) {
	if marker == nil {
		return
	}
	lacks := func(v *version) bool { return v.sources == nil }
	if few := h.narrowed(marker, images); few != nil && h.render(few, versions) &&
		!slices.ContainsFunc(slices.Collect(maps.Values(versions)), lacks) {
		return
	}
	if !h.render(marker, versions) {
		for _, v := range versions {
			v.sources, v.broken = nil, true
		}
	}
}

// narrowed returns a tailor.yaml whose only members are some images, or nil.
func (h *history) narrowed(marker []byte, images []string) []byte {
	root, dirs := parse(marker), make([]*yamltree.Node, len(images))
	for i, name := range images {
		img := h.w.Image(name)
		if img == nil || img.Path == h.w.Marker() || root == nil {
			return nil
		}
		dirs[i] = yamledit.String(render.EscapeGlob(img.Dir))
	}
	root = yamledit.With(root, yamledit.Keys("images"), yamledit.Map("members", yamledit.List(dirs...)))
	return yamltree.Append(nil, yamledit.With(root, yamledit.Keys("export"), nil))
}

// render is readSources with one text of tailor.yaml. It returns false after an error.
func (h *history) render(marker []byte, versions map[string]*version) bool {
	place := render.Place{Dir: h.root, Marker: h.w.Marker(), Standalone: h.w.Marker() == layout.Image}
	o := render.OpenOptions{Edited: map[string][]byte{place.Marker: marker}, View: load.CheckedOut(h.w, h.now, h.tree)}
	w, err := render.OpenContext(h.ctx, place, o, nil)
	if err != nil {
		return false
	}
	defer w.Close()
	plan, bySlug := w.Plan(render.Selection{Partial: true, Faults: &diag.Report{}}), map[string]*version{}
	configs := map[*render.Image]map[string]bool{}
	for _, c := range plan.Cells {
		if configs[c.Image] == nil {
			configs[c.Image] = map[string]bool{}
		}
		for _, out := range c.Outputs {
			name := pathIn(h.options, render.Rendering{Cell: c, Output: out})
			bySlug[out.Slug], configs[c.Image][name] = versions[name], true
		}
	}
	plan.Keep(func(slug string) bool { return bySlug[slug] != nil })
	for _, c := range plan.Render() {
		if v := bySlug[c.Output.Slug]; v != nil {
			v.sources, v.slug, v.image, v.siblings = c.Config, c.Output.Slug, c.Cell.Image.Name, configs[c.Cell.Image]
		}
	}
	return !w.Report().HasErrors() && h.tree.Err() == nil
}

// pathIn returns the path of a config in the directory of an export.
func pathIn(o bundle.Options, c render.Rendering) string {
	if o.Flat {
		return path.Base(c.Path())
	}
	return c.Path()
}

// file returns the content of a file in a commit, or nil. name is absolute, without links.
func (h *history) file(commit, name string) []byte {
	if h.of != commit {
		h.close()
		h.tree, _ = h.repo.Open(h.ctx, commit)
		h.of = commit
	}
	if h.tree == nil || !h.tree.Covers(name) {
		return nil
	}
	file, err := h.tree.Open(name)
	if err != nil {
		return nil
	}
	defer func() { _ = file.Close() }()
	text, _ := io.ReadAll(io.LimitReader(file, yamltree.MaxFile))
	return text
}

// committed returns the content of a file in HEAD, or nil.
func (h *history) committed(file string) []byte {
	if heads := h.heads(); len(heads) > 0 {
		return h.file(heads[0], render.WithoutLinks(file))
	}
	return nil
}
