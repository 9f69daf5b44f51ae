package calls

import (
	"cmp"
	"path"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
)

// This file chooses the container of Image Customizer. `toolchains` and `toolchain` are keys of the original tailor.

const toolchainKey = "toolchain"

// DefaultContainer returns the container image for the images of w that name no toolchain.
func DefaultContainer(w *render.Workspace) string {
	if image := cmp.Or(w.Settings.Container.Value, toolchainImage(defaultToolchain(w))); ic.IsContainerName(image) {
		return image
	}
	return ic.Container
}

// chooseContainer returns the container image that the workspace names for the call, and when the engine should pull
// it. Each is "" for the default.
func (c *callBuilder) chooseContainer() (image, pull string) {
	if named := c.w.Settings.Container.Value; named != "" {
		return named, ""
	}
	entry := c.toolchainEntry()
	image = toolchainImage(entry)
	if image != "" && !ic.IsContainerName(image) {
		c.reportUnbuildable(ic.CodeArgument, labelOf(entry.Get("container")),
			"`"+image+"` cannot be the name of a container image", "write a name such as `"+ic.Container+"`")
	}
	if n := getNonNull(entry, "pull"); n != nil && (n.Value == "always" || n.Value == "never") {
		pull = n.Value
	}
	return image, pull
}

// toolchainImage returns the container image of an entry of `toolchains`, or "". The entry may be nil.
func toolchainImage(entry *yamltree.Node) string {
	name := getNonNull(entry, "container")
	tag := cmp.Or(getNonNull(entry, "tag"), getNonNull(entry, "version"))
	switch {
	case name == nil:
		return ""
	case strings.Contains(path.Base(name.Value), ":"): // it has a tag or a digest
		return name.Value
	case tag == nil:
		return name.Value + ":latest"
	}
	return name.Value + ":" + tag.Value
}

// toolchainEntry returns the toolchain of the image, or else the default one, or nil. It reports a name that no entry
// has, because any other container could give another image.
func (c *callBuilder) toolchainEntry() *yamltree.Node {
	name := cmp.Or(getNonNull(c.Cell.Image.Node(), toolchainKey), getNonNull(c.w.Toolchains(), "default"))
	if name != nil && name.Kind == yamltree.Map {
		return name
	}
	entry := findToolchain(c.w, name)
	if entry == nil && name != nil {
		c.reportUnbuildable(ic.CodeArgument, labelOf(name), "no entry of `toolchains` is named `"+name.Value+"`",
			"correct the name, or name the container with `build.container` in tailor.yaml")
	}
	return entry
}

// findToolchain returns the entry of `toolchains` with a name, or nil. Without a name, it returns the first entry.
func findToolchain(w *render.Workspace, name *yamltree.Node) *yamltree.Node {
	for _, entry := range w.Toolchains().Get("entries").List() {
		if name == nil || getNonNull(entry, "name") != nil && entry.Get("name").Value == name.Value {
			return entry
		}
	}
	return nil
}

// defaultToolchain returns the default entry of `toolchains`, or nil.
func defaultToolchain(w *render.Workspace) *yamltree.Node {
	return findToolchain(w, getNonNull(w.Toolchains(), "default"))
}

// checkUnusedContainer warns that the workspace names a container, if tailor calls the installed Image Customizer
// without having been told to.
func (p *Planner) checkUnusedContainer() []diag.Diagnostic {
	key := "build.container"
	at := diag.Label{Span: p.w.Settings.Container.Span}
	if p.w.Settings.Container.Value == "" {
		name := getNonNull(defaultToolchain(p.w), "container")
		if name == nil {
			return nil
		}
		key = "toolchains"
		at = labelOf(name)
	}
	if p.hasProgram {
		return nil
	}
	return []diag.Diagnostic{newWarning(ic.CodeIgnored, at,
		"tailor ignores `"+key+"`, and calls the `"+ic.Program+"` that is installed",
		"add `--ic docker` to build in this container")}
}
