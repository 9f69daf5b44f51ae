package commands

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

const baseHelp = "write `base:` with one of `path: FILE`, `ref: SLOT`, `cell: SLUG`, " +
	"`oci: { uri: REGISTRY/NAME:TAG }` and `azureLinux: { variant: minimal-os, version: \"3.0\" }`"

// addBase adds the flags for the base. Extra arguments come first, then `base`, then `input.image` of the config.
func (c *cell) addBase() {
	n := cmp.Or(set(c.Base, "path"), set(c.Base, "ref"), set(c.Base, "oci"), set(c.Base, "azureLinux"),
		set(c.Base, "cell"))
	base, file := c.Cell.ResolvedBase(), c.given(ic.FlagImageFile)
	switch {
	case !c.op.Takes(ic.FlagImageFile):
		if n != nil {
			c.ignore(place(n), "`operation: "+c.op.Name+"` uses no base", "remove `base`, or `operation` to customize it")
		}
	case file != nil:
		c.call.base, c.baseAt = argPath(file.value), file.at
		c.bases.add(file.value, c.Cell.Arch, &yamltree.Node{Span: file.at.Span})
	case c.given(ic.FlagImage) != nil:
		c.addCache(yamltree.NewString(c.given(ic.FlagImage).value, yamltree.Plain, c.given(ic.FlagImage).at.Span))
	case c.parent != nil:
		c.addParent()
	case base.Path != "":
		c.addFile(base.Path, n)
	case base.Image != "":
		c.addImage(base.Image, n)
	case n != nil && base.Cell == "":
		c.miss(ic.CodeNoBase, place(n), "the base is incomplete", baseHelp)
	default:
		c.addInput()
	}
	if n != nil && c.op.Takes(ic.FlagImageFile) {
		c.checkHiddenInput(n)
	}
}

// checkHiddenInput warns if the config names another base than n does, which is in `base`. The flag wins.
func (c *cell) checkHiddenInput(n *yamltree.Node) {
	for _, config := range c.chain.configs {
		file, uri := ic.FieldInputFile.In(config.root), set(ic.FieldInputOCI.In(config.root), "uri")
		release := ic.FieldInputAzureLinux.In(config.root)
		var named render.ResolvedBase
		switch variant, version := set(release, "variant"), set(release, "version"); {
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
			d := warning(ic.CodeIgnored, place(cmp.Or(file, uri, release)),
				"the image is built from `base`, not from this `input.image`",
				"remove `input.image` from the config, or remove `base` to build from it")
			d.Labels = append(d.Labels, n.Label("the base that is used"))
			c.problems = append(c.problems, d)
		}
		return
	}
}

// set returns the value of a key, or nil if it is null.
func set(n *yamltree.Node, key string) *yamltree.Node {
	if n = n.Get(key); n.IsNull() {
		return nil
	}
	return n
}

// addInput adds the flags for a base that the config names. A file is named by a flag too: then the call does not
// depend on a link in the output directory.
func (c *cell) addInput() {
	for _, config := range c.chain.configs {
		if n := ic.FieldInputFile.In(config.root); n != nil && n.Value != "" {
			c.addFile(relpath.Resolve(config.dir, n.Value), n)
			return
		}
		if cmp.Or(ic.FieldInputOCI.In(config.root), ic.FieldInputAzureLinux.In(config.root)) != nil {
			c.addCache(ic.FieldInputOCI.In(config.root).Get("uri"), ic.FieldInputAzureLinux.In(config.root))
			c.checkPlatform(ic.FieldInputPlatform.In(config.root))
			return
		}
	}
	if c.chain.incomplete {
		c.addCache() // a base config may name a registry
		c.call.fetchesOwnArch = false
	} else {
		c.miss(ic.CodeNoBase, place(cmp.Or(c.Base, c.Cell.Image.Node().Get("name"))), "the cell has no base", baseHelp)
	}
}

func (c *cell) addFile(name string, n *yamltree.Node) {
	c.bases.add(name, c.Cell.Arch, n)
	c.call.base, c.baseAt = c.fromRoot(name, n), place(n)
	c.add(ic.FlagImageFile, c.call.base)
}

func (c *cell) addImage(image string, n *yamltree.Node) {
	switch {
	case !c.op.Takes(ic.FlagImage):
		c.refuse(ic.CodeArgument, place(n), "`operation: "+c.op.Name+"` cannot fetch a base from a registry",
			"fetch it yourself, and name the file with `path` or `ref`")
	case !ic.IsImage(image):
		c.refuse(ic.CodeArgument, place(n), "`"+image+"` cannot be the name of an image in a registry", baseHelp)
	default:
		c.checkFlagPreview(ic.FlagImage, place(n))
		c.add(ic.FlagImage, image)
		c.addCache(n)
	}
}

// addParent makes the image of another cell the base.
func (c *cell) addParent() {
	c.call.base, c.baseAt = c.imageOf(c.parent.Output), c.parent.At
	c.add(ic.FlagImageFile, c.call.base)
}

// addCache adds the cache for a base in a registry, which some values name.
func (c *cell) addCache(names ...*yamltree.Node) {
	c.call.cache, c.call.fetchesOwnArch = argPath(c.options.Images, cacheDir), true
	c.add(ic.FlagImageCache, c.call.cache)
	if own := c.given(ic.FlagImageCache); own != nil {
		c.call.cache = argPath(own.value)
	}
	id := []byte(c.Cell.Arch)
	for _, n := range names {
		if id = yamltree.AppendData(id, n); n != nil {
			c.baseAt = place(n)
		}
	}
	c.call.download = shortSum(string(id))
}

// checkPlatform looks at the platform that a config asks of a registry, if it has one.
func (c *cell) checkPlatform(n *yamltree.Node) {
	if n == nil {
		return
	}
	text := cmp.Or(n.Get("architecture"), n).Value
	for _, arch := range matrix.Arches {
		if strings.Contains(text, arch) && arch != c.Cell.Arch {
			c.refuse(ic.CodeArgument, place(n), "the base is for `"+arch+"`, the cell for `"+c.Cell.Arch+"`",
				"give the image the axis `arch`, and write `linux/${arch}`")
		}
	}
	c.call.fetchesOwnArch = !strings.Contains(text, c.Cell.Arch)
}
