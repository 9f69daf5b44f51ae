package importer

import (
	"cmp"
	"slices"

	"tailor/directives"
	"tailor/internal/layout"
	"tailor/matrix"
	"tailor/render/importer/internal/styled"
	"tailor/render/internal/edit/cover"
)

// files writes the definition of the image, its fragments and its parts.
func (p *placer) files(documents placed, cells []matrix.Cell, usualName string) []File {
	parts := p.parts(documents)
	documents[p.base] = cmp.Or(documents[p.base], styled.Map())
	if usualName != "" {
		param := styled.Map(styled.Text(usualName).As(directives.KeyDefault)).Inline().As(p.img.fileParam())
		entry(documents[p.base], styled.Map().As("params")).Add(param)
	}
	files := make([]File, 0, len(documents)+len(parts))
	for _, l := range documents.layers() {
		if l == p.base {
			files = append(files, File{Path: layout.Image, Text: fileText(p.img.definition(cells), documents[l])})
		} else if text := fileText(styled.Map(), documents[l]); text != "" {
			files = append(files, File{l.fragment.Path, text, l.fragment})
		}
	}
	return append(files, parts...)
}

// fileText returns the text of a file that has the sections of a document after its own entries.
func fileText(file, document *styled.Value) string {
	for _, key := range []string{"outputs", "params", "config"} {
		if v := document.Get(key); v != nil {
			v.Gap = true
			v.Flow = false
			file.Add(v)
		}
	}
	head := document.Get(headKey)
	switch {
	case head == nil:
		return file.String()
	case file.Children == nil:
		return head.Scalar.Value
	}
	return head.Scalar.Value + "\n" + file.String()
}

// parts moves the config of each group whose path would be too long to a part, which the fragment of each of its values
// uses. Groups inside such a group become parts too, so that they still apply after it.
func (p *placer) parts(documents placed) []File {
	var files []File
	taken := newNames()
	for _, l := range documents.layers() {
		if !l.group || len(l.when) > 1 {
			continue
		}
		members := p.members(l)
		if len(l.fragment.Path) <= cover.LongestPath && documents[members[0]].Get("config").Get(directives.KeyUse) == nil {
			continue
		}
		name := p.img.Prefix + "parts/" + taken.take(p.img.nameOf(l.cells)) + ".yaml"
		files = append(files, File{Path: name, Text: documents[l].Get("config").String()})
		delete(documents, l)
		for _, m := range members {
			documents[m] = cmp.Or(documents[m], styled.Map())
			entry(entry(documents[m], styled.Map().As("config")),
				styled.List().Inline().As(directives.KeyUse)).Add(styled.Text(name))
		}
	}
	return files
}

// members returns the layers of the single values of a group.
func (ls *layers) members(group *layer) []*layer {
	out := make([]*layer, len(group.when[0].Values))
	for i, value := range group.when[0].Values {
		out[i] = ls.byValue[matrix.Pair{Axis: group.when[0].Name, Value: value}]
	}
	return out
}

// entry returns the entry of a map with the key of empty. If there is none, empty becomes the first one.
func entry(in, empty *styled.Value) *styled.Value {
	if in.Get(empty.Key.Name) == nil {
		in.Children = slices.Insert(in.Children, 0, empty)
	}
	return in.Get(empty.Key.Name)
}

// definition returns what an image has besides the sections that merge.
func (img *Image) definition(cells []matrix.Cell) *styled.Value {
	generated := styled.Texts(img.Generated)
	axes := styled.Map()
	selection := styled.Map()
	generated.Comments[styled.Above] = "# These files did not exist when the configs were imported.\n# Remove an entry " +
		"unless your build creates its files: changes to them will not trigger a rebuild.\n"
	for _, axis := range img.Matrix {
		axes.Add(styled.Texts(axis.Values).As(axis.Name))
	}
	if include, exclude := img.Matrix.Selectors(cells); include != nil {
		selection.Add(selectors(include).As("include"))
	} else if exclude != nil {
		selection.Add(selectors(exclude).As("exclude"))
	}
	out := styled.Map(styled.Text(img.Name).As("name"), styled.Text(img.FileName).As("fileName"))
	for _, v := range []*styled.Value{generated.As("generated"), axes.As("matrix"), selection.As("selectors")} {
		v.Gap = true
		if v.Children != nil {
			out.Add(v)
		}
	}
	return out
}

// selectors returns the axes and values of selectors. A single value stands alone.
func selectors(list []matrix.Selector) *styled.Value {
	out := styled.List()
	for _, s := range list {
		pins := styled.Map().Inline()
		for _, pin := range s {
			values := styled.Texts(pin.Values)
			pins.Flow = pins.Flow && values.Flow
			if len(pin.Values) == 1 {
				values = values.Children[0]
			}
			pins.Add(values.As(pin.Name))
		}
		out.Add(pins)
	}
	return out
}
