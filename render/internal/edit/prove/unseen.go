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

// checkUnseen refuses changes to files that may have a reader that no bundle records: an image hidden by a sparse
// checkout, another workspace, or a script that computes a path.
func (p *proof) checkUnseen() error {
	p.checkSparse()
	var texts []string
	for _, img := range p.before.w.Images {
		_, more := img.Included()
		texts = append(texts, more...)
	}
	// A prefix that covers a whole image is unlikely to refer to one of its YAML parts. Treating all parts as read-only
	// would turn every edit into an override.
	narrow := slices.DeleteFunc(slices.Clone(p.after.Unlisted), func(start bundle.PathStart) bool {
		return slices.ContainsFunc(p.after.w.Images, func(img *render.Image) bool {
			return p.matchingPrefix(img.Path, start) != nil
		})
	})
	for _, c := range p.set.Changes() {
		starts := narrow
		if slices.Contains(texts, c.Path) {
			starts = p.after.Unlisted
		}
		if p.isShared(c) && p.excludedMayRead(c.Path) {
			p.note("not checked: the images in `images.exclude`, which may read %s", p.set.Shown(c.Path))
		}
		if c.Before == nil || p.before.isDefinition[c.Path] {
			continue
		}
		if other := p.enclosingProject(c.Path, layout.Workspace); other != "" {
			p.refuse(unproved("the images of the workspace in `"+other+"` may read `"+p.set.Shown(c.Path)+"`", helpEditByHand),
				c.Path)
		} else if by := p.matchingPrefix(c.Path, starts...); by != nil {
			d := unproved("`"+p.slugWithPrefix(by)+"` may read `"+p.set.Shown(c.Path)+"` "+byUnlistedPath, helpEditByHand)
			d.Labels = []diag.Label{{Span: p.blameSpan([]string{c.Path})}, {Span: by.By.Span, Text: "through this"}}
			p.refuse(d, c.Path)
		}
	}
	return p.refused()
}

// unseenReader describes, for a note, what may still read the file name although no bundle has it. It returns "" if
// nothing may.
func (p *proof) unseenReader(name string) string {
	switch other := cmp.Or(p.enclosingProject(name, layout.Workspace), p.enclosingProject(name, ".git")); {
	case len(p.hidden) > 0:
		return "a file outside the sparse checkout may read it"
	case p.matchingPrefix(name, p.after.Unlisted...) != nil || p.matchingPrefix(name, p.after.Guessed...) != nil:
		return "an image may read it " + byUnlistedPath
	case p.after.isNamedInSources(name):
		return "a source file still refers to it"
	case p.excludedMayRead(name):
		return "an image in `images.exclude` may read it"
	case other != "":
		return "it belongs to the workspace or repository in " + other
	}
	return ""
}

// slugWithPrefix returns the slug of a cell whose config has the value that start comes from, or else of the first cell
// of that image.
func (p *proof) slugWithPrefix(start *bundle.PathStart) (slug string) {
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

// enclosingProject returns the innermost directory above the file name that contains marker, such as `.git`. It returns
// "" if there is none below the workspace root, or if that directory holds an image of this workspace.
func (p *proof) enclosingProject(name, marker string) string {
	dir := p.set.Around(name, marker)
	isIn := func(img *render.Image) bool { return relpath.IsWithin(img.Dir, dir) }
	if dir == "." || slices.ContainsFunc(p.before.w.Images, isIn) {
		return ""
	}
	return p.set.Shown(dir)
}

const byUnlistedPath = "through a computed or absolute path, or as part of its directory"

// matchingPrefix returns the first of starts that is a prefix of the path of the file name, or nil.
func (p *proof) matchingPrefix(name string, starts ...bundle.PathStart) *bundle.PathStart {
	target := p.set.Absolute(name)
	for i := range starts {
		if dir, rest := path.Split(starts[i].Path); strings.HasPrefix(target, p.after.resolveBundlePath(dir)+"/"+rest) {
			return &starts[i]
		}
	}
	return nil
}

// checkSparse refuses changes that could affect what a sparse checkout hides. It assumes that each hidden definition
// and fragment reads every file that images can share.
func (p *proof) checkSparse() {
	const help = "check it out with `git sparse-checkout add`, and run this again"
	var layers []string
	partial := map[string]string{} // a hidden fragment, by the directory of its image
	for _, name := range p.hidden {
		if layout.IsFragment(name) {
			layers = append(layers, name)
			partial[layout.ImageDir(name)] = name
		} else if path.Base(name) == layout.Image || len(p.before.fileErrors) > 0 { // or a missing script or base config
			layers = append(layers, name)
		}
	}
	for _, c := range p.set.Changes() {
		hidden := ""
		switch {
		case slices.Contains(p.hidden, c.Path):
			p.refuse(unproved("`"+p.set.Shown(c.Path)+"` exists, but is outside the sparse checkout", help), c.Path)
		case layers == nil || p.Kind.addsCells():
		case p.isShared(c):
			hidden = layers[0]
		default:
			hidden = partial[layout.ImageDir(c.Path)]
		}
		if hidden != "" {
			p.refuse(unproved("changing `"+p.set.Shown(c.Path)+"` may affect `"+p.set.Shown(hidden)+
				"`, which is outside the sparse checkout", help), c.Path)
		}
	}
	if layers != nil && len(p.changes) > 0 {
		p.note("not checked, because it is outside the sparse checkout: %s", diag.JoinFirst(1, layers))
	}
}

// isShared reports whether c can affect several images: it changes an included file, or the params of the workspace.
func (p *proof) isShared(c changeset.Change) bool {
	if c.Path == p.set.Place().Marker {
		return !yamltree.Equal(p.before.w.Params(), p.after.w.Params())
	}
	return c.Before != nil && !p.before.isDefinition[c.Path]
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

// excludedMayRead reports whether an image in `images.exclude` may read the file name: the workspace excludes images,
// and the file belongs to none of the others.
func (p *proof) excludedMayRead(name string) bool {
	doc, err := p.set.Document(p.set.Place().Marker)
	return err == nil && len(doc.Root.Get("images").Get("exclude").List()) > 0 &&
		!slices.ContainsFunc(p.before.w.Images, func(img *render.Image) bool {
			return img.Dir == "." && name != p.set.Place().Marker || strings.HasPrefix(name, img.Dir+"/")
		})
}
