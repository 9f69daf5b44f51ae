package inputs

import (
	"cmp"
	"io/fs"
	"path/filepath"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// Finder makes the lists for the cells of a workspace. It is safe for concurrent use.
type Finder struct {
	// Root is that of the workspace, and WorkDir the current directory. Both are absolute, with symlinks resolved.
	Root, WorkDir string

	w               *render.Workspace
	configs, images string
}

// NewFinder returns a finder for builds that read the directory configs, and write into the directory images.
func NewFinder(w *render.Workspace, configs, images string) *Finder {
	return &Finder{view.WithoutLinks(w.View(), w.Dir()), render.WithoutLinks("."), w, configs, images}
}

// Of returns the list for a config, which must have its tree, in a build without flags after `--`.
func (f *Finder) Of(config *bundle.Config) List {
	return f.WithFlags(config, CellFlags(config.Rendering))
}

// WithFlags is like [Finder.Of] for a call that gets flags, which must include the [CellFlags].
func (f *Finder) WithFlags(config *bundle.Config, flags []Flag) List {
	c := collector{Finder: f, isCompared: map[string]bool{}}
	chain := NewChain(f.w, config)
	if base := f.BaseOf(config, chain, flags); base.Path != "" {
		c.files = append(c.files, base)
	}
	c.addUntracked(config, c.addPacked(config))
	c.addFlagFiles(flags)
	c.addRPMSources(config)
	c.addOutsideBaseConfigs(chain)
	return List{c.files, ContainerOf(f.w, config.Cell.Image), config}
}

// BaseOf returns the base image of a config, or the zero Input unless that is a file. A flag takes precedence over
// `base`, and `base` over `input.image` in the config.
func (f *Finder) BaseOf(config *bundle.Config, chain Chain, flags []Flag) Input {
	in := Input{Kind: Base, Need: Required, What: "the base image"}
	base := config.Cell.ResolvedBase()
	named := func(name string, by *yamltree.Node) {
		in.Name = name
		in.Path = f.FromRoot(name)
		in.At = by.Label("")
	}
	switch flag := LastFlag(flags, ic.FlagImageFile); {
	case !ic.OperationNamed(config.Cell.Image.Operation).Accepts(ic.FlagImageFile):
	case flag != nil:
		in = flag.input(in, flag.Value)
	case LastFlag(flags, ic.FlagImage) != nil:
	case len(config.Parents) > 0 && config.Parents[0].IsBase:
		in.Kind = Parent
		in.Name = config.Parents[0].Output.Slug
		in.Path = f.ImagePath(config.Parents[0].Output)
		in.At = config.Parents[0].At
	case base.Path != "":
		named(base.Path, cmp.Or(yamltree.NonNull(config.Base, "path"), config.Base.Get("ref")))
	case base.Image == "":
		file := chain.WithInputImage()
		if n := ic.FieldInputFile.In(file.Root); n != nil && n.Value != "" {
			named(relpath.Resolve(file.Dir, n.Value), n)
		}
	}
	if in.Path == "" {
		return Input{}
	}
	return in
}

// ImagePath returns the path to which the image for o is written.
func (f *Finder) ImagePath(o render.Output) string { return relpath.Arg(f.images, o.ImageFile()) }

// FromRoot converts name from relative to the workspace root to relative to the current directory. An absolute path is
// returned unchanged.
func (f *Finder) FromRoot(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	name = filepath.Join(f.Root, name)
	rel, _ := filepath.Rel(f.WorkDir, name)
	return relpath.Arg(cmp.Or(rel, name))
}

// fromBundleRoot is [Finder.FromRoot] for a path in the bundle.
func (f *Finder) fromBundleRoot(name string) string {
	return f.FromRoot(relpath.Resolve(f.w.Settings.BundleRoot, name))
}

// RealPath returns the absolute path of name, which starts at the current directory, with symlinks resolved.
func (f *Finder) RealPath(name string) string {
	return view.WithoutLinks(f.w.View(), relpath.Resolve(f.WorkDir, name))
}

// read returns the content of a file, or nothing. The build reports a file that it cannot read.
func (f *Finder) read(name string) []byte {
	text, _ := fs.ReadFile(f.w.View(), f.RealPath(name))
	return text
}
