package calls

import (
	"cmp"
	"path"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

const baseHelp = "write `base:` with one of `path: FILE`, `ref: NAME`, `image: NAME`, " +
	"`oci: { uri: REGISTRY/NAME:TAG }` and `azureLinux: { variant: minimal-os, version: \"3.0\" }`; " +
	"the last two also need `previewFeatures: [input-image-oci]` in `config`"

// addBaseFlags adds the flags for the base image.
func (c *callBuilder) addBaseFlags() {
	n := baseValue(c.Base)
	base := c.Cell.ResolvedBase()
	c.call.base = c.finder.BaseOf(c.call.config, c.chain, c.extraFlags)
	c.baseAt = c.call.base.At
	file := c.findExtraFlag(ic.FlagImageFile)
	image := c.findExtraFlag(ic.FlagImage)
	switch {
	case !c.op.Accepts(ic.FlagImageFile):
		if n != nil {
			c.warnIgnored(labelOf(n), "`operation: "+c.op.Name+"` uses no base",
				"remove `base`, or remove `operation` to customize that base")
		}
	case file != nil:
		c.bases.add(file.Value, c.Cell.Arch, file.At)
	case image != nil:
		c.addImageCache(yamltree.NewString(image.Value, yamltree.Plain, image.At.Span))
	case c.parent != nil:
		c.addFlag(ic.FlagImageFile, c.uncompressedBase(c.call.base.Path))
	case base.Path != "":
		c.addBaseFile()
	case base.Image != "":
		c.addRegistryBase(base.Image, n)
	case n != nil && n == c.Base.Get("image"): // the bundle has reported why it has no cell
	case n != nil && base.Cell == "":
		c.reportMissing(ic.CodeNoBase, labelOf(n), "the base is incomplete", baseHelp)
	default:
		c.addBaseFromConfig()
	}
	if n != nil && c.op.Accepts(ic.FlagImageFile) {
		c.checkOverriddenInput(n)
	}
}

// baseValue returns the value in `base` that names the base image, or nil.
func baseValue(base *yamltree.Node) (n *yamltree.Node) {
	for _, key := range []string{"path", "ref", "oci", "azureLinux", "image", "cell"} {
		n = cmp.Or(n, yamltree.NonNull(base, key))
	}
	return n
}

// checkIgnoredBaseKeys warns of an `output` without an `image`, and of an `arch` that has no effect beside one.
func (c *callBuilder) checkIgnoredBaseKeys() {
	hasImage := yamltree.NonNull(c.Base, "image") != nil
	if n := yamltree.NonNull(c.Base, "output"); n != nil && !hasImage {
		c.warn(render.CodeIgnoredKey, labelOf(n), "tailor ignores the key `output`, because the base has no `image`",
			"remove it; the formats to build belong under `outputs`, beside `base`")
	}
	if n := yamltree.NonNull(c.Base, "arch"); n != nil && hasImage && n.Value != c.Cell.Arch {
		c.warn(render.CodeIgnoredKey, labelOf(n), "tailor ignores the key `arch` beside `image`",
			"remove it, and set the architecture with the axis `arch` of `"+c.Cell.Image.Name+"`")
	}
}

// checkOverriddenInput warns if `input.image` in the config names a different base image than n, the value in `base`.
// That one is passed as a flag, which overrides the config.
func (c *callBuilder) checkOverriddenInput(n *yamltree.Node) {
	for _, config := range c.chain.Configs {
		file := ic.FieldInputFile.In(config.Root)
		uri := yamltree.NonNull(ic.FieldInputOCI.In(config.Root), "uri")
		release := ic.FieldInputAzureLinux.In(config.Root)
		var named render.ResolvedBase
		variant := yamltree.NonNull(release, "variant")
		version := yamltree.NonNull(release, "version")
		switch {
		case file != nil && file.Value != "":
			named.Path = relpath.Resolve(config.Dir, file.Value)
		case uri != nil:
			named.Image = ic.OCIImage(uri.Value)
		case variant != nil && version != nil:
			named.Image = ic.AzureLinuxImage(variant.Value, version.Value)
		default:
			continue
		}
		isParent := c.parent != nil && path.Base(named.Path) == c.parent.Output.ImageFile()
		if named != c.Cell.ResolvedBase() && !isParent {
			d := newWarning(ic.CodeIgnored, labelOf(cmp.Or(file, uri, release)),
				"the image is built from `base`, not from this `input.image`",
				"remove `input.image` from the config, or remove `base` to build from it")
			d.Labels = append(d.Labels, n.Label("the base that is used"))
			c.problems = append(c.problems, d)
		}
		return
	}
}

// addBaseFromConfig adds the flags for the base image that `input.image` in the config names. A file is also passed as
// a flag, so that the call does not depend on a link in the output directory.
func (c *callBuilder) addBaseFromConfig() {
	switch root := c.chain.WithInputImage().Root; {
	case c.call.base.Path != "":
		c.addBaseFile()
	case root != nil:
		c.addImageCache(ic.FieldInputOCI.In(root).Get("uri"), ic.FieldInputAzureLinux.In(root))
		c.checkPlatform(ic.FieldInputPlatform.In(root))
	case c.chain.Incomplete:
		c.addImageCache() // a base config may name a registry
		c.call.pullsHostArch = false
	default:
		c.reportMissing(ic.CodeNoBase, labelOf(cmp.Or(c.Base, c.Cell.Image.Node().Get("name"))), "the cell has no base",
			baseHelp)
	}
}

// addBaseFile adds the flag for a base image file that the workspace names.
func (c *callBuilder) addBaseFile() {
	base := c.call.base
	c.bases.add(base.Name, c.Cell.Arch, base.At)
	c.checkArgPath(base.Name, base.At)
	c.addFlag(ic.FlagImageFile, base.Path)
}

// addRegistryBase makes image, a reference to a registry, the base image. n is the value that names it.
func (c *callBuilder) addRegistryBase(image string, n *yamltree.Node) {
	switch {
	case !c.op.Accepts(ic.FlagImage):
		c.reportUnbuildable(ic.CodeArgument, labelOf(n), "`operation: "+c.op.Name+"` cannot fetch a base from a registry",
			"download it yourself, and refer to the file with `path` or `ref`")
	case !ic.IsImageRef(image):
		c.reportUnbuildable(ic.CodeArgument, labelOf(n), "`"+image+"` cannot be the name of an image in a registry", baseHelp)
	default:
		c.checkFlagPreview(ic.FlagImage, labelOf(n))
		c.addFlag(ic.FlagImage, image)
		c.addImageCache(n)
	}
}

// addImageCache adds the cache directory for a base image from a registry. names are the values that identify the base
// image, and may be nil; their hash becomes the downloadID.
func (c *callBuilder) addImageCache(names ...*yamltree.Node) {
	c.call.cache = c.options.images().BaseCache()
	c.call.pullsHostArch = true
	c.addFlag(ic.FlagImageCache, c.call.cache)
	if userFlag := c.findExtraFlag(ic.FlagImageCache); userFlag != nil {
		c.call.cache = relpath.Arg(userFlag.Value)
	}
	id := []byte(c.Cell.Arch)
	for _, n := range names {
		id = yamltree.AppendData(id, n)
		if n != nil {
			c.baseAt = labelOf(n)
		}
	}
	c.call.downloadID = shortHash(string(id))
}

// checkPlatform rejects n, the platform that the config requests from a registry, if it names another architecture than
// the cell's. n may be nil.
func (c *callBuilder) checkPlatform(n *yamltree.Node) {
	if n == nil {
		return
	}
	text := cmp.Or(n.Get("architecture"), n).Value
	for _, arch := range matrix.Arches {
		if strings.Contains(text, arch) && arch != c.Cell.Arch {
			c.reportUnbuildable(ic.CodeArgument, labelOf(n),
				"the base is for `"+arch+"`, but the cell is for `"+c.Cell.Arch+"`",
				"give the image the axis `arch`, and write `linux/${arch}`")
		}
	}
	c.call.pullsHostArch = !strings.Contains(text, c.Cell.Arch)
}
