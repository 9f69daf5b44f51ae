package commands

import (
	"cmp"
	"path"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// The results of runnerOf for a command that names no architecture: where it runs Image Customizer. See check_arch in
// the script.
const (
	onHost        = "host"
	inContainer   = "container"
	unknownRunner = "unknown"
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

// runnerOf returns the architecture as which the shell command program runs Image Customizer, if the command names one.
// Otherwise it returns onHost, inContainer or unknownRunner. A wrapper, a remote machine and a variable are unknown,
// because they can give any architecture.
func runnerOf(program string) string {
	for _, arch := range matrix.Arches {
		if strings.Contains(program, "linux/"+arch) || strings.Contains(program, "qemu-"+unameMachines[arch]) {
			return arch
		}
	}
	plain := strings.NewReplacer("$PWD", "", "${PWD}", "", "$(pwd)", "", "`pwd`", "").Replace(program)
	words := strings.Fields(plain)
	for len(words) > 1 && (path.Base(words[0]) == "sudo" || strings.HasPrefix(words[0], "-")) {
		words = words[1:]
	}
	choosesPlatform := strings.ContainsAny(plain, "$`") || strings.Contains(plain, "--platform") ||
		strings.Contains(plain, "--arch")
	switch {
	case len(words) == 1 && path.Base(words[0]) == ic.Program:
		return onHost
	case len(words) > 1 && slices.Contains([]string{"docker", "podman"}, path.Base(words[0])) && words[1] == "run" &&
		!choosesPlatform:
		return inContainer
	}
	return unknownRunner
}

// checkRunner warns if the cell pulls its base image from a registry, is for another architecture than this machine's,
// and the script cannot determine as which architecture Image Customizer runs.
func (c *callBuilder) checkRunner() {
	isForeign := c.call.pullsHostArch && c.Cell.Arch != runtime.GOARCH
	if isForeign && c.options.Arch == "" && runnerOf(c.options.Program) == unknownRunner {
		c.warn(render.CodeBaseArch, c.baseAt,
			"the registry provides the base for `"+c.Cell.Arch+"` only if Image Customizer runs on that architecture",
			"tailor cannot tell from your `--ic` whether it does; if so, set `TAILOR_IC_ARCH="+c.Cell.Arch+"`")
	}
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
