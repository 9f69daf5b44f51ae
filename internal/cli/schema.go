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
func (inv *invocation) schema(ctx context.Context) error {
	switch {
	case inv.isOn("write"):
		return inv.printSummary(engine.WriteSchemas(ctx, inv.editOptions()))
	case len(inv.posArgs) > 0:
		fmt.Fprintf(inv.out, "%s", schema.Text(inv.posArgs[0].Value))
	default:
		fmt.Fprint(inv.out, &diag.Table{
			{"NAME", "FILES"}, {"tailor", "tailor.yaml"}, {"image", "*/image.yaml"}, {"fragment", "*/by-*/*.yaml"},
		})
	}
	return nil
}
