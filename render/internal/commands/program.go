package commands

import (
	"cmp"
	"runtime"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/internal/yamltree"
	"tailor/render"
)

// unameMachines maps each architecture to the name that `uname -m` prints for it.
var unameMachines = map[string]string{"amd64": "x86_64", "arm64": "aarch64"}

// ArchIn returns the architecture that a value of TAILOR_IC_ARCH names, such as `aarch64` or `linux/arm64`, or "".
func ArchIn(text string) string {
	for arch, machine := range unameMachines {
		if text == machine || strings.Contains(text, arch) {
			return arch
		}
	}
	return ""
}

// checkRunner warns if the cell pulls its base image from a registry, is for another architecture than this machine's,
// and the script cannot determine as which architecture Image Customizer runs.
func (c *callBuilder) checkRunner() {
	isForeign := c.call.pullsHostArch && c.Cell.Arch != runtime.GOARCH
	if isForeign && c.options.Arch == "" && c.program.runner == unknownRunner {
		c.warn(render.CodeBaseArch, c.baseAt,
			"the registry provides the base for `"+c.Cell.Arch+"` only if Image Customizer runs on that architecture",
			"tailor cannot tell from your `--ic` whether it does; if so, set `TAILOR_IC_ARCH="+c.Cell.Arch+"`")
	}
}

// checkSubstitutions warns of each command substitution in the program, because only a build evaluates it.
func (p *Planner) checkSubstitutions() []diag.Diagnostic {
	warnings := make([]diag.Diagnostic, len(p.program.substitutions))
	for i, text := range p.program.substitutions {
		warnings[i] = diag.Diagnostic{
			Severity: diag.Warning, Code: render.CodeUncounted,
			Message: "changes to the output of `" + text + "` in the command for Image Customizer will not trigger a rebuild",
			Help:    "put that output into an environment variable, and use the variable in the command",
		}
	}
	return warnings
}

// defaultToolchain returns the default entry of `toolchains` in tailor.yaml, or nil if that names no container.
func defaultToolchain(w *render.Workspace) *yamltree.Node {
	name := getNonNull(w.Toolchains(), "default")
	for _, entry := range w.Toolchains().Get("entries").List() {
		isDefault := name == nil || getNonNull(entry, "name") != nil && entry.Get("name").Value == name.Value
		if isDefault && getNonNull(entry, "container") != nil {
			return entry
		}
	}
	return nil
}

// ContainerHelp returns an `export` line for a shell that makes tailor run Image Customizer in a container. It uses the
// container of `toolchains` in tailor.yaml, if there is one.
func ContainerHelp(w *render.Workspace) string {
	mounts, image := `-v "$PWD:/ws:z" -w /ws`, ic.Container
	if root := render.WithoutLinks(w.Dir()); !relpath.IsWithin(root, render.WithoutLinks(".")) {
		mounts = "-v " + shell.Quote(root+":"+root+":z") + ` -w "$(pwd -P)"`
	}
	if entry := defaultToolchain(w); entry != nil {
		tag := cmp.Or(getNonNull(entry, "tag"), getNonNull(entry, "version"), &yamltree.Node{Value: "latest"})
		image = entry.Get("container").Value + ":" + tag.Value
		mounts = "-v /dev:/dev " + mounts // versions up to 1.4 need it
	}
	return "export TAILOR_IC_CMD=" + shell.Quote("docker run --rm --privileged "+mounts+" "+shell.Quote(image))
}

// checkToolchain warns that the container of `toolchains` is not used, unless the user has named a program.
func (p *Planner) checkToolchain() []diag.Diagnostic {
	entry := defaultToolchain(p.w)
	if entry == nil || p.hasProgram {
		return nil
	}
	return []diag.Diagnostic{newWarning(ic.CodeIgnored, labelOf(entry.Get("container")),
		"tailor ignores `toolchains`, and calls the `"+ic.Program+"` that is installed",
		"to use this container, run\n"+ContainerHelp(p.w))}
}
