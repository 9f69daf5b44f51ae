package inputs

import (
	"path/filepath"
	"slices"

	"tailor/render/bundle"
)

// Index finds a cell that reads a file. Unlike a [List], it also has each file that a digest covers.
type Index struct {
	finder *Finder
	byPath map[string][]use  // by the real path of the input
	above  map[string]string // the slug of a cell that reads something in each of these directories
	seen   map[[3]string]bool
	assets bundle.InputFilter // visits a directory once, however many cells name it
}

// use is an input of the cell with a slug.
type use struct {
	Input

	slug string
}

// NewIndex returns an empty index.
func (f *Finder) NewIndex() *Index {
	return &Index{finder: f, byPath: map[string][]use{}, above: map[string]string{}, seen: map[[3]string]bool{}}
}

// Add adds all that a cell reads.
func (x *Index) Add(l List) {
	slug := l.config.Output.Slug
	for in := range l.Compared() {
		x.add(in, slug)
	}
	x.assets.Has(l.config, func(a *bundle.Asset) bool {
		x.add(Input{Kind: File, Path: x.finder.fromBundleRoot(a.Path)}, slug)
		return false
	})
}

func (x *Index) add(in Input, slug string) {
	key := [3]string{string(in.Kind), in.Path, in.Glob}
	if x.seen[key] {
		return
	}
	x.seen[key] = true
	in.Path = x.finder.RealPath(in.Path)
	x.byPath[in.Path] = append(x.byPath[in.Path], use{in, slug})
	for dir := filepath.Dir(in.Path); x.above[dir] == ""; dir = filepath.Dir(dir) {
		x.above[dir] = slug
	}
}

// Reader returns the slug of a cell that reads the file name, or something in the directory name, and the kind of that
// input. slug is "" if there is none.
func (x *Index) Reader(name string) (slug string, kind Kind) {
	name = x.finder.RealPath(name)
	reads := func(u use) bool {
		return u.Path == name || u.Contains(name) && (u.Kind != RPMs || filepath.Ext(name) == ".rpm")
	}
	for dir := name; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if at := slices.IndexFunc(x.byPath[dir], reads); at >= 0 {
			return x.byPath[dir][at].slug, x.byPath[dir][at].Kind
		}
	}
	return x.above[name], File
}
