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

// versionAt returns the version of the config name in commit, and loads the commit if necessary. name must be one of
// the followed configs.
func (h *history) versionAt(commit, name string) *version {
	if h.versions[name][commit] == nil {
		h.loadCommit(commit)
	}
	return h.versions[name][commit]
}

// renderedAt returns the tree that the sources in commit render for the followed config name, or nil.
func (h *history) renderedAt(commit, name string) *yamltree.Node {
	return h.versionAt(commit, name).sources
}

// loadCommit caches the version in commit of every followed config: its text, and what its sources render.
func (h *history) loadCommit(commit string) {
	versions, images := map[string]*version{}, map[string]bool{}
	for _, f := range h.followed {
		v := &version{commit: commit, text: h.readFile(commit, filepath.Join(h.dir, f.Path))}
		v.config = sync.OnceValue(func() *yamltree.Node { return parse(v.text) })
		if last := h.versions[f.Path][h.lastLoaded[f.Path]]; last != nil && bytes.Equal(last.text, v.text) {
			v.text, v.config = last.text, last.config
		} else if h.versions[f.Path] == nil {
			h.versions[f.Path] = map[string]*version{}
		}
		if h.versions[f.Path][commit], h.lastLoaded[f.Path] = v, commit; v.text != nil || f.Text == nil {
			versions[f.Path], images[f.Image] = v, true
		}
	}
	if len(versions) > 0 {
		h.readSources(h.readFile(commit, filepath.Join(h.root, h.w.Marker())), slices.Sorted(maps.Keys(images)), versions)
	}
}

// readSources renders the open commit into versions, which are keyed by path, and marks them as broken if that fails.
// marker is the text of the commit's tailor.yaml, or nil. As a fast path, it first tries a workspace that has only
// images: see BenchmarkAbsorb.
func (h *history) readSources(marker []byte, images []string, versions map[string]*version) {
	if marker == nil {
		return
	}
	lacks := func(v *version) bool { return v.sources == nil }
	if restricted := h.restrictMembers(marker, images); restricted != nil && h.renderVersions(restricted, versions) &&
		!slices.ContainsFunc(slices.Collect(maps.Values(versions)), lacks) {
		return
	}
	if !h.renderVersions(marker, versions) {
		for _, v := range versions {
			v.sources, v.broken = nil, true
		}
	}
}

// restrictMembers returns marker, the text of a tailor.yaml, with images as its only members and without its `export`
// section. It returns nil if marker is not YAML, or if one of images is unknown or defined in that file itself.
func (h *history) restrictMembers(marker []byte, images []string) []byte {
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

// renderVersions renders the open commit, with marker as the text of its tailor.yaml, and stores the results in
// versions. It returns false if the workspace has errors or git fails.
func (h *history) renderVersions(marker []byte, versions map[string]*version) bool {
	place := render.Place{Dir: h.root, Marker: h.w.Marker(), Standalone: h.w.Marker() == layout.Image}
	o := render.OpenOptions{
		Edited: map[string][]byte{place.Marker: marker}, View: load.CheckedOut(h.w, h.workTree, h.tree),
	}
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
			name := exportPath(h.options, render.Rendering{Cell: c, Output: out})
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

// exportPath returns the path of the config c relative to the export directory.
func exportPath(o bundle.Options, c render.Rendering) string {
	if o.Flat {
		return path.Base(c.Path())
	}
	return c.Path()
}

// readFile returns the content of the file name in commit, or nil. It leaves that commit open as h.tree. name is
// absolute, without symbolic links.
func (h *history) readFile(commit, name string) []byte {
	if h.treeCommit != commit {
		h.closeTree()
		h.tree, _ = h.repo.Open(h.ctx, commit)
		h.treeCommit = commit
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

// readAtHead returns the content of a file in HEAD, or nil.
func (h *history) readAtHead(file string) []byte {
	if heads := h.heads(); len(heads) > 0 {
		return h.readFile(heads[0], render.WithoutLinks(file))
	}
	return nil
}
