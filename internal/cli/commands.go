package cli

import (
	"context"
	"os"
	"slices"
	"strings"

	"tailor/render"
	"tailor/render/engine"
)

// The environment variables that describe Image Customizer.
const (
	programVariable = "TAILOR_IC_CMD"
	archVariable    = "TAILOR_IC_ARCH"
)

// printICCalls runs `tailor commands`.
func (inv *invocation) printICCalls(ctx context.Context) error {
	list, ok := callEngine(ctx, inv, engine.Commands, engine.CommandOptions{
		Format: inv.flagValue("format"), Configs: inv.flagValue("output-dir"), Images: inv.flagValue("images-dir"),
		Program: inv.imageCustomizer().Value, Extra: inv.cutExtraArgs(), Arch: os.Getenv(archVariable),
	})
	if !ok {
		return nil
	}
	return list.Print(inv.out)
}

// imageCustomizer returns the shell command that starts Image Customizer, from `--ic` or else TAILOR_IC_CMD. It is
// empty if neither is set.
func (inv *invocation) imageCustomizer() render.Arg {
	if inv.isSet("ic") {
		return inv.flagArg("ic")
	}
	return render.Arg{Value: os.Getenv(programVariable)}
}

// cutExtraArgs removes the arguments after `--` from inv.posArgs and returns them.
func (inv *invocation) cutExtraArgs() (extra []render.Arg) {
	if at := inv.line.argsBeforeDashes; at >= 0 {
		inv.posArgs, extra = inv.posArgs[:at], inv.posArgs[at:]
	}
	for _, arg := range extra {
		inv.refuseOwnFlag(arg)
	}
	return extra
}

// wrapperFlags are the flags of tailor that a wrapper for Image Customizer may well have too. Earlier releases passed
// them on.
var wrapperFlags = []flagName{
	"verbose", "quiet", "color", "timestamps", "engine", "host", "log-dir", "ic-log-level", "checksums",
	"arch", "output-dir", "build-dir-base", "clones",
}

// refuseOwnFlag reports arg, an argument after `--`, if it is a flag of the command. Image Customizer has none of
// those, so every build would fail, and `--dry-run` would start a real one. A command that does not name Image
// Customizer is a wrapper, and gets the wrapperFlags.
func (inv *invocation) refuseOwnFlag(arg render.Arg) {
	name, _, _ := strings.Cut(arg.Value, "=")
	if strings.TrimRight(name, "0123456789") == "-j" {
		name = "-j"
	}
	program := inv.imageCustomizer().Value
	isWrapper := program != "" && !strings.Contains(program, "imagecustomizer")
	f := inv.cmd.findFlag(name)
	if f == nil {
		return
	}
	mayBeWrappers := slices.Contains(wrapperFlags, longName(f)) || name == "--format" && inv.cmd.Name == "build"
	if !isWrapper || !mayBeWrappers {
		inv.usageError(arg.Span, "`"+name+"` is a flag of tailor, but what follows `--` is passed to Image Customizer",
			"write it before `--`; if it is meant for a wrapper, add it to the command of `--ic`")
	}
}
