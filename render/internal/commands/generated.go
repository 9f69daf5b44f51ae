package commands

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/bundle"
)

// generated is a file or directory that may be made after `tailor render`.
type generated struct {
	path string
	glob string // for the names in the directory, or "" for all
	copy string // where the config reads it in the output directory, or "" if Image Customizer reads the original
	// isImage is true for the image of another cell, which this one packs.
	isImage bool
}

// has reports whether a file is a part of it.
func (g generated) has(name string) bool {
	rel, err := filepath.Rel(g.path, name)
	first, _, _ := strings.Cut(rel, "/")
	matches, _ := path.Match(g.glob, first)
	return err == nil && first != ".." && (g.glob == "" || matches && first[0] != '.') // as a shell matches
}

// matches returns what is there now of the original or the copy, whichever at names.
func (g generated) matches(at string) (names []string) {
	if g.glob == "" && exists(at) {
		return []string{at}
	}
	entries, _ := os.ReadDir(at) // it may be missing
	for _, e := range entries {
		if g.has(filepath.Join(g.path, e.Name())) {
			names = append(names, filepath.Join(at, e.Name()))
		}
	}
	return names
}

// addGenerated adds a path that a later step makes. A directory must be added before the files in it.
func (c *cell) addGenerated(name string, u bundle.Untracked) {
	f, g := &c.call.files, generated{path: name, glob: u.Glob}
	if u.Copied {
		g.copy = argPath(c.options.Configs, u.Path)
	}
	if f.optional == nil {
		f.optional = map[string]bool{}
	}
	// With a glob, the directory may be that of the whole image, which no rule makes.
	isAround := u.Glob != "" && relpath.IsWithin(c.fromHere(c.Cell.Image.Dir), name)
	if _, seen := f.optional[name]; !seen && !isAround {
		f.made, f.optional[name] = append(f.made, name), u.Optional
	}
	covers := func(other generated) bool {
		isSame := other.path == name && other.glob == g.glob
		return (isSame || other.has(name)) && (other.copy != "" || g.copy == "")
	}
	if !slices.ContainsFunc(f.generated, covers) {
		f.generated = append(f.generated, g)
	}
}

// addPacked brings an image to where the config looks for it. tailor puts no file outside of the output directory.
func (c *cell) addPacked(image string, parent bundle.Parent) {
	switch to := argPath(relpath.Resolve(c.options.Configs, parent.Packed)); {
	case samePath(image, to):
	case fs.ValidPath(parent.Packed):
		c.call.generated = append(c.call.generated, generated{path: image, copy: to, isImage: true})
	default:
		c.warn(render.CodeParentLeftOut, parent.At, "the call reads `"+to+"`, but the image is built as `"+image+"`",
			"write a relative path that stays in the workspace")
	}
}
