package diff

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// config is the config of a cell, empty when the image is only converted.
func (c Cell) config() *yamltree.Node {
	if c.Cell.Image.Converts() {
		return yamltree.NewMap(nil, source.Span{})
	}
	return c.Rendering.Config
}

// inputs is what decides about an image besides its config and files.
func (c Cell) inputs() *yamltree.Node {
	var entries []yamltree.Entry
	add := func(name string, n *yamltree.Node) {
		if n != nil {
			entries = append(entries, yamltree.Entry{Key: &yamltree.Key{Name: name, Span: n.Span}, Value: n})
		}
	}
	operation := c.Cell.Image.Node().Get("operation")
	if operation.IsNull() {
		operation = yamltree.NewString(c.Cell.Image.Operation, yamltree.Plain, source.Span{})
	}
	add("operation", operation)
	if n := c.Cell.Image.ImageName(); n != nil {
		add("imageName", yamltree.NewString(c.Output.ImageName, yamltree.Plain, n.Span))
	}
	add("outputs", c.Options())
	add("base", c.Base)
	add("baseImage", c.Slot)
	add("rpmSources", c.RPMSources)
	add("extraDependencies", c.ExtraDependencies)
	add("extraParams", c.ExtraParams)
	return yamltree.NewMap(entries, source.Span{})
}

// changedFiles returns a change for each file of a cell that is not the same on both sides, sorted by path.
func changedFiles(from, to Side, old, cell Cell) []*Change {
	changes := cell.ChangedInputs(&old.Config)
	out := make([]*Change, 0, len(changes))
	for _, in := range changes {
		var name string
		shown := to.Path
		change := "changed"
		if in.New == nil {
			shown = from.Path
			change = "removed"
			name = old.inWorkspace(in.Old.Path)
		} else {
			name = cell.inWorkspace(in.New.Path)
			if in.Old == nil {
				change = "added"
			}
		}
		out = append(out, fileChange(shown(source.NewPath(name)), name, change))
	}
	out = append(out, changedParents(old, cell)...)
	slices.SortFunc(out, func(a, b *Change) int { return strings.Compare(a.general, b.general) })
	return out
}

func fileChange(shown, name, change string) *Change {
	return &Change{
		Path: shown, File: change, Removed: []string{}, Added: []string{}, Causes: []Cause{},
		general: name, values: map[string]bool{},
	}
}

// changedParents returns a change for the image of each parent that is not the same on both sides.
func changedParents(old, cell Cell) (out []*Change) {
	digests := map[string][2]string{}
	for side, parents := range [][]bundle.Parent{old.MadeFrom(), cell.MadeFrom()} {
		for _, p := range parents {
			name := path.Join(layout.DefaultImages, p.Output.ImageFile())
			both := digests[name]
			both[side] = p.Digest
			digests[name] = both
		}
	}
	for name, both := range digests {
		switch {
		case both[0] == "":
			out = append(out, fileChange(name, name, "added"))
		case both[1] == "":
			out = append(out, fileChange(name, name, "removed"))
		case both[0] != both[1]:
			out = append(out, fileChange(name, name, "changed"))
		}
	}
	return out
}

// inWorkspace turns a path from the root of the bundle into one from the root of the workspace.
func (c Cell) inWorkspace(name string) string {
	if rel, err := filepath.Rel(path.Dir(c.Path), name); err == nil {
		return path.Join(c.Cell.Image.Dir, rel)
	}
	return name
}

// Affected returns the slugs of the second side whose image must be made again, because they are new or their digest is
// another, and those of the first that are gone.
func Affected(from, to []Cell) (affected, removed []string) {
	before, after := bySlug(from), bySlug(to)
	for _, cell := range to {
		if before[cell.Output.Slug].Digest != cell.Digest {
			affected = append(affected, cell.Output.Slug)
		}
	}
	for _, cell := range from {
		if after[cell.Output.Slug].Digest == "" {
			removed = append(removed, cell.Output.Slug)
		}
	}
	return affected, removed
}

// Reached returns the slugs that some files reach, whether they changed or not: the file that defines the workspace
// reaches all, a source those that it applies to, and another file those that name it. Files are paths from the root; a
// directory stands for what is in it, and a link also for what it leads to.
func Reached(cells []Cell, workspace render.Place, files []string) []string {
	r := reach{
		dir: workspace.Dir, named: map[string]bool{}, files: map[string]bool{}, parents: map[*bundle.Config]bool{},
		inputs: &bundle.InputFilter{},
	}
	for _, file := range files {
		name := filepath.Join(r.dir, file)
		r.named[name] = true
		r.named[render.WithoutLinks(name)] = true
	}
	var out []string
	for _, c := range cells {
		if r.hasFile(workspace.Marker) || r.hasCell(c) || r.hasParentOf(&c.Config) {
			out = append(out, c.Output.Slug)
		}
	}
	return out
}

// reach is the state of [Reached]. It remembers its answers, because cells share most files.
type reach struct {
	dir     string
	named   map[string]bool // absolute paths
	files   map[string]bool
	parents map[*bundle.Config]bool
	inputs  *bundle.InputFilter
}

func (r reach) hasCell(c Cell) bool {
	base := c.Cell.ResolvedBase().Path
	has := func(name string) bool { return r.hasFile(c.inWorkspace(name)) }
	isInput := func(a *bundle.Asset) bool {
		return has(a.Path) || a.Config != nil && slices.ContainsFunc(sourcesOf(a.Config.Cell), r.hasFile)
	}
	return slices.ContainsFunc(sourcesOf(c.Cell), r.hasFile) || r.inputs.Has(&c.Config, isInput) ||
		slices.ContainsFunc(c.Named, has) || base != "" && r.hasFile(base) // a base image is no input of the digest
}

// hasParentOf reports whether the files reach a cell that c is made from, directly or not.
func (r reach) hasParentOf(c *bundle.Config) bool {
	return slices.ContainsFunc(c.MadeFrom(), func(p bundle.Parent) bool {
		if _, known := r.parents[p.Config]; !known {
			r.parents[p.Config] = r.hasCell(Cell{Config: *p.Config}) || r.hasParentOf(p.Config)
		}
		return r.parents[p.Config]
	})
}

func (r reach) hasFile(file string) bool {
	if _, known := r.files[file]; !known {
		name := filepath.Join(r.dir, file)
		r.files[file] = r.isWithin(name) || r.isWithin(render.WithoutLinks(name))
	}
	return r.files[file]
}

func (r reach) isWithin(name string) bool {
	for !r.named[name] && name != filepath.Dir(name) {
		name = filepath.Dir(name)
	}
	return r.named[name]
}
