package prove

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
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
	narrow := slices.DeleteFunc(slices.Clone(p.after.Unlisted), func(start bundle.PathStart) bool {
		return slices.ContainsFunc(p.after.w.Images, func(img *render.Image) bool { return p.reader(img.Path, start) != nil })
	})
	for _, c := range p.set.Changes() {
		starts := narrow
		if slices.Contains(texts, c.Path) {
			starts = p.after.Unlisted
		}
		if p.isShared(c) && p.isBesideExcluded(c.Path) {
			p.note("not checked: the images in `images.exclude`, which may read %s", p.set.Shown(c.Path))
		}
		if c.Before == nil || p.before.defines[c.Path] {
			continue
		}
		if other := p.otherProject(c.Path, layout.Workspace); other != "" {
			p.refuse(unproved("the images of the workspace in `"+other+"` may read `"+p.set.Shown(c.Path)+"`", byHand), c.Path)
		} else if by := p.reader(c.Path, starts...); by != nil {
			d := unproved("`"+p.cellWith(by)+"` may read `"+p.set.Shown(c.Path)+"` "+unlisted, byHand)
			d.Labels = []diag.Label{{Span: p.editedFor([]string{c.Path})}, {Span: by.By.Span, Text: "through this"}}
			p.refuse(d, c.Path)
		}
	}
	return p.refused()
}

// unseenReader says who may read a file that no bundle has, or returns "".
func (p *proof) unseenReader(name string) string {
	switch other := cmp.Or(p.otherProject(name, layout.Workspace), p.otherProject(name, ".git")); {
	case len(p.hidden) > 0:
		return "what the sparse checkout hides may read it"
	case p.reader(name, p.after.Unlisted...) != nil || p.reader(name, p.after.Guessed...) != nil:
		return "an image may read it " + unlisted
	case p.after.isNamedInSources(name):
		return "a source still names it"
	case p.isBesideExcluded(name):
		return "an image in `images.exclude` may read it"
	case other != "":
		return "it belongs to the workspace or repository in " + other
	}
	return ""
}

// cellWith returns the slug of a cell that has the start of a path.
func (p *proof) cellWith(start *bundle.PathStart) (slug string) {
	for _, c := range p.after.Configs {
		if c.Cell.Image != start.Image {
			continue
		}
		if _, has := yamledit.PathOf(c.Config, start.By.Span); has {
			return c.Output.Slug
		}
		slug = cmp.Or(slug, c.Output.Slug) // the value may stand in a base config
	}
	return slug
}

// otherProject returns the directory around a file that has a marker, such as `.git`, and no image of the workspace, or
// "".
func (p *proof) otherProject(name, marker string) string {
	dir := p.set.Around(name, marker)
	isIn := func(img *render.Image) bool { return relpath.IsWithin(img.Dir, dir) }
	if dir == "." || slices.ContainsFunc(p.before.w.Images, isIn) {
		return ""
	}
	return p.set.Shown(dir)
}

const unlisted = "by a path that is computed or absolute, or with the whole directory"

// reader returns the first of some starts that the path of a file has, or nil.
func (p *proof) reader(name string, starts ...bundle.PathStart) *bundle.PathStart {
	target := p.set.Absolute(name)
	for i := range starts {
		if dir, rest := path.Split(starts[i].Path); strings.HasPrefix(target, p.after.target(dir)+"/"+rest) {
			return &starts[i]
		}
	}
	return nil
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
		case layers == nil || p.Kind.addsCells():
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
		p.note("not checked, because the sparse checkout hides it: %s", diag.JoinFirst(1, layers))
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
			return img.Dir == "." && name != p.set.Place().Marker || strings.HasPrefix(name, img.Dir+"/")
		})
}
