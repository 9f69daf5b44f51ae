package cli

import (
	"context"

	"tailor/render/engine"
)

func (inv *invocation) init(ctx context.Context) error {
	template := inv.flagValue("template")
	if len(inv.posArgs) > 1 {
		if named := inv.posArgs[1]; inv.isSet("template") && named.Value != template {
			inv.printNote("note: `--template " + template + "` is ignored, because `" + named.Value + "` names the template")
		}
		template = inv.posArgs[1].Value
	}
	return inv.printSummary(engine.Init(ctx, inv.editOptions(), inv.posArgs[0], template))
}
