package prove

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// checkUnseen refuses changes of files that may have a reader which no bundle shows.
func (p *proof) checkUnseen() error {
	p.checkSparse()
	var texts []string
	for _, img := range p.before.w.Images {
		_, more := img.Included()
		texts = append(texts, more...)
	}
	// A path that may be any file of an image is hardly one of its YAML parts. Sparing them all would make an override of
	// each edit.
	narrow := slices.DeleteFunc(slices.Clone(p.after.Unlisted), func(start string) bool {
		return slices.ContainsFunc(p.after.w.Images, func(img *render.Image) bool { return p.startsWith(img.Path, start) })
	})
	for _, c := range p.set.Changes() {
		starts := narrow
		if slices.Contains(texts, c.Path) {
			starts = p.after.Unlisted
		}
		if c.Before != nil && !p.before.defines[c.Path] && p.startsWith(c.Path, starts...) {
			p.refuse(unproved("an image may read `"+p.set.Shown(c.Path)+"` "+unlisted, byHand), c.Path)
		}
	}
	return p.refused()
}

const unlisted = "by a path that is computed or absolute, or with the whole directory"

// startsWith reports whether a source has one of some starts of paths in the bundle.
func (p *proof) startsWith(name string, starts ...string) bool {
	target := p.set.Absolute(name)
	return slices.ContainsFunc(starts, func(start string) bool {
		dir, rest := path.Split(start)
		return strings.HasPrefix(target, p.after.target(dir)+"/"+rest)
	})
}

// checkSparse counts each hidden definition and fragment as a reader of all that images can share.
func (p *proof) checkSparse() {
	const help = "check it out with `git sparse-checkout add`, and run this again"
	var layers []string
	partial := map[string]string{} // a hidden fragment, by the directory of its image
	for _, name := range p.hidden {
		if layout.IsFragment(name) {
			layers, partial[layout.ImageDir(name)] = append(layers, name), name
		} else if path.Base(name) == layout.Image || len(p.before.fileErrors) > 0 { // or a missing script or base config
			layers = append(layers, name)
		}
	}
	for _, c := range p.set.Changes() {
		hidden := ""
		switch {
		case slices.Contains(p.hidden, c.Path):
			p.refuse(unproved("`"+p.set.Shown(c.Path)+"` exists, but the sparse checkout hides it", help), c.Path)
		case layers == nil || p.Adds:
		case p.isShared(c):
			hidden = layers[0]
		default:
			hidden = partial[layout.ImageDir(c.Path)]
		}
		if hidden != "" {
			p.refuse(unproved("a change of `"+p.set.Shown(c.Path)+"` may reach `"+p.set.Shown(hidden)+
				"`, which the sparse checkout hides", help), c.Path)
		}
	}
	if layers != nil && len(p.changes) > 0 {
		p.note("not checked, because the sparse checkout hides it: %s", diag.First(1, layers))
	}
}

// isShared reports whether a change is one of an included file, or of the params of all images.
func (p *proof) isShared(c changeset.Change) bool {
	if c.Path == p.set.Place().Marker {
		return !yamltree.Equal(p.before.w.Params(), p.after.w.Params())
	}
	return c.Before != nil && !p.before.defines[c.Path]
}

// hides reports whether the sparse checkout hides a file, or one in a directory.
func (p *proof) hides(name string) bool {
	_, isFile := slices.BinarySearch(p.hidden, name)
	i, _ := slices.BinarySearch(p.hidden, name+"/")
	return isFile || i < len(p.hidden) && strings.HasPrefix(p.hidden[i], name+"/")
}

// isNamedInSources reports whether a text in the sources is the path of a file. No cell need have that text: it may
// stand in a feature that is off.
func (s *snapshot) isNamedInSources(name string) (found bool) {
	for _, img := range s.w.Images {
		for _, doc := range img.Documents() {
			doc.Walk(func(n *yamltree.Node) { found = found || path.Join(img.Dir, n.Value) == name })
		}
	}
	return found
}

// isBesideExcluded reports whether a file belongs to no image, in a workspace that excludes some.
func (p *proof) isBesideExcluded(name string) bool {
	doc, err := p.set.Document(p.set.Place().Marker)
	return err == nil && len(doc.Root.Get("images").Get("exclude").List()) > 0 &&
		!slices.ContainsFunc(p.before.w.Images, func(img *render.Image) bool {
			return img.Dir == "." || strings.HasPrefix(name, img.Dir+"/")
		})
}
