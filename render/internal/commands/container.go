package commands

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/render"
)

// This file completes a command that is only `docker` or `podman`. docs/reference/container.md explains the line.

// containerBuildDir is the build directory in the container. It is a volume, which the engine deletes together with
// whatever a stopped build has left there.
const containerBuildDir = "/tailor-build"

// resolveWorkDir precedes a completed command. It removes the symlinks from $PWD, so that `..` leads to the same
// directory in the container as outside.
const resolveWorkDir = "cd -P ."

// chownArgs make chown give the paths that follow to the user.
const chownArgs = `-hR "$(id -u):$(id -g)"`

// container is what a call needs around its completed command. Its paths are those of the arguments.
type container struct {
	image      string
	inputs     []string // the inputs that have a mount of their own
	outputDirs []string // the directories that root would otherwise create
	owned      []string // what Image Customizer writes
	chown      string   // the command that gives those to the user
}

// addContainer sets the Program and the container of the call.
func (c *callBuilder) addContainer() {
	image, pull := c.chooseContainer()
	c.call.container = container{image: image}
	c.call.pullsHostArch = false // --platform decides
	m := c.findMounts()
	if name := m.unmountable(); name != "" {
		c.reportUnbuildable(ic.CodeArgument, diag.Label{}, "a container cannot mount `"+name+"`, because it has a colon",
			"rename it, or use an installed Image Customizer")
	}
	platform := "--platform linux/" + c.Cell.Arch
	words := []string{c.options.Program, "run --rm --privileged", platform}
	if pull != "" {
		words = append(words, "--pull", pull)
	}
	words = append(words, "-v /dev:/dev")
	if c.findExtraFlag(ic.FlagBuildDir) == nil {
		words = append(words, "-v", containerBuildDir)
	}
	// The entry point of the official container is a script that ignores signals.
	words = append(words, m.flags(c.program.engine), "--entrypoint", ic.Program, image)
	c.call.Program = strings.Join(words, " ")
	c.call.container.chown = chownInContainer(withoutPrompt(c.options.Program), platform,
		m.writable().flags(c.program.engine), image)
}

// chownInContainer returns a command that gives the paths after it to the user. SELinux confines a container without
// privileges, unless its label is turned off.
func chownInContainer(engine, platform, mounts, image string) string {
	return engine + " run --rm --security-opt label=disable " + platform + " " + mounts + " --entrypoint chown " +
		image + " " + chownArgs
}

// withoutPrompt makes a command fail instead of waiting for a password, because nobody may be there after a long build.
func withoutPrompt(command string) string {
	if !startsWithSudo(command) {
		return command
	}
	sudo := strings.Fields(command)[0]
	return strings.Replace(command, sudo, sudo+" -n", 1)
}

func startsWithSudo(command string) bool { return path.Base(strings.Fields(command)[0]) == "sudo" }

// findMounts returns the mounts for all that the call reads and writes, and notes those paths in its container.
func (c *callBuilder) findMounts() *mounts {
	m := &mounts{workDir: c.workDir}
	if c.root != "/" {
		m.add(c.relToWorkDir("."), true)
	}
	m.add(c.options.Images, true)
	c.mountOutputs(m)
	for _, in := range c.containerInputs() {
		// Image Customizer writes into the tools directory and into directories of RPMs.
		isWritten := slices.Contains(c.call.sharedDirs, c.realPath(in.path))
		if m.add(in.path, isWritten) {
			c.call.container.inputs = append(c.call.container.inputs, in.path)
		}
		if isWritten && in.kind != toolsInput {
			c.call.container.owned = append(c.call.container.owned, argPath(in.path, ic.RepoData))
		} else if in.kind == fileInput || in.kind == generatedPlain {
			m.addLinksIn(in.path)
		}
	}
	m.add(c.options.Configs, false)
	return m
}

// mountOutputs mounts the directories that the call fills, apart from that of the images.
func (c *callBuilder) mountOutputs(m *mounts) {
	box := &c.call.container
	box.owned = []string{c.call.Output}
	box.outputDirs = slices.Clone(c.call.sideDirs)
	if c.call.cache != "" {
		box.outputDirs = append(box.outputDirs, c.call.cache)
	}
	for _, dir := range box.outputDirs {
		if !c.isSharedWithOthers(dir) {
			box.owned = append(box.owned, dir)
		}
	}
	for _, f := range c.extraFlags {
		if f.name == ic.FlagBuildDir {
			box.outputDirs = append(box.outputDirs, argPath(f.value))
		} else if slices.Contains(ic.LogFileFlags, f.name) && !strings.HasPrefix(f.value, "/dev/") {
			box.outputDirs = append(box.outputDirs, argPath(filepath.Dir(f.value)))
			box.owned = append(box.owned, argPath(f.value))
		}
	}
	for _, dir := range box.outputDirs {
		m.add(dir, true)
	}
}

// isSharedWithOthers reports whether dir is outside the workspace and the images, and belongs to another user, as /tmp
// does. Its files must keep their owners.
func (c *callBuilder) isSharedWithOthers(dir string) bool {
	dir = c.realPath(dir)
	owner, exists := relpath.Owner(dir)
	return exists && owner != os.Geteuid() && !relpath.IsWithin(dir, c.root) &&
		!relpath.IsWithin(filepath.Dir(dir), c.realPath(c.options.Images))
}

// containerInputs returns the inputs that Image Customizer reads where they are, and not in the output directory. A
// path in a `.repo` file that this machine lacks is left out, because the container has the keys of Azure Linux.
func (c *callBuilder) containerInputs() (inputs []input) {
	for _, n := range c.call.needs {
		if n.isRequired && n.copyPath == "" {
			inputs = append(inputs, n.input)
		}
	}
	for _, in := range c.call.repoPaths {
		if exists(in.path) {
			inputs = append(inputs, in)
		}
	}
	return inputs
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

// chownCommand returns the paths that c leaves to root, and a command that gives them to the user when they follow it.
// There are none if tailor has no way to do so. The build directory is left out, because a failed build may have left
// mounts in it.
func (l *List) chownCommand(c Call) (command string, owned []string) {
	if c.Program != "" {
		return c.container.chown, c.container.owned
	}
	if !startsWithSudo(l.options.Program) {
		return "", nil
	}
	if c.isDir {
		owned = append(owned, c.Output)
	}
	if c.cache == argPath(l.options.Images, layout.BaseCache) {
		owned = append(owned, c.cache)
	}
	return "sudo -n chown " + chownArgs, owned
}

// ChownCommand returns a command that gives name, which is in the directory images, to the user. It uses the sudo or
// the container engine that program starts with, and returns "" for any other program. image is the container.
func ChownCommand(program, image, images, name string) string {
	engine := parseProgram(program).engine
	switch {
	case engine != "":
		m := &mounts{workDir: render.WithoutLinks(".")}
		m.add(images, true)
		return resolveWorkDir + " && " +
			chownInContainer(program, "--platform linux/"+runtime.GOARCH, m.flags(engine), image) + " " + shell.Quote(name)
	case program != "" && startsWithSudo(program):
		return "sudo chown " + chownArgs + " " + shell.Quote(name)
	}
	return ""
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
