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
	"tailor/render"
	"tailor/render/bundle"
)

// checkArgPath rejects a path with control characters, except for [Check]. at is the value that names it.
func (c *callBuilder) checkArgPath(name string, at diag.Label) {
	if !c.checkOnly && strings.ContainsFunc(name, breaksLine) {
		c.reportUnbuildable(ic.CodeArgument, at, "the path has a line break or another control character",
			"write it on one line, without `|` or `>`")
	}
}

// breaksLine reports whether r cannot appear in a line of a makefile, which is true of all control characters except
// tab.
func breaksLine(r rune) bool { return unicode.IsControl(r) && r != '\t' }

// inBundle converts name from relative to the workspace root to relative to the root of the bundle.
func (p *Planner) inBundle(name string) string {
	bundleRoot := filepath.Join(p.finder.Root, p.w.Settings.BundleRoot)
	rel, _ := filepath.Rel(bundleRoot, filepath.Join(p.finder.Root, name)) // both are absolute
	return rel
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
		info, err := view.Stat(p.w.View(), relpath.Resolve(p.finder.Root, name))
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
		read := slices.Concat(relpath.JoinAll(p.finder.Root, p.w.Sources()), relpath.JoinAll(b.Dir, b.Files), []string{
			render.WithoutLinks(p.options.Configs), render.WithoutLinks(cmp.Or(d.call.base.Path, p.finder.Root)),
		})
		wasBuilt := exists(d.call.cell.LastRecordFile()) || exists(d.call.cell.BuildDir())
		if !wasBuilt || slices.ContainsFunc(read, func(name string) bool { return relpath.IsWithin(name, dir) }) {
			report.AddIn(d.call.Slug, newError(ic.CodeArgument, labelOf(n),
				"the image would replace the directory `"+d.call.Output+"`, which tailor did not build",
				"choose another `imageName` or `--images-dir`, or move the directory away"))
		}
	}
}
