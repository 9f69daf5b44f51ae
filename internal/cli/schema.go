package cli

import (
	"context"
	"fmt"

	"tailor/docs/schema"
	"tailor/internal/diag"
	"tailor/render/engine"
)

// schema runs `tailor schema`. It prints the named JSON Schema, or lists the schemas if none is named. With `--write`
// it writes them into the workspace.
func (s *run) schema(ctx context.Context) error {
	switch {
	case s.isOn("write"):
		return s.printSummary(engine.WriteSchemas(ctx, s.editOptions()))
	case len(s.posArgs) > 0:
		fmt.Fprintf(s.out, "%s", schema.Text(s.posArgs[0].Value))
	default:
		fmt.Fprint(s.out, &diag.Table{
			{"NAME", "FILES"}, {"tailor", "tailor.yaml"}, {"image", "*/image.yaml"}, {"fragment", "*/by-*/*.yaml"},
		})
	}
	return nil
}
