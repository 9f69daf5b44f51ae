package calls

import (
	"cmp"
	"io/fs"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/inputs"
)

// files lists what a call reads and writes, apart from its config and its output image.
type files struct {
	inputs        inputs.List
	base          inputs.Input    // the first of them if the base image is a file, and otherwise zero
	prerequisites []string        // the paths that a rule of the user or another call may create
	optional      map[string]bool // true for the prerequisites that may be missing
	sideDirs      []string        // the directories that get the files to sign or the SELinux policy
	sharedDirs    []string        // directories that Image Customizer writes into, symlinks resolved
	lock          string          // the name of the lock that guards sharedDirs, or ""

	tempDir      string       // has staged and uncompressed while the call runs; "" if there are none
	staged       []stagedFile // see stage.go
	stagedConfig string       // the copy of the config among them
	stagingMark  string       // see [callBuilder.stagingMark]
	uncompressed string       // the image before it is compressed, or ""
	zstdAt       source.Span  // see [ZstdSetting]
	buildDir     string       // the build directory below BuildDirBase, or ""

	cache, downloadID string // for a base image from a registry: its cache, and a hash that identifies it
}

// InputsOf returns all that c reads.
func InputsOf(c Call) inputs.List { return c.inputs }

// FinderOf returns the finder that has listed the inputs of l.
func FinderOf(l *List) *inputs.Finder { return l.finder }

// addInputs sets the inputs of the call, and the prerequisites and shared directories that follow from them.
func (c *callBuilder) addInputs() {
	f := &c.call.files
	f.inputs = c.finder.WithFlags(c.call.config, c.extraFlags)
	f.optional = map[string]bool{}
	for _, in := range f.inputs.Files {
		if in.IsWritten {
			f.sharedDirs = append(f.sharedDirs, c.finder.RealPath(in.Path))
		}
		// With a glob, the directory may be that of the whole image, which no rule makes.
		containsImageDir := in.Glob != "" && relpath.IsWithin(c.finder.FromRoot(c.Cell.Image.Dir), in.Path)
		mayHaveRule := in.Kind == inputs.Packed || in.Kind == inputs.Generated && !containsImageDir
		if _, seen := f.optional[in.Path]; mayHaveRule && !seen {
			f.prerequisites = append(f.prerequisites, in.Path)
			f.optional[in.Path] = in.IsPattern
		}
	}
	if flag := c.findExtraFlag(ic.FlagBuildDir); flag != nil {
		f.sharedDirs = append(f.sharedDirs, c.finder.RealPath(flag.Value))
	}
}

// addParents sets the Parents of the call. It warns of an image that the config reads outside the output directory,
// where tailor writes nothing.
func (c *callBuilder) addParents() {
	for _, parent := range c.call.config.Parents {
		if !slices.Contains(c.call.Parents, parent.Output.Slug) {
			c.call.Parents = append(c.call.Parents, parent.Output.Slug)
		}
		image := c.finder.ImagePath(parent.Output)
		if parent.OrderOnly {
			c.call.orderOnly = append(c.call.orderOnly, parent.Output.Slug)
			c.call.prerequisites = append(c.call.prerequisites, image)
		}
		to := relpath.Arg(relpath.Resolve(c.options.Configs, parent.Packed))
		if parent.Packed != "" && !fs.ValidPath(parent.Packed) && !samePath(image, to) {
			c.warn(render.CodeParentLeftOut, parent.At,
				"Image Customizer would read `"+to+"`, but the image is built as `"+image+"`",
				"write a relative path that stays in the workspace")
		}
	}
}

// checkPacksItself rejects a generated directory or pattern that covers the image of the call. The script would copy
// the images, logs and records of earlier builds with it.
func (c *callBuilder) checkPacksItself() {
	for in := range c.call.inputs.Compared(inputs.Generated) {
		in.Path = render.WithoutLinks(in.Path)
		if in.Copy != "" && in.Contains(render.WithoutLinks(c.call.Output)) {
			c.reportUnbuildable(ic.CodeArgument, diag.Label{Span: cmp.Or(in.At.Span, c.operationLabel().Span)},
				"the image is built into `"+c.options.Images+"`, and would itself be among the generated files that it gets",
				"build into another directory with `--images-dir`, or generate the files elsewhere")
		}
	}
}

// assignLocks gives the same lock to all calls that share a directory, directly or through other calls. No call gets
// more than one such lock, so they cannot deadlock. root is the root of the workspace.
func assignLocks(calls []Call, root string) {
	leader := map[string]string{}
	find := func(dir string) string {
		for leader[dir] != "" {
			dir = leader[dir]
		}
		return dir
	}
	for _, c := range calls {
		for _, dir := range c.sharedDirs {
			if a, b := find(c.sharedDirs[0]), find(dir); a != b {
				leader[max(a, b)] = min(a, b)
			}
		}
	}
	for i, c := range calls {
		if len(c.sharedDirs) > 0 {
			dir, _ := filepath.Rel(root, find(c.sharedDirs[0])) // both are absolute
			calls[i].lock = shortHash(dir)
		}
	}
}

// shortHash returns the first 12 hexadecimal digits of the SHA-256 of text.
func shortHash(text string) string { return bundle.Sum([]byte(text))[:12] }
