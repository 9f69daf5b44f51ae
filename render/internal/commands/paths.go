package commands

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

// fromRoot turns a path from the root of the workspace into one from the current directory. n names it.
func (c *cell) fromRoot(name string, n *yamltree.Node) string {
	if c.checkOnly {
		return name
	}
	if strings.ContainsFunc(name, breaksLine) {
		c.refuse(ic.CodeArgument, place(n), "the path has a line break or another control character",
			"write it on one line, without `|` or `>`")
	}
	return c.fromHere(name)
}

// breaksLine reports whether a character cannot be in a line of a makefile.
func breaksLine(r rune) bool { return unicode.IsControl(r) && r != '\t' }

// imageOf returns the path of the image of an output.
func (p *Planner) imageOf(o render.Output) string {
	return argPath(p.options.Images, o.ImageFile())
}

func (p *Planner) fromHere(name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	name = filepath.Join(p.root, name)
	rel, _ := filepath.Rel(p.here, name)
	return argPath(cmp.Or(rel, name))
}

// argPath joins a path that no program takes for a flag.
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

func samePath(a, b string) bool { return a == b || render.WithoutLinks(a) == render.WithoutLinks(b) }

// isRegular reports whether a path from the root of the workspace is a regular file.
func (p *Planner) isRegular(name string) bool {
	regular, known := p.regular.Load(name)
	if !known {
		info, err := view.Stat(p.w.View(), relpath.Resolve(p.root, name))
		regular = err == nil && info.Mode().IsRegular()
		p.regular.Store(name, regular)
	}
	return regular == true
}

// checkDirectories refuses an image that is a directory, if its `imageName` names a directory of the user: one with
// inputs, or one beside which the cell was never built. Each build removes the earlier image first.
func (p *Planner) checkDirectories(drafts []*draft, b *bundle.Bundle, report *diag.Report) {
	images := p.options.Images
	for _, d := range drafts {
		n := p.w.ImageOf(d.call.Slug).ImageName()
		if !d.call.isDir || n == nil || filepath.Base(images) == layout.DefaultImages || !exists(d.call.Output) {
			continue
		}
		dir := render.WithoutLinks(d.call.Output)
		inputs := slices.Concat(relpath.Below(p.root, p.w.Sources()), relpath.Below(b.Dir, b.Files), []string{
			render.WithoutLinks(p.options.Configs), render.WithoutLinks(cmp.Or(d.call.base, p.root)),
		})
		wasBuilt := exists(argPath(images, doneDir, d.call.Slug)) || exists(argPath(images, buildDir, d.call.Slug))
		if !wasBuilt || slices.ContainsFunc(inputs, func(name string) bool { return relpath.IsWithin(name, dir) }) {
			report.AddIn(d.call.Slug, problem(ic.CodeArgument, place(n),
				"the image would replace the directory `"+d.call.Output+"`, which tailor did not build",
				"choose another `imageName` or `--images-dir`, or move the directory away"))
		}
	}
}
