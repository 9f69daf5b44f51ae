package compare

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/internal/inputs"
	"tailor/render/internal/load"
)

// This file adds to a comparison of digests the inputs that no digest covers.

// undigested are the kinds of those inputs that git may track.
var undigested = []inputs.Kind{inputs.Base, inputs.File, inputs.RepoData, inputs.Tools}

func finderFor(w *render.Workspace) *inputs.Finder {
	return inputs.NewFinder(w, load.OutputDir(w), load.FromRoot(w, layout.DefaultImages))
}

// affectedSince is like [diff.Affected]. But a cell is also affected if it, or an image that it is made from, has
// another container, or another version of an input that git tracks.
func affectedSince(from, to *Side) (affected, removed []string) {
	return diff.Affected(from.withInputsInDigests(), to.withInputsInDigests())
}

// withInputsInDigests returns the cells of d, with digests that also cover those inputs.
func (d *Side) withInputsInDigests() []diff.Cell {
	if d.Plan == nil {
		return nil
	}
	finder := finderFor(d.Plan.Workspace())
	byPath := map[string]string{}
	cells := slices.Clone(d.Cells)
	for i := range cells {
		var facts []string
		for _, config := range withParents(&d.Cells[i].Config) {
			list := finder.Of(config)
			facts = append(facts, cmp.Or(list.Container.Image, ic.Container))
			for in := range list.Compared(undigested...) {
				if _, isKnown := byPath[in.Path]; !isKnown {
					link := filepath.Join(finder.RealPath(filepath.Dir(in.Path)), filepath.Base(in.Path))
					byPath[in.Path] = d.version(link) + d.version(finder.RealPath(in.Path))
				}
				facts = append(facts, byPath[in.Path])
			}
		}
		cells[i].Digest += bundle.Sum([]byte(strings.Join(facts, "")))
	}
	return cells
}

// version returns what git has at the absolute path name. It is "" if two directories are compared.
func (d *Side) version(name string) string {
	switch {
	case d.tree != nil:
		return d.tree.Version(name)
	case d.checkout != nil:
		return d.checkout.tree.Version(name)
	}
	return ""
}

// withParents returns config and the configs of all images that it is made from, sorted by slug.
func withParents(config *bundle.Config) []*bundle.Config {
	all := []*bundle.Config{config}
	for i := 0; i < len(all); i++ {
		for _, parent := range all[i].MadeFrom() {
			if !slices.Contains(all, parent.Config) {
				all = append(all, parent.Config)
			}
		}
	}
	slices.SortFunc(all, func(a, b *bundle.Config) int { return strings.Compare(a.Output.Slug, b.Output.Slug) })
	return all
}

// reached is like [diff.Reached] for the cells of d, and adds those that have one of files among such inputs.
func (d *Side) reached(workspace render.Place, files []string) []string {
	slugs := diff.Reached(d.Cells, workspace, files)
	if d.Plan == nil {
		return slugs
	}
	finder := finderFor(d.Plan.Workspace())
	named := make([]string, len(files))
	for i, file := range files {
		named[i] = finder.RealPath(filepath.Join(workspace.Dir, file))
	}
	byPath := map[string]bool{}
	reads := func(config *bundle.Config) bool {
		for in := range finder.Of(config).Compared(undigested...) {
			if _, isKnown := byPath[in.Path]; !isKnown {
				path := finder.RealPath(in.Path)
				byPath[in.Path] = slices.ContainsFunc(named, func(file string) bool {
					return relpath.IsWithin(file, path) || relpath.IsWithin(path, file)
				})
			}
			if byPath[in.Path] {
				return true
			}
		}
		return false
	}
	for i, c := range d.Cells {
		if slices.ContainsFunc(withParents(&d.Cells[i].Config), reads) {
			slugs = append(slugs, c.Output.Slug)
		}
	}
	return slugs
}
