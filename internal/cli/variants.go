package cli

import (
	"context"

	"tailor/render"
	"tailor/render/engine"
)

func (s *run) rename(ctx context.Context) error {
	last := len(s.names) - 1
	return s.summarize(engine.Rename(ctx, s.editOptions(), s.variant(s.names[:last]), s.names[last]))
}

func (s *run) remove(ctx context.Context) error {
	return s.summarize(engine.Remove(ctx, s.editOptions(), s.variant(s.names)))
}

// variant reads `[IMAGE] TARGET`.
func (s *run) variant(names []render.Arg) engine.VariantOptions {
	v := engine.VariantOptions{Target: names[len(names)-1], DryRun: s.is("dry-run")}
	if len(names) > 1 {
		v.Image = names[0]
	}
	return v
}
