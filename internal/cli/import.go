package cli

import (
	"context"

	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/engine"
	"tailor/render/importer"
)

func (s *run) importConfigs(ctx context.Context) error {
	return s.printSummary(engine.Import(ctx, s.editOptions(), engine.ImportOptions{
		Paths: s.posArgs, FileName: s.flagArg("file-name"), Image: s.flagArg("image"),
		IgnoreOrder: s.flagArgs("ignore-order"),
		DryRun:      s.isOn("dry-run"),
	}))
}

// suggestImport recommends `tailor import` below the main help, if the current directory has configs but no workspace.
func (s *run) suggestImport() {
	if _, err := render.Find("."); err != nil && importer.ConfigsIn(".") {
		const advice = "\nThere are configs here. To turn them into an image, run `tailor import .`.\n"
		s.printText(diag.KeepLocation(s.style, advice))
	}
}
