package exported

import (
	"bytes"
	"context"
	"iter"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// mostCommits is how far the history of a value is followed, in commits that changed its config or its image.
const mostCommits = 100

// history reads configs and their sources from commits. Where git fails, it ends.
type history struct {
	ctx     context.Context
	w       *render.Workspace
	options bundle.Options
	// root and dir are the workspace and the export, absolute and without links.
	root, dir string

	repo  *revision.Repository // once heads has found some
	now   *revision.WorkTree
	heads func() []string
	tree  *revision.Tree // the one that was read last
	of    string         // its commit

	operation string // that git is in the middle of, or ""
	isShallow func() bool
	manifest  func() map[string]bundle.Entry
	summaries map[string]revision.Summary

	followed    []*Finding                     // a commit is read for all of these at once
	changes     map[string][]string            // by commit: their last change up to it, then its parents
	versions    map[string]map[string]*version // by path and commit
	oldest      map[string]string              // by path, the commit that was read last
	lastChanges map[origin][]string            // of the sources
}

// version is a config in a commit.
type version struct {
	commit string
	text   []byte // nil if there is no such file
	config func() *yamltree.Node
	// sources is what its cell renders; nil if there is none, or if the workspace is broken.
	sources     *yamltree.Node
	slug, image string
	siblings    map[string]bool // the paths of all configs of the image
	broken      bool
}

// isReadable reports whether the config and the workspace have no errors.
func (v *version) isReadable() bool { return !v.broken && v.config() != nil }

// prints reports whether a text is the one that the sources print.
func (v *version) prints(text []byte) bool {
	return v.sources != nil && bytes.Equal(bundle.WithoutHeader(text), render.Rendering{Config: v.sources}.Text())
}

func newHistory(ctx context.Context, w *render.Workspace, o bundle.Options) *history {
	h := &history{
		ctx: ctx, w: w, options: o, root: render.WithoutLinks(w.Dir()), dir: render.WithoutLinks(o.OutputDir),
		versions: map[string]map[string]*version{}, oldest: map[string]string{}, lastChanges: map[origin][]string{},
		summaries: map[string]revision.Summary{},
	}
	h.operation = revision.Operation(h.root)
	h.isShallow = sync.OnceValue(func() bool { return h.repo.IsShallow(ctx) })
	h.manifest = sync.OnceValue(func() map[string]bundle.Entry { return Manifest(o.OutputDir) })
	h.heads = sync.OnceValue(func() []string {
		if h.repo, _ = revision.Find(ctx, h.root); h.repo == nil {
			return nil
		}
		h.now = h.repo.WorkTree(ctx)
		return h.repo.Heads(ctx)
	})
	return h
}

func (h *history) close() {
	if h.tree != nil {
		h.tree.Close()
	}
	h.tree, h.of = nil, ""
}

// follow says which configs will be asked for.
func (h *history) follow(all []*Finding) {
	h.followed, h.changes = slices.Clone(all), map[string][]string{}
}

// fromRoot turns a path in the directory into one from the root of the workspace.
func (h *history) fromRoot(name string) string {
	name, _ = filepath.Rel(h.root, filepath.Join(h.dir, name)) // both are absolute
	return name
}

// tracks reports whether git tracks a config.
func (h *history) tracks(name string) bool {
	return len(h.heads()) > 0 && h.now.Tracks(filepath.Join(h.dir, name))
}

// walk yields the versions of a config from HEAD back. At a merge it follows the first parent with the best score.
func (h *history) walk(name string, score func(commit string) int) iter.Seq2[int, *version] {
	return func(yield func(int, *version) bool) {
		next := h.heads()
		for depth := 0; depth <= mostCommits && len(next) > 0 && h.ctx.Err() == nil; depth++ {
			commit := slices.MaxFunc(next, func(a, b string) int { return score(a) - score(b) })
			if !yield(depth, h.at(commit, name)) {
				return
			}
			if _, known := h.changes[commit]; !known {
				h.findChanges(commit, depth+1)
			}
			change := h.changes[commit]
			next = change[min(1, len(change)):]
		}
	}
}

// globs returns the files in which a change can matter for the followed configs.
func (h *history) globs() []string {
	const mostNames = 100 // on a command line
	var globs []string
	images := map[*render.Image]bool{}
	for _, f := range h.followed {
		name := h.fromRoot(f.Path)
		if len(h.followed) > mostNames {
			name = path.Dir(name)
		}
		if globs = append(globs, render.EscapeGlob(name)); f.Config == nil {
			globs = append(globs, "*"+layout.Image, h.w.Marker())
		} else if img := f.Config.Cell.Image; !images[img] {
			images[img], globs = true, append(globs, h.sourcesOf(img)...)
		}
	}
	slices.Sort(globs)
	return slices.Compact(globs)
}

// sourcesOf returns the globs of the sources of an image.
func (h *history) sourcesOf(img *render.Image) []string {
	documents, texts := img.Included()
	globs := slices.Concat(documents, texts, []string{img.Path, h.w.Marker()})
	for i, name := range globs {
		globs[i] = render.EscapeGlob(name)
	}
	return append(globs, path.Join(render.EscapeGlob(img.Dir), layout.FragmentPrefix+"*"))
}

// origin is an image in a commit.
type origin struct {
	commit string
	image  *render.Image
}

// lastChange returns the latest commit that changed the sources of an image, followed by its parents.
func (h *history) lastChange(from origin) []string {
	if _, known := h.lastChanges[from]; !known {
		h.lastChanges[from] = h.repo.LastChange(h.ctx, from.commit, h.sourcesOf(from.image))
	}
	return h.lastChanges[from]
}

// hasPrinted reports whether the sources print a text in one of the commits that were read.
func (h *history) hasPrinted(name string, text []byte) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(h.versions[name])), func(v *version) bool {
		return v.prints(text)
	})
}

// lastText returns the text with which a config was last committed, or nil if its cell went with it.
func (h *history) lastText(name string) []byte {
	heads := h.heads()
	if len(heads) == 0 {
		return nil
	}
	if text := h.file(heads[0], filepath.Join(h.dir, name)); text != nil || h.rendered(heads[0], name) == nil {
		return text
	}
	deleted := h.repo.LastChange(h.ctx, heads[0], []string{render.EscapeGlob(h.fromRoot(name))})
	if len(deleted) < 2 || h.rendered(deleted[0], name) == nil {
		return nil
	}
	return h.file(deleted[1], filepath.Join(h.dir, name))
}

// findChanges finds the last few commits that changed the followed configs or their sources.
func (h *history) findChanges(commit string, most int) {
	h.changes[commit] = nil
	for _, changed := range h.repo.Changes(h.ctx, commit, h.globs(), most) {
		h.changes[commit] = changed
		commit = changed[len(changed)-1]
	}
}
