package calls

import (
	"cmp"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
)

// generatedInput is a file or directory that a call reads, and that may be created after `tailor render`.
type generatedInput struct {
	name     string // its path in the bundle
	path     string
	glob     string // selects names in the directory; "" selects all
	copyPath string // where the config reads it in the output directory, or "" if Image Customizer reads the original
	// isImage is true for the image of another cell, which this one packs.
	isImage bool
	namedAt source.Span // the value that names it, if that is known
}

// contains reports whether name is g.path or lies below it. With a glob, name must be, or lie in, an entry of g.path
// that matches the glob and is not hidden.
func (g generatedInput) contains(name string) bool {
	rel, err := filepath.Rel(g.path, name)
	first, _, _ := strings.Cut(rel, "/")
	matches, _ := path.Match(g.glob, first)
	// as in a shell, a glob skips hidden files
	return err == nil && first != ".." && (g.glob == "" || matches && first[0] != '.')
}

// existingPaths returns the entries of root that match g.glob or, without a glob, root itself if it exists. root is
// g.path or g.copyPath.
func (g generatedInput) existingPaths(root string) (names []string) {
	if g.glob == "" && exists(root) {
		return []string{root}
	}
	entries, _ := os.ReadDir(root) // it may be missing
	for _, e := range entries {
		if g.contains(filepath.Join(g.path, e.Name())) {
			names = append(names, filepath.Join(root, e.Name()))
		}
	}
	return names
}

// addGenerated records name as an input that a later step creates. A directory must be added before the files in it.
func (c *callBuilder) addGenerated(name string, u bundle.Untracked) {
	f := &c.call.files
	g := generatedInput{name: u.Path, path: name, glob: u.Glob, namedAt: u.NamedAt}
	if u.Copied {
		g.copyPath = argPath(c.options.Configs, u.Path)
	}
	if u.Required || !u.Optional && !u.NamedAt.IsZero() {
		c.need(need{
			input: input{generatedPlain, u.Path, name}, copyPath: g.copyPath, what: "the generated file",
			at: diag.Label{Span: u.NamedAt}, isRequired: u.Required,
		})
	}
	if f.optional == nil {
		f.optional = map[string]bool{}
	}
	// With a glob, the directory may be that of the whole image, which no rule makes.
	containsImageDir := u.Glob != "" && relpath.IsWithin(c.relToWorkDir(c.Cell.Image.Dir), name)
	if _, seen := f.optional[name]; !seen && !containsImageDir {
		f.prerequisites = append(f.prerequisites, name)
		f.optional[name] = u.Optional
	}
	covers := func(other generatedInput) bool {
		isSame := other.path == name && other.glob == g.glob
		return (isSame || other.contains(name)) && (other.copyPath != "" || g.copyPath == "")
	}
	if !slices.ContainsFunc(f.generated, covers) {
		f.generated = append(f.generated, g)
	}
}

// checkPacksItself rejects a generated directory or pattern that covers the image of the call. The script would copy
// the images, logs and records of earlier builds with it.
func (c *callBuilder) checkPacksItself() {
	for _, g := range c.call.generated {
		g.path = render.WithoutLinks(g.path)
		if g.copyPath != "" && !g.isImage && g.contains(render.WithoutLinks(c.call.Output)) {
			c.reportUnbuildable(ic.CodeArgument, diag.Label{Span: cmp.Or(g.namedAt, c.operationLabel().Span)},
				"the image is built into `"+c.options.Images+"`, and would itself be among the generated files that it gets",
				"build into another directory with `--images-dir`, or generate the files elsewhere")
		}
	}
}

// addPackedImage arranges for image, the output of parent, to be copied to the path where the config reads it. If that
// path is outside of the output directory, where tailor writes nothing, it warns instead.
func (c *callBuilder) addPackedImage(image string, parent bundle.Parent) {
	switch to := argPath(relpath.Resolve(c.options.Configs, parent.Packed)); {
	case samePath(image, to):
	case fs.ValidPath(parent.Packed):
		c.call.generated = append(c.call.generated, generatedInput{path: image, copyPath: to, isImage: true})
	default:
		c.warn(render.CodeParentLeftOut, parent.At,
			"Image Customizer would read `"+to+"`, but the image is built as `"+image+"`",
			"write a relative path that stays in the workspace")
	}
}
