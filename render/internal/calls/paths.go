package calls

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// checkedArgPath is relToWorkDir, but also rejects a path with control characters. n is the value that names the path.
// For [Check], it returns name unchanged.
func (c *callBuilder) checkedArgPath(name string, n *yamltree.Node) string {
	if c.checkOnly {
		return name
	}
	if strings.ContainsFunc(name, breaksLine) {
		c.reportUnbuildable(ic.CodeArgument, labelOf(n), "the path has a line break or another control character",
			"write it on one line, without `|` or `>`")
	}
	return c.relToWorkDir(name)
}

// breaksLine reports whether r cannot appear in a line of a makefile, which is true of all control characters except
// tab.
func breaksLine(r rune) bool { return unicode.IsControl(r) && r != '\t' }

// imagePath returns the path to which the image for o is written.
func (p *Planner) imagePath(o render.Output) string {
	return argPath(p.options.Images, o.ImageFile())
}

// relToWorkDir converts name from relative to the workspace root to relative to the current directory. An absolute path
// is returned unchanged.
func (p *Planner) relToWorkDir(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	name = filepath.Join(p.root, name)
	rel, _ := filepath.Rel(p.workDir, name)
	return argPath(cmp.Or(rel, name))
}

// fromBundleRoot is relToWorkDir for a path in the bundle.
func (p *Planner) fromBundleRoot(name string) string {
	return p.relToWorkDir(relpath.Resolve(p.w.Settings.BundleRoot, name))
}

// inBundle converts name from relative to the workspace root to relative to the root of the bundle.
func (p *Planner) inBundle(name string) string {
	bundleRoot := filepath.Join(p.root, p.w.Settings.BundleRoot)
	rel, _ := filepath.Rel(bundleRoot, filepath.Join(p.root, name)) // both are absolute
	return rel
}

// realPath returns the absolute path of name, which starts at the current directory, with symlinks resolved.
func (p *Planner) realPath(name string) string {
	return render.WithoutLinks(relpath.Resolve(p.workDir, name))
}

// argPath joins parts into a path, and prefixes it with `./` if it starts with a dash, so that no program reads it as a
// flag.
func argPath(parts ...string) string {
	name := filepath.Join(parts...)
	if strings.HasPrefix(name, "-") {
		return "./" + name
	}
	return name
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// samePath reports whether a and b are the same path once symlinks are resolved.
func samePath(a, b string) bool { return a == b || render.WithoutLinks(a) == render.WithoutLinks(b) }

// isRegular reports whether name, relative to the workspace root, is a regular file. It caches the result.
func (p *Planner) isRegular(name string) bool {
	regular, known := p.regularCache.Load(name)
	if !known {
		info, err := view.Stat(p.w.View(), relpath.Resolve(p.root, name))
		regular = err == nil && info.Mode().IsRegular()
		p.regularCache.Store(name, regular)
	}
	return regular == true
}

// checkDirectoryOutputs rejects an output that is a directory, if its `imageName` names an existing directory of the
// user: one that contains inputs, or one for which there is no trace of an earlier build. The build would delete it,
// because it removes the previous image first.
func (p *Planner) checkDirectoryOutputs(drafts []*draft, b *bundle.Bundle, report *diag.Report) {
	images := p.options.Images
	for _, d := range drafts {
		n := p.w.ImageOf(d.call.Slug).ImageName()
		if !d.call.isDir || n == nil || filepath.Base(images) == layout.DefaultImages || !exists(d.call.Output) {
			continue
		}
		dir := render.WithoutLinks(d.call.Output)
		inputs := slices.Concat(relpath.JoinAll(p.root, p.w.Sources()), relpath.JoinAll(b.Dir, b.Files), []string{
			render.WithoutLinks(p.options.Configs), render.WithoutLinks(cmp.Or(d.call.base.path, p.root)),
		})
		wasBuilt := exists(argPath(images, layout.BuildRecords, d.call.Slug)) ||
			exists(argPath(images, layout.BuildDirs, d.call.Slug))
		if !wasBuilt || slices.ContainsFunc(inputs, func(name string) bool { return relpath.IsWithin(name, dir) }) {
			report.AddIn(d.call.Slug, newError(ic.CodeArgument, labelOf(n),
				"the image would replace the directory `"+d.call.Output+"`, which tailor did not build",
				"choose another `imageName` or `--images-dir`, or move the directory away"))
		}
	}
}
