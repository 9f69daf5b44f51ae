package calls

import (
	"cmp"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
)

// This file completes a command that is only `docker` or `podman`. docs/reference/container.md explains the line.

// containerBuildDir is the build directory in the container. It is a volume, which the engine deletes together with
// whatever a stopped build has left there.
const containerBuildDir = "/tailor-build"

// resolveWorkDir precedes a completed command. It removes the symlinks from $PWD, so that `..` leads to the same
// directory in the container as outside.
const resolveWorkDir = "cd -P ."

// container is what a call needs around its completed command. Its paths are those of the arguments.
type container struct {
	image      string
	isDefault  bool     // the workspace names no container
	inputs     []string // the inputs that have a mount of their own
	outputDirs []string // the directories that root would otherwise create
	owned      []string // what Image Customizer writes
	chown      string   // the command that gives those to the user
}

// addContainer sets the Program and the container of the call.
func (c *callBuilder) addContainer() {
	named, pull := c.chooseContainer()
	image := cmp.Or(named, ic.Container)
	c.call.container = container{image: image, isDefault: named == ""}
	c.call.pullsHostArch = false // --platform decides
	m := c.findMounts()
	if name := m.unmountable(); name != "" {
		c.reportUnbuildable(ic.CodeArgument, diag.Label{},
			"a container cannot mount `"+name+"`, because it has a colon or a line break",
			"rename it, or use an installed Image Customizer")
	}
	platform := "--platform linux/" + c.Cell.Arch
	words := []string{c.options.Program, "run --rm --privileged", platform}
	if pull != "" {
		words = append(words, "--pull", pull)
	}
	words = append(words, c.proxyFlags()...)
	words = append(words, "-v /dev:/dev")
	if c.findExtraFlag(ic.FlagBuildDir) == nil {
		words = append(words, "-v", containerBuildDir)
	}
	// The entry point of the official container is a script that ignores signals.
	words = append(words, m.flags(c.program.engine), "--entrypoint", ic.Program, image)
	c.call.Program = strings.Join(words, " ")
	c.call.container.chown = chownInContainer(withoutPrompt(c.options.Program),
		"--pull never "+platform+" "+m.writable().flags(c.program.engine), image) // a cancel may have stopped the pull
}

// programOf returns the text for a shell that precedes the arguments of c.
func (l *List) programOf(c Call) string {
	if c.isInstalled {
		return ic.Program
	}
	return cmp.Or(c.Program, l.options.Program)
}

// inWorkDir returns command as the script must run it for c.
func (c Call) inWorkDir(command string) string {
	if c.Program == "" {
		return command
	}
	return resolveWorkDir + " && " + command
}

// Engine returns the name of the container engine whose command tailor has completed for the calls of l, or "".
func Engine(l *List) string { return l.program.engine }

// ContainerOf returns the container image that c runs in, or "" unless tailor has completed the command.
func ContainerOf(c Call) string { return c.container.image }

// Installed returns the call that an installed Image Customizer would get in place of c, if tailor has chosen an engine
// because there is none.
func Installed(c Call) (installed Call, ok bool) {
	if c.installed == nil {
		return c, false
	}
	return *c.installed, true
}
