package render

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// ImageFile returns the name of the image that is built from the output: that of `imageName`, else the slug, with the
// extension of the format.
func (o Output) ImageFile() string { return cmp.Or(o.ImageName, o.Slug) + ic.Extension(o.Format) }

// ImageName returns the template for the names of the built images, or nil.
func (i *Image) ImageName() *yamltree.Node {
	if n := i.node.Get("imageName"); !n.IsNull() {
		return n
	}
	return nil
}

// imageName returns the `imageName` of an output without its extension, or "" if the image has no such key.
func (c *Cell) imageName(o Output) string {
	n := c.Image.ImageName()
	if n == nil {
		return ""
	}
	before, extension := len(c.found), ic.Extension(o.Format)
	name := strings.TrimSuffix(c.fill(n, "imageName", c.OutputNames(o)).Value, extension)
	cannot, help := badFileName(name + extension)
	switch {
	case name == "":
		cannot, help = "be empty", "write a name, or remove `imageName` to name the image after its slug"
	case strings.Contains(name, "/"):
		help = "remove it: `--images-dir` names the directory of the images"
	}
	if cannot != "" && len(c.found) == before {
		c.fail(CodeBadFileName, n, "the name of an image cannot "+cannot, help)
		c.found[before].Notes = []string{"the name would be `" + name + extension + "`"}
	}
	return name
}

// checkImageNames reports images with the same name, the first two for each `imageName`. It looks at all cells of the
// workspace, because they are built into one directory.
func (w *Workspace) checkImageNames() {
	if !slices.ContainsFunc(w.Images, func(img *Image) bool { return img.ImageName() != nil }) {
		return // slugs differ
	}
	first, reported := map[string]Rendering{}, map[*yamltree.Node]bool{}
	for _, img := range w.Images {
		for _, r := range w.outputsOf(img) {
			name := r.Output.ImageFile()
			other, taken := first[name]
			if !taken {
				first[name] = r
			} else if n := cmp.Or(img.ImageName(), other.Cell.Image.ImageName()); !reported[n] {
				reported[n] = true
				w.report.Add(diag.New(CodeSameImage, n.Span,
					"the images of `"+other.Output.Slug+"` and `"+r.Output.Slug+"` would both be `"+name+"`",
					"add `${"+difference(other, r)+"}`, which tells them apart"))
			}
		}
	}
}

// outputsOf returns the outputs of all cells of an image that have no faults, without configs. It reports nothing.
func (w *Workspace) outputsOf(img *Image) (all []Rendering) {
	cells, _ := w.evaluateSilently(img)
	for _, c := range cells {
		for _, o := range c.Outputs {
			if c.mergeable {
				all = append(all, Rendering{Cell: c, Output: o})
			}
		}
	}
	return all
}
