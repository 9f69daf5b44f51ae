package cli

import (
	"context"
	"fmt"

	"tailor/internal/diag"
	"tailor/internal/jsonout"
	"tailor/render/engine"
)

func (inv *invocation) affected(ctx context.Context) error {
	effect, ok := callEngine(ctx, inv, engine.Affected, inv.compareOptions())
	if !ok {
		return nil
	}
	slugs := effect.Slugs
	if inv.isOn("removed") {
		if effect.OfFiles {
			inv.usageError(inv.flagArg("removed").Span, "`--removed` cannot be combined with files",
				"remove one of the two, since `--removed` compares two revisions")
			return nil
		}
		slugs = effect.Removed
	}
	if effect.OfFiles && len(effect.Removed) > 0 {
		inv.printNote("note: deleted files were used by cells that no longer exist: " + diag.JoinFirst(3, effect.Removed))
	}
	if inv.flagValue("format") == "json" {
		return jsonout.Print(inv.out, append([]string{}, slugs...)) // an empty list prints as `[]`, not as `null`
	}
	for _, slug := range slugs {
		fmt.Fprintln(inv.out, slug)
	}
	return nil
}
