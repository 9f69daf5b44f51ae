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

// codeFailed is the code for a build that failed or produced no image.
const codeFailed diag.Code = "T0710"

// exitNotFound is the exit status of a shell that cannot find a program.
const exitNotFound = 127

// checkProgramExists reports a missing program before any build starts, and returns false in that case. It looks up
// only the first word of the command, and only if that has no shell syntax. A program that is missing after `sudo`
// makes the first build fail instead.
func (b *builder) checkProgramExists(ctx context.Context) bool {
	name := strings.Fields(b.Program.Value)[0]
	if isPlain, _ := regexp.MatchString(`^[\w./+-]+$`, name); !isPlain {
		return true
	}
	if err := exec.CommandContext(ctx, "sh", "-c", `command -v -- "$1"`, "sh", name).Run(); err != nil {
		b.report.Add(b.missingProgramError("cannot find the program `" + name + "`"))
		return false
	}
	return true
}

func (b *builder) missingProgramError(message string) diag.Diagnostic {
	otherwise := "run it in a container"
	if !b.Program.Span.IsZero() { // `--ic` would win over the variable
		otherwise = "omit that flag and " + otherwise
	}
	return diag.New(problem.CodeNoProgram, b.Program.Span, message,
		"install Image Customizer and name it with `--ic`, or "+otherwise+":\n"+b.ContainerHelp)
}

// buildError returns the diagnostic for the failed build r, with the end of its log. err is the error of the script, or
// nil if the script succeeded but left no image.
func (b *builder) buildError(r Result, err error) diag.Diagnostic {
	log := subprocess.CleanOutput(b.readLog(r.Slug))
	d := diag.Diagnostic{Code: codeFailed, Message: "the build of `" + r.Slug + "` failed"}
	switch exit, hasRun := errors.AsType[*exec.ExitError](err); {
	case err == nil:
		d.Message += ": Image Customizer reported success, but `" + r.Output + "` does not exist"
		d.Help = "if it runs in a container or on another machine, it needs this directory as its working directory"
	case !hasRun:
		d.Message += ": " + err.Error()
		return d
	// sudo prints the latter
	case exit.ExitCode() == exitNotFound, strings.HasSuffix(log, ic.Program+": command not found"):
		d = b.missingProgramError(d.Message + ", because a program is missing")
	case strings.Contains(log, ic.NeedsRootMessage):
		d.Message += " with " + exit.String()
		d.Help = "write `--ic 'sudo " + ic.Program + "'`"
	default:
		d.Message += " with " + exit.String()
	}
	d.Notes = []string{"the end of " + b.logFile(r.Slug) + ":\n" + subprocess.Shorten(log)}
	return d
}
