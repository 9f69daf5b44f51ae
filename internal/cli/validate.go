package cli

import (
	"context"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) validate(ctx context.Context) error {
	if len(s.line.values("with")) > 1 { // otherwise only the last one would run
		s.usageError(s.flagArg("with").Span, "`--with` can only be given once",
			"validate once for each command, or write `--with \"sh -c '... && ...' sh {}\"`")
	}
	images, ok := callEngine(ctx, s, engine.Validate, engine.ValidateOptions{With: s.flagArg("with")})
	if ok && !s.isOn("quiet") {
		var t diag.Table
		for _, img := range images {
			t.Add(img.Image, diag.Count(img.Cells, "cell")+" valid")
		}
		s.printText(t.String())
	}
	return nil
}
