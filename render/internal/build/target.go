package build

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// Target is an image that the workspace builds today. With other values of `--set`, it may have another name, and even
// another slug.
type Target struct {
	cell   *render.Cell
	output render.Output
	names  *directives.Names
	// patterns match its file names, without the extension of a compression. They are templates in which only params are
	// left. A name in a template matches no empty text, so the second one lacks the params that are empty.
	patterns [2]string
}

// TargetsOf returns the targets of w by slug, also those that are skipped or for another architecture. faulty has the
// [matrix.Stem] of each cell whose outputs are unknown because of an error.
func TargetsOf(w *render.Workspace) (targets map[string]*Target, faulty []string) {
	targets = map[string]*Target{}
	for _, img := range w.Images {
		for _, cell := range w.Evaluate(img) {
			if len(cell.Outputs) == 0 {
				faulty = append(faulty, matrix.Stem(img.Name, cell.Values))
			}
			for _, o := range cell.Outputs {
				targets[o.Slug] = newTarget(cell, o)
			}
		}
	}
	return targets, faulty
}

func newTarget(cell *render.Cell, o render.Output) *Target {
	t := &Target{cell: cell, output: o, names: cell.OutputNames(o)}
	name := o.Slug
	if n := cell.Image.ImageName(); n != nil {
		name = t.leaveParams(n.Value)
	}
	extension := ic.Extension(o.Format)
	t.patterns[0] = strings.TrimSuffix(plainName(name), extension) + extension
	dropEmpty := func(param string) (string, bool) { return "", t.value(param) == "" }
	t.patterns[1] = template.ExpandKnown(t.patterns[0], dropEmpty)
	return t
}

// plainName returns the name of an image as if it were neither a clone nor compressed.
func plainName(name string) string {
	return records.WithoutCloneMark(strings.TrimSuffix(name, ic.ZstdExtension))
}

// value returns the text of an axis, a param or a built-in name.
func (t *Target) value(name string) string {
	n, _ := t.names.Fill(yamltree.NewString(template.Ref(name), yamltree.DoubleQuoted, source.Span{}), "")
	return n.Value
}

// leaveParams expands the template text, except for the params that have a plain value. outer are the params that
// are being expanded, because a faulty cell may have a cycle.
func (t *Target) leaveParams(text string, outer ...string) string {
	return template.ExpandKnown(text, func(name string) (string, bool) {
		param := t.names.Params.Get(name)
		if _, isAxis := t.cell.Values.Value(name); isAxis || param == nil {
			return t.value(name), true
		}
		if template.Names(param.Value) == nil || slices.Contains(outer, name) {
			return "", false
		}
		return t.leaveParams(param.Value, append(outer, name)...), true
	})
}

func (t *Target) isSet(param string) bool {
	n := t.names.Params.Get(param)
	return n != nil && n.Span.IsCommandLine()
}

// isFromFragment reports whether a param tells cells apart, like the name of a product, and so is hardly ever set.
func (t *Target) isFromFragment(param string) bool {
	n := t.names.Params.Get(param)
	return n != nil && !n.Span.IsZero() && layout.IsFragment(n.Span.File.Path)
}

// paramsIn returns the params that the source of a rendered value uses itself.
func (t *Target) paramsIn(value *yamltree.Node) (params []string) {
	value.Walk(func(n *yamltree.Node) {
		if n.Kind == yamltree.Scalar {
			params = append(params, template.Names(n.Span.Text())...)
		}
	})
	return slices.DeleteFunc(params, func(name string) bool { return t.names.Params.Get(name) == nil })
}

func (t *Target) formatParams() []string { return t.paramsIn(t.cell.Options(t.output).Get("format")) }

// hasName reports whether name is what the image is called with the present values.
func (t *Target) hasName(name string) bool {
	return records.WithoutCloneMark(name) == t.output.ImageFile()
}

// readings counts the ways to read name as one of this image, in which the fixed params have their present values.
func (t *Target) readings(name string, isFixed func(param string) bool) (count int) {
	allows := func(param, value string) bool { return !isFixed(param) || value == t.value(param) }
	for _, pattern := range t.patterns {
		count += len(template.Match(pattern, plainName(name), allows))
	}
	return count
}

func noParam(string) bool { return false }

// setParams returns the params of `--set` that are in the name of the image.
func (t *Target) setParams() []string {
	params := append(template.Names(t.patterns[0]), t.formatParams()...)
	return slices.DeleteFunc(params, func(param string) bool { return !t.isSet(param) })
}

// mayHaveSetValues reports whether name can be read as one of this image that has the values of those params.
func (t *Target) mayHaveSetValues(name string) bool {
	return len(t.setParams()) > 0 && t.readings(name, t.isSet) > 0
}

// hasSetValues reports whether that is certain. With `${version}-${build}`, the version in `1.0-rc1-7` need not be 1.0.
func (t *Target) hasSetValues(name string) bool {
	return t.mayHaveSetValues(name) && (t.hasName(name) || t.readings(name, t.isSet) == t.readings(name, noParam))
}

// mayHaveSlug reports whether other values of `--set` could give the image this slug: a param may choose the format, or
// a base of another architecture.
func (t *Target) mayHaveSlug(slug string) bool {
	rest, isSameCell := strings.CutPrefix(slug, matrix.Stem(t.cell.Image.Name, t.cell.Values)+"_")
	if !isSameCell {
		return false
	}
	arch, format, hasArch := strings.Cut(rest, "_")
	if !hasArch { // it is an axis
		arch, format = t.cell.Arch, rest
	}
	return (arch == t.cell.Arch || matrix.ValidArch(arch) && len(t.paramsIn(t.cell.Base())) > 0) &&
		(format == t.output.Format || !strings.Contains(format, "_") && len(t.formatParams()) > 0)
}
