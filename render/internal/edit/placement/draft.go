package placement

import (
	"bytes"
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/fragments"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/axes"
	"tailor/render/internal/edit/changeset"
)

// Draft holds the source files of a workspace as trees in memory, so that an edit is cheap to try.
type Draft struct {
	Cells []*Cell

	set        *changeset.Set
	w          *render.Workspace
	images     []*image
	done       []*group // the changes that were made, for the report
	files      map[string]*file
	users      map[string][]*Cell     // the cells that read each file
	isReadOnly func(file string) bool // true for the files that must not be edited
	isNew      func(*Cell) bool       // see ConfineToNewCells
	byKey      map[string]*group      // of the current round
	err        error                  // of the first file that cannot be read or edited
}

// file is a source file of a draft: YAML, or with isText the single string that `$text` loads.
type file struct {
	doc  *yamledit.Document
	root *yamltree.Node // with the edits so far
	// index of the cell to check first: one that rejected an edit will likely reject the next
	nextUser           int
	isText, isFragment bool
	comments           func() yamledit.Comments // of doc
	added, dropped     yamledit.Comments        // comments to add and to delete when the file is written
}

func (f *file) changed() bool { return f.root != f.doc.Root }

type image struct {
	*render.Image

	cells  []*Cell
	Layers []*Layer
	byPath map[string]*Layer
}

// Layer is the definition of an image, or a fragment, which need not exist yet.
type Layer struct {
	File     string
	At       yamltree.Path // of the definition of an inline image
	Fragment *fragments.Fragment
	Cells    []*Cell

	rank int
	// prepared caches the render layer that was built from the tree preparedFrom, which was tried last.
	prepared     *render.Layer
	preparedFrom *yamltree.Node
}

// Cell is a goal with its layers, in their order.
type Cell struct {
	Goal

	image   *image
	Layers  []*Layer
	merged  *mergedCell               // nil until it is needed
	changes []*change                 // what still differs from the goal
	records []editRecord              // of the edits that were made for it
	moved   map[string]*yamltree.Node // items removed for a move, with names not filled in, by their data
	// templates has, for a scalar of Want that was edited or moved, the scalar of the sources that it comes from.
	templates  map[*yamltree.Node]*yamltree.Node
	movedLines lineTemplates
}

// Open returns a draft of the sources in set. The files in readOnly are never edited. w must have been opened from set,
// and goals must have each cell of w once.
func Open(set *changeset.Set, w *render.Workspace, goals []Goal, readOnly map[string]bool) *Draft {
	d := &Draft{set: set, w: w, files: map[string]*file{}, users: map[string][]*Cell{}}
	isLinked := symlinkedFiles(w)
	d.isReadOnly = func(name string) bool { return readOnly[name] || isLinked(name) }
	images := map[*render.Image]*image{}
	for _, img := range w.Images {
		images[img] = d.addImage(img)
	}
	for _, g := range goals {
		c := &Cell{Goal: g, image: images[g.Cell.Image]}
		d.Cells = append(d.Cells, c)
		c.image.cells = append(c.image.cells, c)
		used := append(make([]string, 0, 1+len(g.Cell.Layers)), w.Marker())
		for _, from := range g.Cell.Layers {
			l := c.image.byPath[from.File().Path]
			c.Layers = append(c.Layers, l)
			l.Cells = append(l.Cells, c)
			used = append(used, from.Sources(c.image.Image)...)
		}
		slices.Sort(used)
		for _, name := range slices.Compact(used) {
			d.users[name] = append(d.users[name], c)
		}
		if !identical(g.Config, g.Want) || len(g.Added)+len(g.Dropped) > 0 {
			c.changes = c.compare(d.mergedOf(c).config)
		}
	}
	return d
}

func (d *Draft) addImage(of *render.Image) *image {
	base := &Layer{File: of.Path, At: axes.Editor{Workspace: d.w, Image: of}.Definition()}
	img := &image{Image: of, Layers: []*Layer{base}, byPath: map[string]*Layer{of.Path: base}}
	for _, f := range of.Fragments {
		img.addLayer(f)
	}
	d.images = append(d.images, img)
	return img
}

