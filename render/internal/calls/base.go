package calls

import (
	"cmp"
	"path"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

const baseHelp = "write `base:` with one of `path: FILE`, `ref: NAME`, `image: NAME`, " +
	"`oci: { uri: REGISTRY/NAME:TAG }` and `azureLinux: { variant: minimal-os, version: \"3.0\" }`; " +
	"the last two also need `previewFeatures: [input-image-oci]` in `config`"

// addBaseFlags adds the flags for the base image. A flag after `--` takes precedence over `base`, and `base` over
// `input.image` in the config.
func (c *callBuilder) addBaseFlags() {
	n := cmp.Or(getNonNull(c.Base, "path"), getNonNull(c.Base, "ref"), getNonNull(c.Base, "oci"),
		getNonNull(c.Base, "azureLinux"), getNonNull(c.Base, "image"), getNonNull(c.Base, "cell"))
	base := c.Cell.ResolvedBase()
	file := c.findExtraFlag(ic.FlagImageFile)
	switch {
	case !c.op.Accepts(ic.FlagImageFile):
		if n != nil {
			c.warnIgnored(labelOf(n), "`operation: "+c.op.Name+"` uses no base",
				"remove `base`, or remove `operation` to customize that base")
		}
	case file != nil:
		c.setBase(flagInput(baseInput, file.value), file.at)
		c.bases.add(file.value, c.Cell.Arch, &yamltree.Node{Span: file.at.Span})
	case c.findExtraFlag(ic.FlagImage) != nil:
		c.addImageCache(yamltree.NewString(c.findExtraFlag(ic.FlagImage).value, yamltree.Plain,
			c.findExtraFlag(ic.FlagImage).at.Span))
	case c.parent != nil:
		c.addParentBase()
	case base.Path != "":
		c.addBaseFile(base.Path, n)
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

// checkIgnoredBaseKeys warns of an `output` without an `image`, and of an `arch` that has no effect beside one.
func (c *callBuilder) checkIgnoredBaseKeys() {
	hasImage := getNonNull(c.Base, "image") != nil
	if n := getNonNull(c.Base, "output"); n != nil && !hasImage {
		c.warn(render.CodeIgnoredKey, labelOf(n), "tailor ignores the key `output`, because the base has no `image`",
			"remove it; the formats to build belong under `outputs`, beside `base`")
	}
	if n := getNonNull(c.Base, "arch"); n != nil && hasImage && n.Value != c.Cell.Arch {
		c.warn(render.CodeIgnoredKey, labelOf(n), "tailor ignores the key `arch` beside `image`",
			"remove it, and set the architecture with the axis `arch` of `"+c.Cell.Image.Name+"`")
	}
}

// checkOverriddenInput warns if `input.image` in the config names a different base image than n, the value in `base`.
// That one is passed as a flag, which overrides the config.
func (c *callBuilder) checkOverriddenInput(n *yamltree.Node) {
	for _, config := range c.chain.configs {
		file := ic.FieldInputFile.In(config.root)
		uri := getNonNull(ic.FieldInputOCI.In(config.root), "uri")
		release := ic.FieldInputAzureLinux.In(config.root)
		var named render.ResolvedBase
		variant := getNonNull(release, "variant")
		version := getNonNull(release, "version")
		switch {
		case file != nil && file.Value != "":
			named.Path = relpath.Resolve(config.dir, file.Value)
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

// getNonNull returns the value of key in the map n, or nil if it is missing or null.
func getNonNull(n *yamltree.Node, key string) *yamltree.Node {
	if n = n.Get(key); n.IsNull() {
		return nil
	}
	return n
}

// addBaseFromConfig adds the flags for the base image that `input.image` in the config names. A file is also passed as
// a flag, so that the call does not depend on a link in the output directory.
func (c *callBuilder) addBaseFromConfig() {
	for _, config := range c.chain.configs {
		if n := ic.FieldInputFile.In(config.root); n != nil && n.Value != "" {
			c.addBaseFile(relpath.Resolve(config.dir, n.Value), n)
			return
		}
		if cmp.Or(ic.FieldInputOCI.In(config.root), ic.FieldInputAzureLinux.In(config.root)) != nil {
			c.addImageCache(ic.FieldInputOCI.In(config.root).Get("uri"), ic.FieldInputAzureLinux.In(config.root))
			c.checkPlatform(ic.FieldInputPlatform.In(config.root))
			return
		}
	}
	if c.chain.incomplete {
		c.addImageCache() // a base config may name a registry
		c.call.pullsHostArch = false
	} else {
		c.reportMissing(ic.CodeNoBase, labelOf(cmp.Or(c.Base, c.Cell.Image.Node().Get("name"))), "the cell has no base",
			baseHelp)
	}
}

// addBaseFile makes the file name the base image. name is relative to the workspace root, and n is the value that names
// it.
func (c *callBuilder) addBaseFile(name string, n *yamltree.Node) {
	c.bases.add(name, c.Cell.Arch, n)
	c.setBase(input{baseInput, name, c.checkedArgPath(name, n)}, labelOf(n))
	c.addFlag(ic.FlagImageFile, c.call.base.path)
}

// setBase makes a file the base image. at is the value that names it.
func (c *callBuilder) setBase(base input, at diag.Label) {
	c.call.base = base
	c.baseAt = at
	c.need(need{input: base, what: "the base image", at: at, isRequired: true})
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

// addParentBase makes the image of c.parent the base image.
func (c *callBuilder) addParentBase() {
	c.setBase(input{parentInput, c.parent.Output.Slug, c.imagePath(c.parent.Output)}, c.parent.At)
	c.addFlag(ic.FlagImageFile, c.uncompressedBase(c.call.base.path))
}

// addImageCache adds the cache directory for a base image from a registry. names are the values that identify the base
// image, and may be nil; their hash becomes the downloadID.
func (c *callBuilder) addImageCache(names ...*yamltree.Node) {
	c.call.cache = argPath(c.options.Images, layout.BaseCache)
	c.call.pullsHostArch = true
	c.addFlag(ic.FlagImageCache, c.call.cache)
	if userFlag := c.findExtraFlag(ic.FlagImageCache); userFlag != nil {
		c.call.cache = argPath(userFlag.value)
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
