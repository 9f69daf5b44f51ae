package calls

import (
	"path"
	"runtime"
	"strings"

	"tailor/internal/shell"
	"tailor/render"
)

// This file has the commands that give the user what Image Customizer has written as root.

// chownArgs make chown give the paths that follow to the user.
const chownArgs = `-hR "$(id -u):$(id -g)"`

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
	if c.isDir || c.uncompressed != "" {
		owned = append(owned, c.outputArg())
	}
	if c.cache == l.options.images().BaseCache() {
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
			chownInContainer(program, "--platform linux/"+runtime.GOARCH+" "+m.flags(engine), image) + " " + shell.Quote(name)
	case program != "" && startsWithSudo(program):
		return "sudo chown " + chownArgs + " " + shell.Quote(name)
	}
	return ""
}

// chownInContainer returns a command that gives the files of root in the paths after it to the user. SELinux confines a
// container without privileges, unless its label is turned off.
func chownInContainer(engine, flags, image string) string {
	return engine + " run --rm --security-opt label=disable " + flags + " --entrypoint chown " + image + " --from=0 " +
		chownArgs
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
