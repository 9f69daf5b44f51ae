package render

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/yamltree"
)

// fileName returns the file name of an output: by `fileName` of the image, else its slug.
func (c *Cell) fileName(o Output) string {
	const extension = ".yaml"
	n := c.Image.fileName()
	if n.IsNull() {
		return o.Slug + extension
	}
	before := len(c.found)
	filled := c.fill(n, "fileName", c.OutputNames(o)).Value
	name := strings.TrimSuffix(filled, extension)
	if !strings.HasSuffix(filled, ".yml") {
		name += extension
	}
	if cannot, help := badFileName(name); cannot != "" && len(c.found) == before {
		c.fail(CodeBadFileName, n, "the name of a config cannot "+cannot, help)
	}
	return name
}

// OutputNames returns the values of `${name}` for an output of the cell: those of its config, and `format`.
func (c *Cell) OutputNames(o Output) *directives.Names {
	names := c.names(o.Slug, nil)
	names.Builtins = append(names.Builtins, directives.Name{Name: "format", Text: o.Format})
	return names
}

// fileName returns the template for the names of the configs, or nil.
func (i *Image) fileName() *yamltree.Node { return i.node.Get("fileName") }

// badFileName says why a config cannot have this name, and what to write instead. It returns "" for a good name.
func badFileName(name string) (cannot, help string) {
	const maxBytes = 255
	isControl := func(r rune) bool { return r < ' ' || r == 0x7f }
	switch {
	case strings.Contains(name, "/"):
		return "contain a `/`", "remove it: every config is written to the directory of its image"
	case strings.HasPrefix(name, "."):
		return "begin with a dot", "begin it with a letter or a digit"
	case name == layout.Workspace || name == layout.Image:
		return "be `" + name + "`", "choose another name: tailor would read the file as one of its own"
	case strings.ContainsFunc(name, isControl):
		return "contain control characters", "write it on one line"
	case len(name) > maxBytes:
		return "be longer than 255 bytes", "make it shorter"
	}
	return "", ""
}

// allOutputs yields the outputs of all cells of the selected images, without trees, if two can have one path.
func (plan *Plan) allOutputs(yield func(Rendering) bool) {
	images := plan.Images()
	if !slices.ContainsFunc(images, func(img *Image) bool { return !img.fileName().IsNull() }) {
		return // slugs differ
	}
	for _, img := range images {
		cells := plan.all[img]
		if plan.Partial || plan.cut { // these lack outputs
			cells = plan.w.Evaluate(img)
		}
		for _, c := range cells {
			for _, o := range c.Outputs {
				if c.mergeable && !yield(Rendering{Cell: c, Output: o}) { // else its name may be wrong
					return
				}
			}
		}
	}
}

// CheckFiles reports configs with the same path, the first two for each `fileName`. It looks at all cells of the
// selected images. flat is true if the configs of all images go into one directory. It also reports built images
// with the same name.
func (plan *Plan) CheckFiles(flat bool) {
	plan.w.checkImageNames()
	first := map[string]Rendering{}
	reported := map[*yamltree.Node]bool{}
	for r := range plan.allOutputs {
		name := r.Path()
		if flat {
			name = path.Base(name)
		}
		other, taken := first[name]
		if !taken {
			first[name] = r
			continue
		}
		if n := cmp.Or(r.Cell.Image.fileName(), other.Cell.Image.fileName()); !reported[n] {
			reported[n] = true
			plan.w.report.Add(diag.New(CodeSameFile, n.Span,
				"the configs of `"+other.Output.Slug+"` and `"+r.Output.Slug+"` would both be `"+name+"`",
				"add `${"+difference(other, r)+"}`, which tells them apart"))
		}
	}
}

// difference returns a name with different values in two outputs.
func difference(a, b Rendering) string {
	if a.Cell.Image != b.Cell.Image {
		return "name"
	}
	for i, p := range a.Cell.Values {
		if p != b.Cell.Values[i] {
			return p.Axis
		}
	}
	return "format"
}