func (img *image) addLayer(f *fragments.Fragment) *Layer {
	l := &Layer{File: path.Join(img.Dir, f.Path), Fragment: f, rank: len(img.Layers)}
	for _, other := range slices.Backward(img.Layers[1:]) {
		if fragments.SameRank(f, other.Fragment) {
			l.rank = other.rank
			break
		}
	}
	img.Layers = append(img.Layers, l)
	img.byPath[l.File] = l
	return l
}

// LayerFor returns the layer that has the condition of f in the image of the given cell, and adds it if it is new. All
// images in a directory share their fragments, so it returns nil if the path of f is invalid for one of them.
func (d *Draft) LayerFor(of *Cell, f *fragments.Fragment) *Layer {
	img := of.image
	for _, l := range img.Layers[1:] {
		if fragments.SameCondition(l.Fragment, f) {
			return l
		}
	}
	parsed := map[*image]*fragments.Fragment{}
	for _, other := range d.images {
		if other.Dir == img.Dir {
			if parsed[other], _ = fragments.Parse(f.Path, fragments.Image{Matrix: other.Matrix}); parsed[other] == nil {
				return nil
			}
		}
	}
	for other, f := range parsed {
		l := other.addLayer(f)
		for _, c := range other.cells {
			if f.Matches(c.Cell.Values) {
				c.Layers = append(c.Layers, l)
				l.Cells = append(l.Cells, c)
				d.users[l.File] = append(d.users[l.File], c)
				slices.SortFunc(c.Layers[1:], func(a, b *Layer) int { return fragments.Compare(a.Fragment, b.Fragment) })
			}
		}
	}
	return img.Layers[len(img.Layers)-1]
}

// file returns the named file, which it reads on first use: as YAML, or with isText as one string.
func (d *Draft) file(name string, isText bool) *file {
	if d.files[name] == nil {
		raw, err := d.set.Read(name)
		d.err = cmp.Or(d.err, err)
		doc := &yamledit.Document{File: source.New(name, raw)}
		if isText {
			doc.Root, _ = yamltree.Text(doc.File)
		} else {
			doc, _ = yamledit.Open(name, raw) // the workspace reports its faults
		}
		isFragment := slices.ContainsFunc(d.images, func(img *image) bool { return img.byPath[name] != nil })
		d.files[name] = &file{
			doc: doc, root: doc.Root, isText: isText, isFragment: isFragment,
			comments: sync.OnceValue(doc.Comments), added: yamledit.Comments{}, dropped: yamledit.Comments{},
		}
	}
	return d.files[name]
}

// Tree returns the data of a file with the edits so far, or nil.
func (d *Draft) Tree(name string) *yamltree.Node { return d.file(name, false).root }

// write puts the edited trees and the new comments into the set.
func (d *Draft) write() {
	for _, name := range slices.Sorted(maps.Keys(d.files)) {
		switch f := d.files[name]; {
		case d.err != nil || !f.changed() && (f.isText || len(f.added)+len(f.dropped) == 0):
		case f.isText:
			old, _ := d.set.Read(name) // it was read before
			d.err = d.set.Write(name, encodedLike(old, f.root.Value))
		case f.isFragment && f.root.Size() <= 1:
			d.err = d.set.Write(name, f.doc.Without(f.dropped).Emptied())
		default:
			d.err = d.set.Rewrite(f.doc.Without(f.dropped), f.root, f.added)
		}
	}
}

// encodedLike returns a text with the byte order mark and the line ends of a file.
func encodedLike(file []byte, text string) []byte {
	if bytes.Contains(file, []byte("\r\n")) {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	if bom := "\ufeff"; bytes.HasPrefix(file, []byte(bom)) {
		text = bom + text
	}
	return []byte(text)
}

// symlinkedFiles returns a function that reports whether w reaches a file, or its directory, by several paths because
// of a symbolic link. A draft has one tree for each path, so it would miss some of the cells that an edit of such a
// file affects.
func symlinkedFiles(w *render.Workspace) func(name string) bool {
	files, dirs, _ := w.Inputs()
	first := map[string]string{}
	linked := map[string]bool{}
	for _, name := range append(files, dirs...) {
		target := render.WithoutLinks(filepath.Join(w.Dir(), name))
		if other, ok := first[target]; ok {
			linked[name] = true
			linked[other] = true
		}
		first[target] = name
	}
	return func(name string) bool { return linked[name] || linked[path.Dir(name)] }
}
