package commands

import (
	"cmp"
	"path/filepath"
	"strings"
	"unicode"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/internal/yamltree"
	"tailor/render"
)

// fromRoot turns a path from the root of the workspace into one from the current directory. n names it.
func (c *cell) fromRoot(name string, n *yamltree.Node) string {
	if c.checkOnly {
		return name
	}
	if strings.ContainsFunc(name, func(r rune) bool { return unicode.IsControl(r) && r != '\t' }) {
		c.refuse(ic.CodeArgument, place(n), "the path has a line break or another control character",
			"write it on one line, without `|` or `>`")
	}
	return c.fromHere(name)
}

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
