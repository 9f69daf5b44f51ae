package cli

import (
	"context"

	"tailor/render"
	"tailor/render/engine"
)

func (s *run) rename(ctx context.Context) error {
	last := len(s.posArgs) - 1
	return s.printSummary(engine.Rename(ctx, s.editOptions(), s.variantOptions(s.posArgs[:last]), s.posArgs[last]))
}

func (s *run) remove(ctx context.Context) error {
	return s.printSummary(engine.Remove(ctx, s.editOptions(), s.variantOptions(s.posArgs)))
}

// variantOptions converts the arguments `[IMAGE] TARGET` of `tailor rename` and `tailor remove` into options.
func (s *run) variantOptions(names []render.Arg) engine.VariantOptions {
	v := engine.VariantOptions{Target: names[len(names)-1], DryRun: s.isOn("dry-run")}
	if len(names) > 1 {
		v.Image = names[0]
	}
	return v
}
