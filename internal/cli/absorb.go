package cli

import (
	"context"

	"tailor/render/engine"
)

func (inv *invocation) absorb(ctx context.Context) error {
	o := engine.AbsorbOptions{Files: inv.posArgs, OutputDir: inv.flagValue("output-dir"), DryRun: inv.isOn("dry-run")}
	o.Force = inv.isOn("force")
	return inv.printSummary(engine.Absorb(ctx, inv.editOptions(), o))
}
