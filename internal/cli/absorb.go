package cli

import (
	"context"

	"tailor/render/engine"
)

func (s *run) absorb(ctx context.Context) error {
	o := engine.AbsorbOptions{Files: s.names, OutputDir: s.text("output-dir"), DryRun: s.is("dry-run")}
	o.Force = s.is("force")
	return s.summarize(engine.Absorb(ctx, s.editOptions(), o))
}
