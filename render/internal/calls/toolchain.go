package calls

import (
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/inputs"
)

// This file checks the container that the workspace names.

const toolchainKey = "toolchain"

// DefaultContainer returns the container image for the images of w that name no toolchain.
func DefaultContainer(w *render.Workspace) string {
	if image := inputs.ContainerOf(w, nil).Image; ic.IsContainerName(image) {
		return image
	}
	return ic.Container
}

// chooseContainer returns the container image that the workspace names for the call, and when the engine should pull
// it. Each is "" for the default. It reports an unknown toolchain, because another container could give another image.
func (c *callBuilder) chooseContainer() (image, pull string) {
	named := c.call.inputs.Container
	switch {
	case named.Toolchain == nil && named.Name != nil:
		c.reportUnbuildable(ic.CodeArgument, labelOf(named.Name), "no entry of `toolchains` is named `"+named.Name.Value+"`",
			"correct the name, or name the container with `build.container` in tailor.yaml")
	case named.Toolchain != nil && named.Image != "" && !ic.IsContainerName(named.Image):
		c.reportUnbuildable(ic.CodeArgument, labelOf(named.Toolchain.Get("container")),
			"`"+named.Image+"` cannot be the name of a container image", "write a name such as `"+ic.Container+"`")
	}
	if n := yamltree.NonNull(named.Toolchain, "pull"); n != nil && (n.Value == "always" || n.Value == "never") {
		pull = n.Value
	}
	return named.Image, pull
}

// checkUnusedContainer warns that the workspace names a container, if tailor calls the installed Image Customizer
// without having been told to.
func (p *Planner) checkUnusedContainer() []diag.Diagnostic {
	key := "build.container"
	at := diag.Label{Span: p.w.Settings.Container.Span}
	if p.w.Settings.Container.Value == "" {
		name := yamltree.NonNull(inputs.ContainerOf(p.w, nil).Toolchain, "container")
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
