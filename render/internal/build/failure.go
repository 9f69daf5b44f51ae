package build

import (
	"context"
	"errors"
	"os/exec"
	"regexp"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/subprocess"
	"tailor/render/internal/problem"
)

// codeFailed is a build that failed, or left no image.
const codeFailed diag.Code = "T0710"

// notFound is the exit status of a shell that cannot find a program.
const notFound = 127

// findProgram reports a missing program before any build starts. It looks only at the first word of the command, and
// only if a shell takes that as it is. A program that is missing behind `sudo` makes the first build fail.
func (b *builder) findProgram(ctx context.Context) bool {
	name := strings.Fields(b.Program.Value)[0]
	if isPlain, _ := regexp.MatchString(`^[\w./+-]+$`, name); !isPlain {
		return true
	}
	if err := exec.CommandContext(ctx, "sh", "-c", `command -v -- "$1"`, "sh", name).Run(); err != nil {
		b.report.Add(b.noProgram("cannot find the program `" + name + "`"))
		return false
	}
	return true
}

func (b *builder) noProgram(message string) diag.Diagnostic {
	return diag.New(problem.CodeNoProgram, b.Program.Span, message,
		"install Image Customizer and name it with `--ic`, or run it in a container:\n"+b.ContainerHelp)
}

// failure returns the error about a build, with the end of its log. err is nil if the call succeeded without an image.
func (b *builder) failure(r Result, err error) diag.Diagnostic {
	log := subprocess.Plain(b.readLog(r.Slug))
	d := diag.Diagnostic{Code: codeFailed, Message: "the build of `" + r.Slug + "` failed"}
	switch exit, hasRun := errors.AsType[*exec.ExitError](err); {
	case err == nil:
		d.Message += ": Image Customizer reported success, but `" + r.Output + "` does not exist"
		d.Help = "if it runs in a container or on another machine, it needs this directory as its working directory"
	case !hasRun:
		d.Message += ": " + err.Error()
		return d
	case exit.ExitCode() == notFound, strings.HasSuffix(log, ic.Program+": command not found"): // the latter by sudo
		d = b.noProgram(d.Message + ", because a program is missing")
	case strings.Contains(log, ic.NeedsRoot):
		d.Message += " with " + exit.String()
		d.Help = "write `--ic 'sudo " + ic.Program + "'`"
	default:
		d.Message += " with " + exit.String()
	}
	d.Notes = []string{"the end of " + b.logFile(r.Slug) + ":\n" + subprocess.Shorten(log)}
	return d
}
