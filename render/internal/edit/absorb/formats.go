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

// intendedFormat returns the output format that c and its base configs are written for, or "". data returns the config
// of a cell by its path; a base config for which it returns nil is read from disk.
func (r *run) intendedFormat(c render.Rendering, data func(name string) *yamltree.Node) string {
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

// newFormat returns the output format that c's cell must switch to, because the config is new or was edited for another
// format. It returns "" if the format stays.
func (r *run) newFormat(c render.Rendering) string {
	format := r.intendedFormat(c, func(name string) *yamltree.Node { return r.wantedConfig(r.now.byPath[name]) })
	switch {
	case len(c.Cell.Outputs) > 1 || format == c.Output.Format || !slices.Contains(matrix.Formats, format):
		return ""
	case !r.isNewCell(c.Cell) && format == r.intendedFormat(c, r.before.dataAt):
		return ""
	}
	// If the image has such a config in another format, as with an `iso:` for all cells, a section does not decide.
	isPrecedent := func(old render.Rendering) bool {
		return old.Cell.Image.Name == c.Cell.Image.Name && old.Output.Format == c.Output.Format &&
			r.intendedFormat(old, r.before.dataAt) == format
	}
	if ic.FieldFormat.In(r.wantedConfig(c)) == nil && slices.ContainsFunc(r.before.configs, isPrecedent) {
		return ""
	}
	return format
}

// changeFormats edits `outputs` for the configs that are written for another format. If all cells that share an
// `outputs` entry switch to the same format, it edits that entry; otherwise it overrides it in the fragment of the
// cell.
func (r *run) changeFormats(ctx context.Context) error {
	formats := map[string]string{}
	votes := map[source.Span]map[string]bool{}
	origin := func(c render.Rendering) source.Span {
		return cmp.Or(c.Cell.Options(c.Output).Get("format"), &yamltree.Node{}).Span
	}
	for _, c := range r.now.configs {
		format := r.newFormat(c)
		if format != "" && (fileNameHasFormat(c.Cell.Image) || r.keepsOutputs) {
			fmt.Fprintln(&r.out, diag.Clean(c.Output.File+": the config is for "+format+"; update `outputs` manually"))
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

// fileNameHasFormat reports whether the configs of an image would get other names with another format.
func fileNameHasFormat(img *render.Image) bool {
	name := img.Node().Get("fileName")
	return name.IsNull() || slices.ContainsFunc(template.Names(name.Value), func(name string) bool {
		return name == "format" || name == "slug"
	})
}

// setFormat changes the output format of c's cell. origin is the location of the old format. inPlace says that no cell
// keeps the old format, so that it can be replaced there instead of overridden.
func (r *run) setFormat(c render.Rendering, format string, origin source.Span, inPlace bool) error {
	img := c.Cell.Image
	slug := matrix.Slug(img.Name, c.Cell.Values, c.Cell.Arch, format)
	fmt.Fprintln(&r.out, diag.Clean(c.Output.File+": `outputs` has "+format+", so its slug is "+slug))
	r.changeSlug(c.Output.Slug, slug).hasNewFormat = true
	file := img.Path
	at := r.editor(img.Name).Definition()
	inLayer := !origin.IsZero() && slices.ContainsFunc(c.Cell.Layers, func(l *render.Layer) bool {
		return l.File() == origin.File
	})
	if inPlace = inPlace && inLayer; inPlace {
		file = origin.File.Path
	} else if len(c.Cell.Values) > 0 {
		file = fragmentForOutputs(c.Cell)
		at = nil
	}
	if file != img.Path {
		at = nil
	}
	return r.set.Edit(file, func(root *yamltree.Node) *yamltree.Node {
		outputs := yamledit.List(yamledit.Map("format", yamledit.String(format)))
		old := root.At(at).Get("outputs")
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

// fragmentForOutputs returns the fragment in which to override `outputs` for c alone. That is the fragment of c's first
// value if no other cell has the value, it is not an architecture, and c's output is not set in a fragment. Otherwise
// it is the fragment of the whole cell.
func fragmentForOutputs(c *render.Cell) string {
	first := c.Values[0]
	hasFirst := func(other matrix.Cell) bool { return other[0] == first && !slices.Equal(other, c.Values) }
	isInFragment := func(n *yamltree.Node) bool { return n != nil && layout.IsFragment(n.Span.File.Path) }
	if first.Axis == matrix.ArchAxis || slices.ContainsFunc(c.Image.Cells, hasFirst) ||
		isInFragment(c.Options(c.Outputs[0])) {
		return ownFragment(c.Image, c.Values)
	}
	return ownFragment(c.Image, c.Values[:1])
}
