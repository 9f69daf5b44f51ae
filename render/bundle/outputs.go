package bundle

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/layout"
	"tailor/internal/view"
	"tailor/render"
)

// findOutputs finds the files that tailor writes below the root of the bundle. They are not assets. It sets Overlaps
// and InPlace.
func (f *finder) findOutputs(plan *render.Plan) {
	sources := f.w.Sources()
	for _, img := range f.w.Images {
		sources = append(sources, slices.Concat(img.Included())...)
	}
	for _, name := range sources {
		for dir := path.Join(f.prefix, path.Dir(name)); dir != "."; dir = path.Dir(dir) {
			f.outputs[dir] = false
		}
	}
	for _, dir := range []string{cmp.Or(f.w.Settings.OutputDir, layout.DefaultOutput), f.w.Settings.ExportDir} {
		if dir != "" && !filepath.IsAbs(dir) {
			dir = filepath.Join(f.w.Dir(), dir)
		}
		f.addOutput(dir)
	}
	below, holdsSources := f.addOutput(f.o.OutputDir)
	if !holdsSources {
		return
	}
	f.b.Overlaps = true
	f.b.InPlace = below == "."
	f.w.LoadAll() // nothing that any image includes may be overwritten
	for _, c := range plan.Cells {
		for _, o := range c.Outputs {
			f.outputs[path.Join(below, f.outputPath(c.Path(o)))] = true
		}
	}
	f.addOldOutputs = sync.OnceFunc(func() {
		file, err := f.w.View().Open(filepath.Join(f.b.Dir, below, ManifestName))
		if err != nil {
			return
		}
		defer file.Close()
		new(Manifest).decode(newDecoder(file), func(e *Entry) bool { // package output reports a damaged one
			if e.Kind == KindConfig || !f.b.InPlace { // with InPlace, an asset is its own source
				f.outputs[path.Join(below, e.Path)] = true
			}
			return false
		})
	})
}

// addOutput marks dir as an output directory, unless it contains sources; then only individual files in it are outputs.
// rel is the path of dir relative to the root of the bundle, with links resolved, or "" if dir does not exist.
func (f *finder) addOutput(dir string) (rel string, holdsSources bool) {
	abs := view.WithoutLinks(f.w.View(), dir)
	_, err := f.w.View().Lstat(abs)
	if err == nil {
		rel, err = filepath.Rel(f.b.Dir, abs)
	}
	if dir == "" || err != nil { // it does not exist
		return "", false
	}
	isOutputDir, known := f.outputs[rel]
	if known && !isOutputDir || strings.Trim(rel, "./") == "" { // the root, or a directory above it
		return rel, true
	}
	f.outputs[rel] = true
	return rel, false
}

// isOutput reports whether tailor writes the bundle path name.
func (f *finder) isOutput(name string) bool {
	if f.addOldOutputs != nil && (!f.isExport() || layout.IsYAML(name)) {
		f.addOldOutputs()
	}
	return f.outputs[name] || strings.HasPrefix(path.Base(name), Reserved) || f.isOutputTree(path.Dir(name))
}

// isOutputTree reports whether tailor writes everything in a directory: it is an output directory, has a manifest, or
// is inside such a directory.
func (f *finder) isOutputTree(dir string) bool {
	isOutputDir, known := f.outputs[dir]
	if !known {
		_, err := f.b.root.Lstat(path.Join(dir, ManifestName))
		isOutputDir = err == nil || f.isOutputTree(path.Dir(dir))
		f.outputs[dir] = isOutputDir
	}
	return isOutputDir
}
