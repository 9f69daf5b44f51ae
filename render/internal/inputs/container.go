package inputs

import (
	"cmp"
	"path"
	"strings"

	"tailor/internal/yamltree"
	"tailor/render"
)

// Container is the container of Image Customizer that a workspace names, with `build.container` or with `toolchains`
// and `toolchain`, the keys of the original tailor.
type Container struct {
	// Image is "" for the default.
	Image string
	// Toolchain is the entry that Image comes from, and Name the value that selects it. Each may be nil.
	Toolchain, Name *yamltree.Node
}

// ContainerOf returns the container for img or, if that is nil, for the images that name no toolchain.
func ContainerOf(w *render.Workspace, img *render.Image) Container {
	if named := w.Settings.Container.Value; named != "" {
		return Container{Image: named}
	}
	name := yamltree.NonNull(w.Toolchains(), "default")
	if img != nil {
		name = cmp.Or(yamltree.NonNull(img.Node(), "toolchain"), name)
	}
	entry := findToolchain(w, name)
	return Container{toolchainImage(entry), entry, name}
}

// findToolchain returns the entry of `toolchains` with a name, or nil. Without a name, it returns the first entry. A
// map is an entry itself.
func findToolchain(w *render.Workspace, name *yamltree.Node) *yamltree.Node {
	if name != nil && name.Kind == yamltree.Map {
		return name
	}
	for _, entry := range w.Toolchains().Get("entries").List() {
		if name == nil || yamltree.NonNull(entry, "name") != nil && entry.Get("name").Value == name.Value {
			return entry
		}
	}
	return nil
}

// toolchainImage returns the container image of an entry of `toolchains`, or "". The entry may be nil.
func toolchainImage(entry *yamltree.Node) string {
	name := yamltree.NonNull(entry, "container")
	tag := cmp.Or(yamltree.NonNull(entry, "tag"), yamltree.NonNull(entry, "version"))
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
