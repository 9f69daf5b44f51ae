package absorb

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/layout"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/importer"
	"tailor/render/internal/edit/cover"
)

// fileParam splits a `fileName` that is one param and an optional extension: for `${file}.yaml` it returns "file"
// and ".yaml". For any other `fileName`, including an axis or a built-in name, it returns empty strings.
func fileParam(img *render.Image) (param, extension string) {
	n := img.Node().Get("fileName")
	if n == nil {
		return "", ""
	}
	parts, _ := template.Parse(nil, n.Value)
	if len(parts) != 3 || parts[0].Text+layout.Stem(parts[2].Text) != "" ||
		slices.Contains(append(img.Matrix.AxisNames(), "slug", "name", "arch", "format"), parts[1].Text) {
		return "", ""
	}
	return parts[1].Text, parts[2].Text
}

// fileNamePattern returns the name of a config with `${axis}` in place of the values of its cell.
func fileNamePattern(c render.Rendering) string {
	img := c.Cell.Image
	open := slices.Clone(c.Cell.Values)
	names := c.Names()
	for i := range open {
		open[i].Value = template.Ref(open[i].Axis)
		names.Axes[i].Text = open[i].Value
	}
	names.Builtins = append([]directives.Name{
		{Name: "slug", Text: matrix.Slug(img.Name, open, c.Cell.Arch, c.Output.Format)},
		{Name: "format", Text: c.Output.Format},
	}, names.Builtins...)
	pattern := img.Node().Get("fileName")
	if pattern.IsNull() {
		pattern = yamledit.String("${slug}")
	}
	n, _ := names.Fill(pattern, "") // it gave the name of c
	extension := path.Ext(c.Output.File)
	return strings.TrimSuffix(n.Value, extension) + extension
}

// cellsForFileName returns the cells that could have the file name name, assuming that it follows the same pattern as
// the file name of like.
func cellsForFileName(name string, like render.Rendering) []matrix.Cell {
	if param, _ := fileParam(like.Cell.Image); param == "" {
		return matchCells(fileNamePattern(like), name, like.Cell.Values)
	}
	// A param allows any file name. Look for axis values among its words, and also try the whole name as one value.
	dir := like.Cell.Image.Dir
	values := like.Cell.Values
	arch, words := importer.Arch(dir, layout.Stem(name))
	_, pattern := importer.Arch(dir, layout.Stem(like.Output.File))
	out := matchCells(fileNamePattern(like), name, values)
	pattern = "-" + pattern + "-"
	for _, p := range values {
		if p.Axis != matrix.ArchAxis {
			pattern = strings.Replace(pattern, "-"+p.Value+"-", "-${"+p.Axis+"}-", 1)
			out = slices.Concat(out, matchCells(template.Ref(p.Axis), words, values),
				matchCells(template.Ref(p.Axis), words+"-"+arch, values))
			if prefix := like.Cell.Image.Name + "-"; !strings.HasPrefix(p.Value, prefix) { // the slug has that name already
				out = append(out, matchCells(prefix+template.Ref(p.Axis), words, values)...)
			}
		}
	}
	out = append(out, matchCells(pattern, "-"+words+"-", values)...)
	if i := slices.Index(like.Cell.Image.Matrix.AxisNames(), matrix.ArchAxis); i >= 0 {
		if all := like.Cell.Image.Matrix[i].Values; arch == "" && !slices.Contains(all, matrix.DefaultArch) {
			arch = all[0]
		}
		for _, cell := range out {
			cell[i].Value = cmp.Or(arch, matrix.DefaultArch)
		}
	}
	return out
}

// matchCells returns the cells for which pattern expands to text. On axes that pattern does not use, they have the
// values of cell.
func matchCells(pattern, text string, cell matrix.Cell) (out []matrix.Cell) {
	names := template.Names(pattern)
	for _, values := range template.Match(pattern, text, cover.Allows) {
		next := slices.Clone(cell)
		for i, p := range next {
			if at := slices.Index(names, p.Axis); at >= 0 {
				next[i].Value = values[at]
			}
		}
		out = append(out, next)
	}
	return out
}
