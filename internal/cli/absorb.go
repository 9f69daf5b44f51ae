package cli

import (
	"context"

	"tailor/render/engine"
)

func (s *run) absorb(ctx context.Context) error {
	o := engine.AbsorbOptions{Files: s.posArgs, OutputDir: s.flagValue("output-dir"), DryRun: s.isOn("dry-run")}
	o.Force = s.isOn("force")
	return s.printSummary(engine.Absorb(ctx, s.editOptions(), o))
}
