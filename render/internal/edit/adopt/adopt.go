// Package adopt imports the configs of a repository into one workspace.
//
// Relative paths in a config start at its directory, so each directory with configs becomes one image. Package importer
// makes the files of an image, and this one does what is around them:
//
//	search.go     finds the configs below directories
//	names.go      names the images
//	inputs.go     follows the paths in the configs, for `generated:` and `bundleRoot`
//	manifest.go   finds the root, and writes tailor.yaml
//	summary.go    says what was done
package adopt

import (
	"context"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/importer"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
)

// CodeNothing is a directory without a config to import.
const CodeNothing diag.Code = "T0650"

// Import is one run of `tailor import`.
type Import struct {
	// Paths name configs and directories. Name and FileName may be empty.
	Paths          []render.Arg
	Name, FileName render.Arg
	// AnyOrder are the patterns of IgnoreOrder.
	AnyOrder    []yamltree.Path
	IgnoreOrder []render.Arg
	// Place is the workspace, see [Root]. Set gets its new files, and Report the problems.
	Place  render.Place
	Set    *changeset.Set
	Report *diag.Report

	// Images are sorted by directory.
	Images []*Image
	// Skipped says why files that the user may expect are not imported, by their paths in the workspace.
	Skipped map[string]string
	// Settings are those of the workspace afterwards.
	Settings render.Settings

	before    *render.Workspace // nil for a new one
	lone      []string          // directories with an image that no tailor.yaml lists
	neighbors []string          // those that a new tailor.yaml finds by default
	notes     string            // of the proof
	unknown   string            // what kept `checks.imageCustomizer` out of a new tailor.yaml
	above     int               // how many directories above the root the configs reach
}

// Image is the image of a directory.
type Image struct {
	importer.Image

	// Dir is the directory in the workspace.
	Dir     string
	Written []importer.File
}

// Plan adds the files of the images to the set, and proves that each config comes out of them with the same data.
func (im *Import) Plan(ctx context.Context) error {
	im.Skipped = map[string]string{}
	if exists(im.onDisk(im.Place.Marker)) {
		w, err := render.OpenContext(ctx, im.Place, render.OpenOptions{}, nil) // the proof reports the faults that matter
		if err != nil {
			return err
		}
		defer w.Close()
		w.LoadAll()
		im.before = w
	} else {
		im.neighbors = imagesAt(im.Place.Dir, 1)
	}
	if err := im.read(ctx); err != nil || im.Report.HasErrors() || im.Images == nil {
		return err
	}
	im.nameImages()
	im.warnOfIdlePatterns()
	if im.Report.HasErrors() {
		return nil
	}
	for _, img := range im.Images {
		if err := im.add(ctx, img); err != nil {
			return err
		}
	}
	if err := im.writeManifest(); err != nil || im.Report.HasErrors() {
		return err
	}
	var err error
	im.notes, err = prove.Check(ctx, im.Set, prove.Intent{Kind: prove.Import, Verify: im.verify})
	return err
}

// read makes an image without files for each directory with configs.
func (im *Import) read(ctx context.Context) error {
	configs, err := im.search(ctx)
	if err != nil {
		return err
	}
	byDir := map[string][]importer.Config{}
	exported := map[string]bool{}
	for _, c := range configs {
		name := path.Join(c.Dir, c.FileName())
		if exported[name] {
			im.Report.Add(diag.New(importer.CodeNotOne, source.NewPath(c.File.Path).Whole(),
				"two configs would be rendered as `"+c.FileName()+"`", "rename one of them"))
		}
		exported[name] = true
		byDir[c.Dir] = append(byDir[c.Dir], c)
	}
	manifest := parse(im.onDisk(im.Place.Marker))
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		img := &Image{Dir: dir, Image: importer.Image{Configs: byDir[dir], AnyOrder: im.AnyOrder, Workspace: manifest}}
		im.Report.Add(img.SetAxes(im.FileName)...)
		im.Images = append(im.Images, img)
		if name := path.Join(dir, layout.Image); exists(im.onDisk(name)) {
			help := "rename the file, because tailor needs this name for the definition of the image"
			if isImage(im.onDisk(name)) {
				help = "`tailor absorb` adds a config to that image; to import again, move it and its `by-*` directories away"
			}
			im.Report.Add(diag.New(changeset.CodeExists, source.NewPath(name).Whole(),
				"`"+im.Set.Shown(name)+"` already exists", help))
		}
	}
	return nil
}

// warnOfIdlePatterns warns of each `--ignore-order` that matches no list.
func (im *Import) warnOfIdlePatterns() {
	for i, pattern := range im.AnyOrder {
		matches := false
		for _, img := range im.Images {
			for _, c := range img.Configs {
				pattern.Each(c.Root, func(_ yamltree.Path, n *yamltree.Node) { matches = matches || n.Kind == yamltree.List })
			}
		}
		if !matches {
			arg := im.IgnoreOrder[i]
			im.Report.Add(diag.Warn(render.CodeIdlePolicy, arg.Span, "no config has a list at `"+arg.Value+"`",
				"write the path of a list, such as `os.packages.install`"))
		}
	}
}

// add makes the files of an image.
func (im *Import) add(ctx context.Context, img *Image) (err error) {
	im.followPaths(img)
	for _, img.Prefix = range []string{"", img.Name + "-"} {
		if img.Written, err = work.Await(ctx, "importing", img.Files); err != nil {
			return err
		}
		if !im.mixesFiles(img) {
			break
		}
	}
	for _, f := range img.Written {
		name := path.Join(img.Dir, f.Path)
		text := []byte(f.Text)
		if there, _ := im.Set.Read(name); slices.Equal(there, im.Set.InStyle(text)) { // Create reports the error
			continue
		}
		if err := im.Set.Create(name, text); err != nil {
			return err
		}
		for _, c := range img.Configs {
			if f.Fragment == nil || f.Fragment.Matches(c.Cell) {
				im.Set.MadeFrom(name, im.onDisk(c.File.Path))
			}
		}
	}
	return nil
}

// mixesFiles reports whether the included files of an image would lie among files of the user.
func (im *Import) mixesFiles(img *Image) bool {
	texts := map[string]string{}
	dirs := map[string]bool{}
	for _, f := range img.Written[1:] {
		if f.Fragment == nil {
			name := im.onDisk(path.Join(img.Dir, f.Path))
			texts[name] = f.Text
			dirs[filepath.Dir(name)] = true
		}
	}
	for dir := range dirs {
		entries, err := os.ReadDir(dir)
		if err != nil && exists(dir) || slices.ContainsFunc(entries, func(e os.DirEntry) bool {
			name := filepath.Join(dir, e.Name())
			return texts[name] == "" || string(content(name)) != texts[name]
		}) {
			return true
		}
	}
	return false
}

// verify compares the configs with what comes out of their images.
func (im *Import) verify(w *render.Workspace) error {
	im.Settings = w.Settings
	var faults []diag.Diagnostic
	for _, img := range im.Images {
		faults = append(faults, img.Compare(w, img.Dir)...)
	}
	if len(faults) > 0 && w.Report().HasErrors() {
		faults = w.Report().All() // they are the reason
	}
	return diag.Join(faults)
}
