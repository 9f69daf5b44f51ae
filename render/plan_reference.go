package render

import (
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/yamltree"
)

// This file reads the keys by which a cell names other images. plan_pairing.go finds the cells that they mean.

// The keys that have a [Reference].
const (
	KeyBase      = "base"
	KeyInputs    = "inputs"
	KeyDependsOn = "dependsOn"
)

// Reference is a `base.image`, an item of `inputs` or an item of `dependsOn`, with the cells that it means.
type Reference struct {
	// Key is [KeyBase], [KeyInputs] or [KeyDependsOn].
	Key string
	// Image is the value that names the other image. Pins is the map `cell` beside it, or nil.
	Image, Pins *yamltree.Node
	// Slugs has one slug, or several for `dependsOn`. It is empty if there is a Fault.
	Slugs []string
	// Fault says why a `base.image` has no cell. It stops only a build, because earlier releases rendered such a cell.
	// The faults of other references are errors of the cell.
	Fault *Diagnostic

	input directives.Name // `inputs.NAME`, and the path of the built file
}

// References returns the other images that the cell names: its base, its inputs, and then `dependsOn`.
func (c *Cell) References() []Reference { return c.references }

var inputKeys = keySpec{where: "an input", names: []string{"name", "image", "output", "cell"}}

// inputPrefix starts the name by which a config refers to the built file of an input.
const inputPrefix = KeyInputs + "."

// inputs returns the valid items of `inputs` in the image definition n.
func (f *faults) inputs(n *yamltree.Node) (items []*yamltree.Node) {
	const help = "write `- { name: NAME, image: IMAGE }`"
	var names []Arg
	for _, item := range f.mapList(n, KeyInputs, "an input", help) {
		before := len(f.diags)
		f.checkKeys(item, KeyInputs, inputKeys)
		for _, key := range []string{"name", "image"} {
			if f.get(item, key, yamltree.Scalar) == nil && item.Get(key).IsNull() && !inputKeys.hasTypoOf(item, key) {
				f.fail(CodeMissingKey, item, "an input needs the key `"+key+"`", help)
			}
		}
		if len(f.diags) == before {
			items = append(items, item)
			names = append(names, scalarArg(item.Get("name")))
		}
	}
	f.checkUnique(names, "two inputs are named `%s`", "rename one of them")
	return items
}

// dependsOn returns the items of `dependsOn` in the image definition n.
func (f *faults) dependsOn(n *yamltree.Node) []*yamltree.Node {
	f.stringList(n.Get(KeyDependsOn), KeyDependsOn)
	return n.Get(KeyDependsOn).List()
}

// resolveReferences sets c.references. It evaluates other images, so it is not safe for concurrent use.
func (c *Cell) resolveReferences() {
	if len(c.diags) > 0 {
		return
	}
	c.resolveBaseImage()
	for _, item := range c.Image.inputs {
		c.resolveInput(item)
	}
	for _, name := range c.Image.dependsOn {
		c.resolveDependency(name)
	}
}

// maxWaits limits the pairs of cells that one item of `dependsOn` orders, because each pair is an edge of the graph.
const maxWaits = 100_000

// resolveDependency adds the reference for an item of `dependsOn`.
func (c *Cell) resolveDependency(name *yamltree.Node) {
	other := c.findProducer(name, &c.faults)
	if other == nil {
		return
	}
	slugs := other.slugsFor(c.Arch)
	if c.Image.cellCount*len(slugs) > maxWaits {
		c.fail(CodeNoParent, name,
			fmt.Sprintf("each cell would wait for %d others, which is too many for an image of this size", len(slugs)),
			"list the image under `inputs` instead, which pairs each cell with one other")
		return
	}
	c.references = append(c.references, Reference{Key: KeyDependsOn, Image: name, Slugs: slugs})
}

// resolveBaseImage adds the reference for `base.image`, if the cell has one.
func (c *Cell) resolveBaseImage() {
	ref := Reference{Key: KeyBase, Image: c.base.Get("image"), Pins: pinsOf(c.base)}
	if ref.Image.IsNull() {
		if ref.Pins != nil {
			c.fail(CodeMissingKey, ref.Pins, "`cell` has the values of axes, but the base names no image",
				"add `image: NAME` beside it")
		}
		return
	}
	f := faults{merged: true}
	if other := c.baseSourceKeys(); len(other) > 0 {
		f.failTwoBases(c.base, other[0], "image")
	} else if paired := c.pair(c.base, &f); paired != nil {
		ref.Slugs = []string{paired.Slug}
	}
	switch {
	case len(f.diags) == 0:
	case ref.Pins != nil:
		c.add(f.diags...)
		return
	default:
		ref.Fault = &f.diags[0]
	}
	c.references = append(c.references, ref)
}

