package cli

import (
	"context"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/engine"
	"tailor/render/importer"
)

func (inv *invocation) importConfigs(ctx context.Context) error {
	return inv.printSummary(engine.Import(ctx, inv.editOptions(), engine.ImportOptions{
		Paths: inv.posArgs, FileName: inv.flagArg("file-name"), Image: inv.flagArg("image"),
		IgnoreOrder: inv.flagArgs("ignore-order"),
		DryRun:      inv.isOn("dry-run"),
	}))
}

// suggestImport recommends `tailor import` below the main help, if the current directory has configs but no workspace.
func (inv *invocation) suggestImport() {
	if _, err := render.Find("."); err != nil && importer.ConfigsIn(".") {
		const advice = "\nThere are configs here. To turn them into an image, run `tailor import .`.\n"
		inv.printText(diag.KeepLocation(inv.style, advice))
	}
}
