package render

import (
	"cmp"
	"path"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// ResolvedBase is the base image that `base` names, with `base.ref` looked up in `baseImages`, and `base.image`
// paired with a cell. At most one field is set.
type ResolvedBase struct {
	// Path is a file, relative to the root of the workspace or absolute. It need not exist.
	Path string `json:"path,omitempty"`
	// Image is an image in a registry, as `--image` of Image Customizer takes it.
	Image string `json:"image,omitempty"`
	// Cell is the slug of the cell whose image is the base.
	Cell string `json:"cell,omitempty"`
}

// ResolvedBase returns the base of the cell. It is the zero value if `base` is missing or incomplete.
func (c *Cell) ResolvedBase() ResolvedBase {
	oci := c.base.Get("oci")
	release := c.base.Get("azureLinux")
	if name := scalarText(c.base.Get("path")); name != "" {
		return ResolvedBase{Path: relpath.Resolve(c.Image.Dir, name)}
	}
	if uri := cmp.Or(scalarText(oci), scalarText(oci.Get("uri"))); uri != "" {
		return ResolvedBase{Image: ic.OCIImage(uri)}
	}
	variant := scalarText(release.Get("variant"))
	version := scalarText(release.Get("version"))
	if variant != "" && version != "" {
		return ResolvedBase{Image: ic.AzureLinuxImage(variant, version)}
	}
	if name := scalarText(c.Image.w.Slot(c.BaseImage).Get("path")); name != "" {
		return ResolvedBase{Path: path.Clean(name)}
	}
	return ResolvedBase{Cell: cmp.Or(c.pairedBase(), scalarText(c.base.Get("cell")))}
}

// Options returns the item of `outputs` for o, with names filled in: a map of `format` and options such as
// `cosiCompressionLevel`. It returns nil for the implicit default output.
func (c *Cell) Options(o Output) *yamltree.Node {
	for _, item := range c.outputs.List() {
		if scalarText(item.Get("format")) == o.Format {
			return item
		}
	}
	return nil
}

// scalarText returns the text of a scalar, and "" for null, a map and a list.
func scalarText(n *yamltree.Node) string {
	if n.IsNull() {
		return ""
	}
	return n.Value
}

// Base returns the merged `base` with names filled in, or nil.
func (c *Cell) Base() *yamltree.Node { return c.base }

// resolveBaseAndArch sets c.base to the merged `base` with names filled in, and c.Arch to the value of the `arch` axis,
// else the architecture of the base, else amd64. It adds an error if the axis and the base disagree.
func (c *Cell) resolveBaseAndArch() {
	axis, hasAxis := c.Values.Value(matrix.ArchAxis)
	banned := bannedInBase
	if hasAxis {
		c.Arch = axis
		banned = bannedInOutputs
	}
	if c.base = c.mergedSetup().Get("base"); c.base.Has(yamltree.HasTemplate) {
		c.base = c.fill(c.base, "base", c.withoutInputs(c.names("", banned)))
	}
	if len(c.diags) > 0 {
		return
	}
	arch, at := c.baseArch()
	switch {
	case !hasAxis:
		c.Arch = cmp.Or(arch, matrix.DefaultArch)
	case arch != "" && arch != axis:
		c.fail(CodeArchMismatch, at, "the base is for `"+arch+"`, but the cell is for `"+axis+"`",
			"choose a base for each architecture, such as `ref: \"NAME-${arch}\"`",
			diag.Label{Span: c.Image.Matrix.Place(matrix.ArchAxis, axis), Text: "the value of the axis"})
		c.diags[len(c.diags)-1].Labels[0].Text = "`" + arch + "`"
	}
}

// baseArch returns the architecture that `base` implies and the node that implies it. arch is "" if there is none.
func (c *Cell) baseArch() (arch string, at *yamltree.Node) {
	ref := c.base.Get("ref")
	explicit := c.base.Get("arch")
	platform := c.base.Get("oci").Get("platform")
	switch {
	case !ref.IsNull():
		if arch := c.Image.w.Slot(ref.Value).Get("arch"); !arch.IsNull() {
			return arch.Value, ref
		}
	case !explicit.IsNull() && !c.base.Get("path").IsNull():
		if c.expectKind(yamltree.Scalar, explicit, "arch") && c.expectArch(explicit) {
			return explicit.Value, explicit
		}
	case c.ResolvedBase().Cell != "":
		return c.Image.w.archOfSlug(c.ResolvedBase().Cell), c.base.Get("cell")
	case !platform.IsNull() && platform.Kind == yamltree.Scalar:
		if parts := strings.Split(platform.Value, "/"); len(parts) > 1 && matrix.ValidArch(parts[1]) {
			return parts[1], platform
		}
		c.fail(CodeBadValue, platform, "unknown platform `"+platform.Value+"`", "write `linux/amd64` or `linux/arm64`")
	}
	return "", nil
}

// archOfSlug returns the architecture in slug: the value of the `arch` axis, else the component before the format. It
// returns "" if that is no architecture, or if the image is unknown.
func (w *Workspace) archOfSlug(slug string) string {
	img := w.Image(matrix.Image(slug))
	words := strings.Split(slug, "_")
	if img == nil || len(words) < 3 {
		return ""
	}
	arch, _ := img.valuesOf(slug).Value(matrix.ArchAxis)
	if arch = cmp.Or(arch, words[len(words)-2]); !matrix.ValidArch(arch) {
		return ""
	}
	return arch
}
