package cli

import (
	"context"
	"os"

	"tailor/render"
	"tailor/render/engine"
)

// The environment variables that describe Image Customizer.
const (
	programVariable = "TAILOR_IC_CMD"
	archVariable    = "TAILOR_IC_ARCH"
)

func (s *run) printCalls(ctx context.Context) error {
	list, ok := ask(ctx, s, engine.Commands, engine.CommandOptions{
		Format: s.text("format"), Configs: s.text("output-dir"), Images: s.text("images-dir"),
		Program: s.imageCustomizer().Value, Extra: s.takeExtra(), Arch: os.Getenv(archVariable),
	})
	if !ok {
		return nil
	}
	return list.Print(s.out)
}

// imageCustomizer returns the text that starts Image Customizer. It is empty if the user has named none.
func (s *run) imageCustomizer() render.Arg {
	if s.flags.IsSet("ic") {
		return s.arg("ic")
	}
	return render.Arg{Value: os.Getenv(programVariable)}
}

// takeExtra removes the words after `--` from the names, and returns them.
func (s *run) takeExtra() (extra []render.Arg) {
	if at := s.line.dashes; at >= 0 {
		s.names, extra = s.names[:at], s.names[at:]
	}
	return extra
}
