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

// fileName returns the file name of the config of o: the image's `fileName` with its names filled in, else the slug. It
// appends `.yaml` unless the name ends in `.yaml` or `.yml`, and adds an error if the name is invalid.
func (c *Cell) fileName(o Output) string {
	const extension = ".yaml"
	n := c.Image.fileName()
	if n.IsNull() {
		return o.Slug + extension
	}
	before := len(c.diags)
	filled := c.fill(n, "fileName", c.OutputNames(o)).Value
	name := strings.TrimSuffix(filled, extension)
	if !strings.HasSuffix(filled, ".yml") {
		name += extension
	}
	if cannot, help := badFileName(name); cannot != "" && len(c.diags) == before {
		c.fail(CodeBadFileName, n, "the name of a config cannot "+cannot, help)
	}
	return name
}

// OutputNames returns the values of `${name}` for the output o: the names that its config can use, and `format`.
func (c *Cell) OutputNames(o Output) *directives.Names {
	names := c.names(o.Slug, nil)
	names.Builtins = append(names.Builtins, directives.Name{Name: "format", Text: o.Format})
	return names
}

// fileName returns the template for the names of the configs, or nil.
func (i *Image) fileName() *yamltree.Node { return i.node.Get("fileName") }

// badFileName validates the name of an output file. cannot completes the message "the name cannot ...", and help says
// what to write instead. Both are "" for a valid name.
func badFileName(name string) (cannot, help string) {
	const maxBytes = 255
	isControl := func(r rune) bool { return r < ' ' || r == 0x7f }
	switch {
	case strings.Contains(name, "/"):
		return "contain a `/`", "remove it, since every config is written to the directory of its image"
	case strings.HasPrefix(name, "."):
		return "begin with a dot", "begin it with a letter or a digit"
	case name == layout.Workspace || name == layout.Image:
		return "be `" + name + "`", "choose another name, because tailor would read this file as a source"
	case strings.ContainsFunc(name, isControl):
		return "contain control characters", "write it on one line"
	case len(name) > maxBytes:
		return "be longer than 255 bytes", "make it shorter"
	}
	return "", ""
}

// outputsThatMayClash yields the outputs of all cells of the selected images, as renderings without a config. It yields
// nothing if none of these images has a `fileName`, because paths are then unique.
func (plan *Plan) outputsThatMayClash(yield func(Rendering) bool) {
	images := plan.Images()
	if !slices.ContainsFunc(images, func(img *Image) bool { return !img.fileName().IsNull() }) {
		return // files are named after slugs, which are unique
	}
	for _, img := range images {
		cells := plan.evaluated[img]
		if plan.Partial || plan.narrowed { // the selection removed cells or outputs
			cells = plan.w.Evaluate(img)
		}
		for _, c := range cells {
			for _, o := range c.Outputs {
				if c.mergeable && !yield(Rendering{Cell: c, Output: o}) { // a faulty cell may have a wrong name
					return
				}
			}
		}
	}
}

// CheckFiles reports configs with the same path, only the first pair for each `fileName`. It checks all cells of the
// selected images. flat is true if the configs of all images go into one directory. It also reports built images with
// the same name.
func (plan *Plan) CheckFiles(flat bool) {
	plan.w.checkImageNames()
	first := map[string]Rendering{}
	reported := map[*yamltree.Node]bool{}
	for r := range plan.outputsThatMayClash {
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
				"add `${"+distinguishingName(other, r)+"}` to make the names different"))
		}
	}
}

// distinguishingName returns a name whose `${...}` value differs between a and b: `name`, an axis, or `format`.
func distinguishingName(a, b Rendering) string {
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
