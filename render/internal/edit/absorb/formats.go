package absorb

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/axes"
)

// formatOf returns the format that a config and its base configs are written for, or "". data returns the configs of
// cells by their paths.
func (r *run) formatOf(c render.Rendering, data func(name string) *yamltree.Node) string {
	chain := ic.Chain(c.Path(), func(name string) *yamltree.Node {
		config := data(name)
		if info, err := os.Stat(r.set.Absolute(name)); config == nil && err == nil && info.Mode().IsRegular() &&
			info.Size() <= yamltree.MaxFile {
			text, _ := os.ReadFile(r.set.Absolute(name)) // the bundle reports a base config that cannot be read
			config, _ = yamltree.Parse(source.New(name, text))
		}
		return config
	})
	return ic.IntendedFormat(chain)
}

func (s *state) dataAt(name string) *yamltree.Node { return s.byPath[name].Config }

// newFormat returns the format that the cell of a config must get, because the config is new or now says so; or "".
func (r *run) newFormat(c render.Rendering) string {
	format := r.formatOf(c, func(name string) *yamltree.Node { return r.want(r.now.byPath[name]) })
	switch {
	case len(c.Cell.Outputs) > 1 || format == c.Output.Format || !slices.Contains(matrix.Formats, format):
		return ""
	case !r.isNewCell(c.Cell) && format == r.formatOf(c, r.before.dataAt):
		return ""
	}
	// Where the image has such a config in another format, as with an `iso:` for all cells, a section does not decide.
	if ic.FieldFormat.In(r.want(c)) == nil && slices.ContainsFunc(r.before.configs, func(old render.Rendering) bool {
		return old.Cell.Image.Name == c.Cell.Image.Name && old.Output.Format == c.Output.Format &&
			r.formatOf(old, r.before.dataAt) == format
	}) {
		return ""
	}
	return format
}

// changeFormats edits `outputs` for the configs that name another format: where the old one is written if all its cells
// change alike, else in the fragment of the cell.
func (r *run) changeFormats(ctx context.Context) error {
	formats, votes := map[string]string{}, map[source.Span]map[string]bool{}
	origin := func(c render.Rendering) source.Span {
		return cmp.Or(c.Cell.Options(c.Output).Get("format"), &yamltree.Node{}).Span
	}
	for _, c := range r.now.configs {
		format := r.newFormat(c)
		if format != "" && (namesFormat(c.Cell.Image) || r.keepsOutputs) {
			fmt.Fprintln(&r.out, diag.Clean(c.Output.File+": it is written for "+format+"; change `outputs` yourself"))
		} else if format != "" {
			formats[c.Output.Slug] = format
		}
		if votes[origin(c)] == nil {
			votes[origin(c)] = map[string]bool{}
		}
		votes[origin(c)][formats[c.Output.Slug]] = true
	}
	if len(formats) == 0 {
		return nil
	}
	var err error
	for _, c := range r.now.configs {
		if format := formats[c.Output.Slug]; format != "" {
			err = errors.Join(err, r.setFormat(c, format, origin(c), len(votes[origin(c)]) == 1))
		}
	}
	return r.reopen(ctx, err)
}

// namesFormat reports whether the configs of an image would get other names with another format.
func namesFormat(img *render.Image) bool {
	name := img.Node().Get("fileName")
	return name.IsNull() || slices.ContainsFunc(template.Names(name.Value), func(name string) bool {
		return name == "format" || name == "slug"
	})
}

// setFormat gives a cell another format. The old one is written at origin, and with inPlace no cell keeps it.
func (r *run) setFormat(c render.Rendering, format string, origin source.Span, inPlace bool) error {
	img := c.Cell.Image
	slug := matrix.Slug(img.Name, c.Cell.Values, c.Cell.Arch, format)
	fmt.Fprintln(&r.out, diag.Clean(c.Output.File+": `outputs` has "+format+", so its slug is "+slug))
	r.changeSlug(c.Output.Slug, slug).hasNewFormat = true
	file, at := img.Path, r.editor(img.Name).Definition()
	inLayer := !origin.IsZero() && slices.ContainsFunc(c.Cell.Layers, func(l *render.Layer) bool {
		return l.File() == origin.File
	})
	if inPlace = inPlace && inLayer; inPlace {
		file = origin.File.Path
	} else if len(c.Cell.Values) > 0 {
		file, at = cellFragment(c.Cell), nil
	}
	if file != img.Path {
		at = nil
	}
	return r.set.Edit(file, func(root *yamltree.Node) *yamltree.Node {
		outputs, old := yamledit.List(yamledit.Map("format", yamledit.String(format))), root.At(at).Get("outputs")
		if inPlace {
			outputs = yamledit.Transform(old, func(n *yamltree.Node) *yamltree.Node {
				if n.Get("format") == nil {
					return n
				}
				return yamledit.InPlaceOf(n, outputs.Items[0]) // the options of the old format go
			})
		} else if inLayer {
			outputs = yamledit.Map(directives.KeyReplace, outputs)
		}
		return yamledit.With(root, at, axes.WithSection(root.At(at), outputs, "outputs"))
	})
}

// cellFragment returns the fragment of a cell alone: that of its first value, if nothing that applies later has
// outputs.
func cellFragment(c *render.Cell) string {
	first := c.Values[0]
	hasFirst := func(other matrix.Cell) bool { return other[0] == first && !slices.Equal(other, c.Values) }
	isInFragment := func(n *yamltree.Node) bool { return n != nil && layout.IsFragment(n.Span.File.Path) }
	if first.Axis == matrix.ArchAxis || slices.ContainsFunc(c.Image.Cells, hasFirst) ||
		isInFragment(c.Options(c.Outputs[0])) {
		return ownFragment(c.Image, c.Values)
	}
	return ownFragment(c.Image, c.Values[:1])
}
