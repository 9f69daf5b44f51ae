package cli

import (
	"context"
	"fmt"

	"tailor/render/engine"
)

func (inv *invocation) clean(ctx context.Context) error {
	verb := "deleted"
	summary := "freed "
	if inv.isOn("dry-run") {
		verb = "would delete"
		summary = "would free "
	}
	deleted, ok := callEngine(ctx, inv, engine.Clean, engine.CleanOptions{
		Images: inv.flagValue("images-dir"), Logs: inv.flagValue("log-dir"), Program: inv.imageCustomizer(),
		Old: inv.isOn("old"), DryRun: inv.isOn("dry-run"),
	})
	var total int64
	for _, d := range deleted {
		total += d.Size
		if !inv.isOn("quiet") || inv.isOn("dry-run") {
			inv.printText(fmt.Sprintf("%s %9s  %s\n", verb, formatSize(d.Size), d.Path))
		}
	}
	_ = inv.out.Flush() // the writer keeps the error for the final Flush
	switch {
	case inv.isOn("quiet"):
	case len(deleted) > 0:
		inv.printNote(summary + formatSize(total))
	case ok:
		inv.printNote("nothing to delete")
	}
	return nil
}
