package adopt

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/diag"
	"tailor/internal/keycheck"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// Root returns the workspace for some configs and directories: the one around them all. Without one, the current
// directory becomes the root if they are in it, else the deepest directory that has them all.
func Root(paths []render.Arg) render.Place {
	cwd, _ := os.Getwd() // without it nothing can be read, which is reported then
	top, _ := filepath.Abs(paths[0].Value)
	for _, arg := range paths {
		name, _ := filepath.Abs(arg.Value)
		for top != filepath.Dir(top) && (!relpath.IsWithin(name, top) || !isDir(top)) {
			top = filepath.Dir(top)
		}
	}
	if place, err := render.Find(top); err == nil && !place.Standalone {
		return place
	}
	if relpath.IsWithin(top, cwd) && !isImage(layout.Image) { // a tailor.yaml would hide that image
		top = cwd
	}
	return render.Place{Dir: top, Marker: layout.Workspace}
}

// writeManifest makes tailor.yaml, or adds what the new images need to it.
func (im *Import) writeManifest() error {
	if im.before == nil && !isImage(im.onDisk(layout.Image)) && exists(im.onDisk(render.OutputManifest)) {
		// It is left of an import that was undone, and export would prune the configs that it lists.
		if err := im.Set.Delete(render.OutputManifest); err != nil {
			return err
		}
	}
	if im.before == nil {
		text := "schemaVersion: 1\nexport:\n  header: true\n  edits: keep\n"
		if im.unknown = im.firstUnknown(); im.unknown == "" {
			text += "checks:\n  imageCustomizer: true\n"
		}
		im.Set.IgnoreOutputs()
		if err := im.Set.Create(im.Place.Marker, []byte(text)); err != nil {
			return err
		}
	}
	return im.Set.Edit(im.Place.Marker, func(root *yamltree.Node) *yamltree.Node {
		im.checkExcluded(root.Get("images").Get("exclude"))
		if members := im.members(root.Get("images").Get("members")); members != nil {
			root = yamledit.With(root, yamledit.Keys("images", "members"), members)
		}
		if names := root.Get("export").Get("images"); len(names.List()) > 0 {
			for _, img := range im.Images {
				names = yamledit.WithItems(names, len(names.Items), yamledit.String(img.Name))
			}
			root = yamledit.With(root, yamledit.Keys("export", "images"), names)
		}
		if im.above > 0 && (im.before == nil || levelsUp(im.before.Settings.BundleRoot) < im.above) {
			up := path.Clean(strings.Repeat("../", im.above))
			root = yamledit.With(root, yamledit.Keys("render", "bundleRoot"), yamledit.Value(up))
		}
		return root
	})
}

// firstUnknown says where a config first has a key or value that Image Customizer does not know, or returns "".
func (im *Import) firstUnknown() string {
	for _, img := range im.Images {
		checker := keycheck.Checker{Strict: true}
		for _, c := range img.Configs {
			if mistakes := checker.Check(c.Root); mistakes != nil {
				file := im.Set.Shown(path.Join(img.Dir, path.Base(c.File.Path)))
				return "`" + mistakes[0].At.String() + "` in " + file
			}
		}
	}
	return ""
}

// checkExcluded reports the images that `images.exclude` would leave out.
func (im *Import) checkExcluded(exclude *yamltree.Node) {
	for _, entry := range exclude.List() {
		for _, img := range im.Images {
			if layout.Matches(entry.Value, img.Dir) {
				im.Report.Add(diag.New(render.CodeNotTaken, entry.Span,
					"`"+im.Place.Marker+"` would exclude an image in `"+img.Dir+"`",
					"change this entry, or import only the other directories"))
			}
		}
	}
}

// members returns `images.members` with the directories that it does not match, or nil if it matches all.
func (im *Import) members(old *yamltree.Node) *yamltree.Node {
	if old.IsNull() {
		old = yamledit.List(yamledit.String("*"))
		if slices.ContainsFunc(im.neighbors, func(dir string) bool { return !isImage(im.onDisk(dir + "/" + layout.Image)) }) {
			old = yamledit.List()
		}
	}
	dirs := slices.Clone(im.lone)
	for _, img := range im.Images {
		dirs = append(dirs, img.Dir)
	}
	var added []*yamltree.Node
	for _, dir := range dirs {
		takes := func(member *yamltree.Node) bool { return layout.MatchesMember(member.Value, dir) }
		if !slices.ContainsFunc(old.Items, takes) {
			added = append(added, yamledit.String(render.EscapeGlob(dir)))
		}
	}
	if added == nil || old.Kind != yamltree.List {
		return nil
	}
	return yamledit.WithItems(old, len(old.Items), added...)
}

// imagesAt returns the directories with an image.yaml that are some levels below a root.
func imagesAt(root string, depth int) []string {
	found, _ := doublestar.Glob(os.DirFS(root), strings.Repeat("[^.]*/", depth)+layout.Image) // the pattern is valid
	for i, name := range found {
		found[i] = path.Dir(name)
	}
	return found
}

// covered returns the directories of lone images that a new tailor.yaml above them does not list. It looks only a few
// levels down, because the root may be a home directory.
func (im *Import) covered() (dirs []string) {
	for depth := 2; depth <= 4 && im.before == nil; depth++ {
		for _, dir := range imagesAt(im.Place.Dir, depth) {
			place, _ := render.Find(im.onDisk(dir))
			if place.Standalone && isImage(im.onDisk(dir+"/"+layout.Image)) && !slices.Contains(im.lone, dir) {
				dirs = append(dirs, im.Set.Shown(dir))
			}
		}
	}
	return dirs
}
