package importer

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render/importer/internal/styled"
)

// shareLayouts makes disk layouts equal that differ in sizes only, with a param for each such size. Unless all cells
// then have the same one, it moves each layout into a file that the documents include.
func (img *Image) shareLayouts(documents values) []File {
	shapes := partition{}
	order := make([]string, 0, len(documents))
	for cell := range len(documents) {
		if v := documents[cell].Get("config").Get(ic.LayoutKey); v != nil && ic.IsLayout(v.Tree()) {
			order = append(order, shape(v))
			shapes.add(order[len(order)-1], cell, v)
		}
	}
	files := make([]File, 0, len(shapes))
	taken := newNames()
	for _, key := range distinct(order) {
		l := &layer{cells: slices.Sorted(maps.Keys(shapes[key]))}
		l.fixed = img.fixed(l.cells)
		copies := shapes[key].of(l)
		s := sizes{documents.of(l), img.takenNames()}
		own := map[*styled.Value]*styled.Value{}
		if slices.ContainsFunc(copies, func(v *styled.Value) bool { return disk(v).Get(ic.DiskSizeKey) == nil }) {
			for _, v := range copies {
				if size := disk(v).Remove(ic.DiskSizeKey); size != nil {
					own[v] = size
				}
			}
		}
		s.toParams(ic.LayoutKey, "disk", copies)
		if len(l.cells) == len(documents) && len(own) == 0 {
			return nil
		}
		name := img.Prefix + "layouts/" + taken.take(img.nameOf(l.cells)) + ".yaml"
		layout := l.join(copies...)
		if len(own) > 0 {
			disk(layout).Comments.Add(styled.Above, "# Only some variants set `"+ic.DiskSizeKey+"`: see their fragments.\n")
		}
		files = append(files, File{Path: name, Text: strings.Join(layout.Comments[:], "") + layout.String()})
		for _, v := range copies {
			*v = *reference(name, own[v]).As(ic.LayoutKey)
		}
	}
	return files
}

// disk returns the first disk of a layout, or nil.
func disk(layout *styled.Value) *styled.Value {
	if disks := layout.Get(ic.DisksKey); disks != nil && disks.Kind == yamltree.List && len(disks.Children) > 0 {
		return disks.Children[0]
	}
	return nil
}

// reference returns what stands for the layout in a file. size is that of the disk if other cells leave it out, which
// a param cannot say. Otherwise it is nil.
func reference(name string, size *styled.Value) *styled.Value {
	if size == nil {
		return styled.Map(styled.Text(name).As(directives.KeyInclude)).Inline()
	}
	first := &styled.Value{Scalar: &yamltree.Node{Type: yamltree.Int, Value: "0"}}
	merge := styled.Map(first.As("index"), styled.List(styled.Map(size)).As("items"))
	return styled.Map(styled.Text(name).As(directives.KeyUse),
		styled.Map(merge.As(directives.KeyMerge)).Inline().As(ic.DisksKey))
}

// shape returns the data of a layout without its sizes.
func shape(layout *styled.Value) string {
	layout = styled.Join(layout)
	if size := disk(layout).Get(ic.DiskSizeKey); size != nil && size.Scalar != nil {
		disk(layout).Remove(ic.DiskSizeKey)
	}
	layout.Walk(ic.LayoutKey, func(at string, v *styled.Value) {
		if ic.IsSize(at) && !v.Scalar.IsNull() {
			*v = *styled.Text("").As(v.Key.Name)
		}
	})
	return layout.Data()
}

// sizes has the documents of the cells that share a layout, and the names of their params.
type sizes struct {
	documents []*styled.Value
	taken     names
}

// toParams moves the sizes that differ to params. copies are what the cells have at a path, and owner is the disk or
// partition around it. It reports whether a param is no string: in brackets it would need quotes and become one.
func (s sizes) toParams(at, owner string, copies []*styled.Value) (typed bool) {
	first := copies[0]
	if id := first.Get("id"); id != nil && id.Scalar != nil {
		owner = id.Scalar.Value
	}
	for _, column := range styled.Columns(copies) {
		typed = s.toParams(column[0].Path(at), owner, column) || typed
	}
	first.Flow = first.Flow && !typed
	differs := func(v *styled.Value) bool { return !yamltree.Equal(v.Scalar, first.Scalar) }
	if !slices.ContainsFunc(copies, differs) {
		return typed
	}
	name := s.taken.take(ParamName(owner, first.Key.Name))
	for i, v := range copies {
		typed = typed || v.Scalar.Type != yamltree.String
		s.documents[i].Get("params").Add(styled.Join(v).As(name))
		v.Scalar = styled.Text(template.Ref(name)).Scalar
		v.Comments = styled.Comments{}
	}
	return typed
}

func camelCase(text string) string {
	parts := words(text)
	for i, word := range parts[1:] {
		parts[i+1] = strings.ToUpper(word[:1]) + word[1:]
	}
	return strings.Join(parts, "")
}

// fixed returns the values that some cells all have.
func (img *Image) fixed(cells []int) matrix.Cell {
	return slices.DeleteFunc(slices.Clone(img.Configs[cells[0]].Cell), func(pin matrix.Pair) bool {
		return slices.ContainsFunc(cells, func(cell int) bool { return !slices.Contains(img.Configs[cell].Cell, pin) })
	})
}

// nameOf returns a name for a file that some cells share: the words that their values have in common, else the first
// value. It leaves out the default architecture.
func (img *Image) nameOf(cells []int) string {
	var first []string
	count := map[string]int{}
	for _, cell := range slices.Backward(cells) {
		first = words(matrix.Stem("", img.Configs[cell].Cell))
		for _, word := range distinct(first) {
			count[word]++
		}
	}
	common := slices.DeleteFunc(slices.Clone(first), func(word string) bool {
		return count[word] < len(cells) || word == matrix.DefaultArch
	})
	return cmp.Or(strings.Join(common, "-"), img.Configs[cells[0]].Cell[0].Value)
}
