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
	"tailor/internal/view"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/load"
)

// workingTree stands for the files on disk where a commit is expected.
const workingTree = ""

// snapshot is a state of the sources: those of a commit, with some files replaced.
type snapshot struct {
	commit string
	files  map[string][]byte // by path from the root of the workspace; nil deletes a file
}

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
	versions := map[string]*version{}
	for _, f := range h.followed {
		v := &version{commit: commit, text: h.readFile(commit, filepath.Join(h.dir, f.Path))}
		v.config = sync.OnceValue(func() *yamltree.Node { return parse(v.text) })
		if last := h.versions[f.Path][h.lastLoaded[f.Path]]; last != nil && bytes.Equal(last.text, v.text) {
			v.text = last.text
			v.config = last.config
		} else if h.versions[f.Path] == nil {
			h.versions[f.Path] = map[string]*version{}
		}
		h.versions[f.Path][commit] = v
		h.lastLoaded[f.Path] = commit
		if v.text != nil || f.Text == nil {
			versions[f.Path] = v
		}
	}
	h.readSources(snapshot{commit: commit}, versions)
}

// readSources renders s into versions, which are keyed by the paths of followed configs, and marks them as broken if
// that fails. As a fast path, it first tries a workspace that has only their images: see BenchmarkAbsorb.
func (h *history) readSources(s snapshot, versions map[string]*version) {
	if len(versions) == 0 {
		return
	}
	marker, isReplaced := s.files[h.w.Marker()]
	if !isReplaced {
		marker = h.readFile(s.commit, filepath.Join(h.root, h.w.Marker()))
	}
	if marker == nil {
		return
	}
	images := map[string]bool{}
	for _, f := range h.followed {
		if versions[f.Path] != nil {
			images[f.Image] = true
		}
	}
	lacks := func(v *version) bool { return v.sources == nil }
	restricted := h.restrictMembers(marker, slices.Sorted(maps.Keys(images)))
	if restricted != nil && h.renderVersions(s, restricted, versions) &&
		!slices.ContainsFunc(slices.Collect(maps.Values(versions)), lacks) {
		return
	}
	if !h.renderVersions(s, marker, versions) {
		for _, v := range versions {
			v.sources = nil
			v.broken = true
		}
	}
}

// restrictMembers returns marker, the text of a tailor.yaml, with images as its only members and without its `export`
// section. It returns nil if marker is not YAML, or if one of images is unknown or defined in that file itself.
func (h *history) restrictMembers(marker []byte, images []string) []byte {
	root := parse(marker)
	dirs := make([]*yamltree.Node, len(images))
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

// renderVersions renders s, with marker as the text of its tailor.yaml, and stores the results in versions. It returns
// false if the workspace has errors or git fails.
func (h *history) renderVersions(s snapshot, marker []byte, versions map[string]*version) bool {
	place := render.Place{Dir: h.root, Marker: h.w.Marker(), Standalone: h.w.Marker() == layout.Image}
	o := render.OpenOptions{Edited: map[string][]byte{}, Gone: map[string]bool{}}
	for name, text := range s.files {
		o.Edited[name] = text
		o.Gone[name] = text == nil
	}
	o.Edited[place.Marker] = marker
	if s.commit != workingTree {
		if !h.openTree(s.commit) {
			return false
		}
		o.View = load.CheckedOut(h.w, h.workTree, h.tree)
	}
	w, err := render.OpenContext(h.ctx, place, o, nil)
	if err != nil {
		return false
	}
	defer w.Close()
	plan := w.Plan(render.Selection{Partial: true, Faults: &diag.Report{}})
	bySlug := map[string]*version{}
	configs := map[*render.Image]map[string]bool{}
	for _, c := range plan.Cells {
		if configs[c.Image] == nil {
			configs[c.Image] = map[string]bool{}
		}
		for _, out := range c.Outputs {
			name := exportPath(h.options, render.Rendering{Cell: c, Output: out})
			bySlug[out.Slug] = versions[name]
			configs[c.Image][name] = true
		}
	}
	plan.Keep(func(slug string) bool { return bySlug[slug] != nil })
	for _, c := range plan.Render() {
		if v := bySlug[c.Output.Slug]; v != nil {
			v.sources = c.Config
			v.slug = c.Output.Slug
			v.image = c.Cell.Image.Name
			v.siblings = configs[c.Cell.Image]
		}
	}
	return !w.Report().HasErrors() && (s.commit == workingTree || h.tree.Err() == nil)
}

// exportPath returns the path of the config c relative to the export directory.
func exportPath(o bundle.Options, c render.Rendering) string {
	if o.Flat {
		return path.Base(c.Path())
	}
	return c.Path()
}

// openTree makes commit the open one, h.tree, and reports whether git could open it.
func (h *history) openTree(commit string) bool {
	if h.treeCommit != commit {
		h.closeTree()
		h.tree, _ = h.repo.Open(h.ctx, commit)
		h.treeCommit = commit
	}
	return h.tree != nil
}

// readFile returns the content of the file name in commit, or nil. name is absolute, without symbolic links. Reading
// from another commit than the last time starts a git process.
func (h *history) readFile(commit, name string) []byte {
	var files view.View = view.Disk{}
	if commit != workingTree {
		if !h.openTree(commit) || !h.tree.Covers(name) {
			return nil
		}
		files = h.tree
	}
	file, err := files.Open(name)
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
