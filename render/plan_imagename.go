package render

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// ImageFile returns the file name of the image that is built from the output: ImageName, else the slug, followed by the
// extension of the format and that of the compression.
func (o Output) ImageFile() string { return cmp.Or(o.ImageName, o.Slug) + o.extension() }

func (o Output) extension() string {
	if o.Zstd {
		return ic.Extension(o.Format) + ic.ZstdExtension
	}
	return ic.Extension(o.Format)
}

// ImageName returns the template for the names of the built images, or nil.
func (i *Image) ImageName() *yamltree.Node {
	if n := i.node.Get("imageName"); !n.IsNull() {
		return n
	}
	return nil
}

// imageName returns the image's `imageName` for o, with names filled in and without the extension, or "" if the image
// has no such key. It adds an error if the name is invalid.
func (c *Cell) imageName(o Output) string {
	n := c.Image.ImageName()
	if n == nil {
		return ""
	}
	before := len(c.diags)
	extension := o.extension()
	name, isComplete := strings.CutSuffix(c.fill(n, "imageName", c.OutputNames(o)).Value, extension)
	if !isComplete {
		name = strings.TrimSuffix(name, ic.Extension(o.Format))
	}
	cannot, help := badFileName(name + extension)
	switch {
	case name == "":
		cannot = "be empty"
		help = "write a name, or remove `imageName` to name the image after its slug"
	case strings.Contains(name, "/"):
		help = "remove it; use `--images-dir` to choose the directory of the images"
	}
	if cannot != "" && len(c.diags) == before {
		c.fail(CodeBadFileName, n, "the name of an image cannot "+cannot, help)
		c.diags[before].Notes = []string{"the name would be `" + name + extension + "`"}
	}
	return name
}

// checkImageNames reports built images with the same file name, only the first pair for each `imageName`. It checks all
// cells of the workspace, because they are built into one directory.
func (w *Workspace) checkImageNames() {
	if !slices.ContainsFunc(w.Images, func(img *Image) bool { return img.ImageName() != nil }) {
		return // images are named after slugs, which are unique
	}
	first := map[string]Rendering{}
	reported := map[*yamltree.Node]bool{}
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
					"add `${"+distinguishingName(other, r)+"}` to make the names different"))
			}
		}
	}
}

// outputsOf returns the outputs of all fault-free cells of img, as renderings without a config. It reports nothing.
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
