package cli

import (
	"context"

	"tailor/render"
	"tailor/render/engine"
)

func (inv *invocation) rename(ctx context.Context) error {
	last := len(inv.posArgs) - 1
	variant := inv.variantOptions(inv.posArgs[:last])
	return inv.printSummary(engine.Rename(ctx, inv.editOptions(), variant, inv.posArgs[last]))
}

func (inv *invocation) remove(ctx context.Context) error {
	return inv.printSummary(engine.Remove(ctx, inv.editOptions(), inv.variantOptions(inv.posArgs)))
}

// variantOptions converts the arguments `[IMAGE] TARGET` of `tailor rename` and `tailor remove` into options.
func (inv *invocation) variantOptions(names []render.Arg) engine.VariantOptions {
	v := engine.VariantOptions{Target: names[len(names)-1], DryRun: inv.isOn("dry-run")}
	if len(names) > 1 {
		v.Image = names[0]
	}
	return v
}