// pinsOf returns the `cell` of a base or an input if that is a map, and otherwise nil.
func pinsOf(n *yamltree.Node) *yamltree.Node {
	if pins := n.Get("cell"); pins != nil && pins.Kind == yamltree.Map {
		return pins
	}
	return nil
}

// resolveInput adds the reference for an item of `inputs`.
func (c *Cell) resolveInput(item *yamltree.Node) {
	before := len(c.diags)
	item = c.fill(item, KeyInputs, c.withoutInputs(c.names("", bannedInOutputs)))
	if len(c.diags) > before {
		return
	}
	paired := c.pair(item, &c.faults)
	if paired == nil {
		return
	}
	// tailor recognizes this path, and puts the image there wherever it is built.
	file, _ := filepath.Rel(c.Image.Dir, path.Join(layout.DefaultImages, paired.ImageFile())) // both start at the root
	c.references = append(c.references, Reference{
		Key: KeyInputs, Image: item.Get("image"), Pins: pinsOf(item), Slugs: []string{paired.Slug},
		input: directives.Name{Name: inputPrefix + item.Get("name").Value, Text: file},
	})
}

// appendInputNames appends the value of each `${inputs.NAME}` to names.
func (c *Cell) appendInputNames(names []directives.Name) []directives.Name {
	for _, ref := range c.references {
		if ref.Key == KeyInputs {
			names = append(names, ref.input)
		}
	}
	return names
}

// withoutInputs returns names, in which each `${inputs.NAME}` is an error. Only a config can use those.
func (c *Cell) withoutInputs(names *directives.Names) *directives.Names {
	if len(c.Image.inputs) == 0 {
		return names
	}
	banned := map[string]string{}
	maps.Copy(banned, names.Banned)
	for _, item := range c.Image.inputs {
		banned[inputPrefix+item.Get("name").Value] = "use it only in `config`; to build on that image, write " +
			"`base: { image: " + item.Get("image").Value + " }`"
	}
	return &directives.Names{Axes: names.Axes, Builtins: names.Builtins, Params: names.Params, Banned: banned}
}

// pairedBase returns the slug that `base.image` means, or "".
func (c *Cell) pairedBase() string {
	if len(c.references) > 0 && c.references[0].Key == KeyBase && c.references[0].Fault == nil {
		return c.references[0].Slugs[0]
	}
	return ""
}

// baseSourceKeys returns the keys of `base` that name its source, apart from `image`.
func (c *Cell) baseSourceKeys() []string {
	return slices.DeleteFunc(c.base.Keys(), func(key string) bool {
		return !slices.Contains(baseSources, key) || c.base.Get(key).IsNull() || key == "cell" && pinsOf(c.base) != nil
	})
}

// failTwoBases adds the error for a base that has the sources first and second.
func (f *faults) failTwoBases(base *yamltree.Node, first, second string) {
	if base.Index(second) < base.Index(first) {
		first, second = second, first
	}
	f.fail(CodeTwoBases, base.Get(second), "the base has both `"+first+"` and `"+second+"`",
		"keep one of the two; `"+first+": $unset` removes an inherited one", base.Get(first).Label("`"+first+"` set here"))
}

// findProducer returns the cells of the image that name refers to. If there is no such image, or if it has errors, it
// adds an error to f and returns nil.
func (c *Cell) findProducer(name *yamltree.Node, f *faults) *producer {
	w := c.Image.w
	if !f.expectKind(yamltree.Scalar, name, "image") {
		return nil
	}
	img := w.Image(name.Value)
	if img == nil {
		help := diag.SuggestOrList(name.Value, "image", w.imageNames())
		if other := w.ImageOf(name.Value); other != nil {
			help = "write the name of the image, `" + other.Name + "`, instead of a slug"
		}
		f.fail(CodeNoParent, name, "unknown image `"+name.Value+"`", help)
		return nil
	}
	if img.asProducer == nil {
		img.asProducer = w.newProducer(img)
	}
	if img.asProducer.hasErrors {
		f.fail(CodeNoParent, name, "the image `"+img.Name+"` has errors", "`tailor validate "+img.Name+"` shows them")
		return nil
	}
	return img.asProducer
}
