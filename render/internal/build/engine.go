package build

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/subprocess"
	"tailor/render"
	"tailor/render/internal/calls"
)

// This file explains why a container engine cannot build. The patterns are the messages of Docker 20 to 29 and of
// Podman 4 and 5.

// announceEngine says which engine and containers the coming builds use, if any.
func (b *builder) announceEngine() {
	var images []string
	for i, c := range b.list.Calls {
		image := calls.ContainerOf(c)
		if image != "" && b.results[i].State == Outdated && !slices.Contains(images, image) {
			images = append(images, image)
		}
	}
	if images == nil {
		return
	}
	b.Inform("using `" + b.Program.Value + "` with the container " + strings.Join(images, ", "))
	if slices.ContainsFunc(calls.HiddenBySudo(b.list), func(name string) bool { return os.Getenv(name) != "" }) {
		b.Inform("note: to pass your proxy variables through sudo, write `--ic 'sudo -E " + calls.Engine(b.list) + "'`")
	}
}

// checkEngine asks the engine whether it can run the builds, so that no good image is set aside for a build that cannot
// start.
func (b *builder) checkEngine(ctx context.Context) {
	info, err := runShell(ctx, b.Program.Value+" info")
	d := diag.New(render.CodeNoProgram, b.Program.Span, "", "")
	if b.isRootless(info) {
		d.Message = "`" + b.Program.Value + "` runs without root, so Image Customizer cannot use loop devices"
		d.Help = "write `--ic 'sudo " + calls.Engine(b.list) + "'`"
	} else if err != nil {
		d.Message, d.Help, d.Notes = b.explainEngine(info)
	}
	if d.Message != "" && ctx.Err() == nil { // an unknown failure is left to the build
		b.report.Add(d)
	}
}

// isRootless reports whether the engine runs its containers as an ordinary user. info is what `ENGINE info` has
// printed. Podman does so for every such user, and may then fail to say it.
func (b *builder) isRootless(info string) bool {
	if match := regexp.MustCompile(`(?m)^\s*rootless(: \w+)?$`).FindStringSubmatch(info); match != nil {
		return match[1] != ": false"
	}
	return b.Program.Value == "podman" && runtime.GOOS == "linux" && os.Geteuid() != 0 &&
		os.Getenv("CONTAINER_HOST")+os.Getenv("CONTAINER_CONNECTION") == ""
}

// explainEngine returns the cause, a help and the line of output in which an engine says that it cannot be reached. It
// returns nothing for any other output.
func (b *builder) explainEngine(output string) (cause, help string, notes []string) {
	engine := calls.Engine(b.list)
	find := func(pattern string) bool {
		if line := regexp.MustCompile(`(?im)^.*(` + pattern + `).*$`).FindString(output); line != "" {
			notes = []string{subprocess.Shorten(strings.TrimSpace(line))}
		}
		return notes != nil
	}
	switch {
	case find(`permission denied while trying to connect`):
		return "you may not use `" + engine + "`",
			"write `--ic 'sudo " + engine + "'`, or run `sudo usermod -aG docker \"$USER\"` and log in again; " +
				"that group is as powerful as root", notes
	case find(`cannot connect to the docker daemon|failed to connect to the docker api`):
		return "the Docker engine is not running",
			"start it with `sudo systemctl start docker`, or start Docker Desktop; also check DOCKER_HOST", notes
	case find(`cannot connect to podman|unable to connect to podman`):
		return "the Podman service is not running",
			"start it with `podman machine start`, or check `podman system connection list`", notes
	case find(`^sudo: a (password|terminal) is required`):
		return "sudo needs a password", "run tailor on a terminal, or let sudo run `" + engine + "` without one", notes
	}
	return "", "", nil
}

// addContainerCause is [builder.addCause] for the build r, whose command tailor has completed.
func (b *builder) addContainerCause(d *diag.Diagnostic, exit *exec.ExitError, r Result, log string) {
	// The exit codes of `docker run` and `podman run` that do not come from the program in the container.
	const engineFailed, notExecutable = 125, 126
	image := calls.ContainerOf(b.list.Calls[b.indexesBySlug[r.Slug][0]])
	cause, help, _ := b.explainEngine(log)
	switch code := exit.ExitCode(); {
	case cause != "":
		d.Message += ", because " + cause
		d.Help = help
	case strings.Contains(strings.ToLower(log), "exec format error") && r.Cell.Arch != runtime.GOARCH:
		d.Message += ", because this machine cannot run " + r.Cell.Arch + " programs"
		d.Help = "build it on an " + r.Cell.Arch + " machine, or install `qemu-user-static` for emulation"
	case code == engineFailed:
		d.Message += ", because `" + b.Program.Value + "` cannot start the container"
		d.Help = "check that `" + b.Program.Value + " pull " + image + "` works; " +
			"`build.container` in tailor.yaml can name a mirror"
	case code == notExecutable || code == exitNotFound:
		d.Message += ", because the container cannot run `" + ic.Program + "`"
		d.Help = "name a container that has it on its PATH, with `build.container` in tailor.yaml"
	default:
		b.addCause(d, exit, log)
	}
}
