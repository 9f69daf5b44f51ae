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
func (s *run) printICCalls(ctx context.Context) error {
	list, ok := callEngine(ctx, s, engine.Commands, engine.CommandOptions{
		Format: s.flagValue("format"), Configs: s.flagValue("output-dir"), Images: s.flagValue("images-dir"),
		Program: s.imageCustomizer().Value, Extra: s.cutExtraArgs(), Arch: os.Getenv(archVariable),
	})
	if !ok {
		return nil
	}
	return list.Print(s.out)
}

// imageCustomizer returns the shell command that starts Image Customizer, from `--ic` or else TAILOR_IC_CMD. It is
// empty if neither is set.
func (s *run) imageCustomizer() render.Arg {
	if s.parsed.IsSet("ic") {
		return s.flagArg("ic")
	}
	return render.Arg{Value: os.Getenv(programVariable)}
}

// cutExtraArgs removes the arguments after `--` from s.posArgs and returns them.
func (s *run) cutExtraArgs() (extra []render.Arg) {
	if at := s.line.argsBeforeDashes; at >= 0 {
		s.posArgs, extra = s.posArgs[:at], s.posArgs[at:]
	}
	for _, arg := range extra {
		s.refuseOwnFlag(arg)
	}
	return extra
}

// wrapperFlags are the flags of tailor that a wrapper for Image Customizer may well have too. Earlier releases passed
// them on.
var wrapperFlags = []string{
	"verbose", "quiet", "color", "timestamps", "engine", "host", "log-dir", "ic-log-level", "checksums",
	"arch", "output-dir", "build-dir-base", "clones",
}

// refuseOwnFlag reports arg, an argument after `--`, if it is a flag of the command. Image Customizer has none of
// those, so every build would fail, and `--dry-run` would start a real one. A command that does not name Image
// Customizer is a wrapper, and gets the wrapperFlags.
func (s *run) refuseOwnFlag(arg render.Arg) {
	name, _, _ := strings.Cut(arg.Value, "=")
	if strings.TrimRight(name, "0123456789") == "-j" {
		name = "-j"
	}
	program := s.imageCustomizer().Value
	isWrapper := program != "" && !strings.Contains(program, "imagecustomizer")
	f := s.cmd.findFlag(name)
	if f == nil {
		return
	}
	mayBeWrappers := slices.Contains(wrapperFlags, longName(f)) || name == "--format" && s.cmd.Name == "build"
	if !isWrapper || !mayBeWrappers {
		s.usageError(arg.Span, "`"+name+"` is a flag of tailor, but what follows `--` is passed to Image Customizer",
			"write it before `--`; if it is meant for a wrapper, add it to the command of `--ic`")
	}
}
