package cli

import (
	"context"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (inv *invocation) validate(ctx context.Context) error {
	if len(inv.line.values("with")) > 1 { // otherwise only the last one would run
		inv.usageError(inv.flagArg("with").Span, "`--with` can only be given once",
			"validate once for each command, or write `--with \"sh -c '... && ...' sh {}\"`")
	}
	images, ok := callEngine(ctx, inv, engine.Validate, engine.ValidateOptions{With: inv.flagArg("with")})
	if ok && !inv.isOn("quiet") {
		var t diag.Table
		for _, img := range images {
			t.Add(img.Image, diag.Count(img.Cells, "cell")+" valid")
		}
		inv.printText(t.String())
	}
	return nil
}
