package cli

import (
	"context"
	"fmt"

	"tailor/render"
	"tailor/render/engine"
	"tailor/render/importer"
)

func (s *run) importConfigs(ctx context.Context) error {
	return s.summarize(engine.Import(ctx, s.editOptions(), engine.ImportOptions{
		Paths: s.names, FileName: s.arg("file-name"), Image: s.arg("image"), IgnoreOrder: s.args("ignore-order"),
		DryRun: s.is("dry-run"),
	}))
}

// suggestImport tells of `tailor import` below the help of the program, where there are configs and no workspace.
func (s *run) suggestImport() {
	if _, err := render.Find("."); err != nil && importer.ConfigsIn(".") {
		fmt.Fprintln(s.out, "\nThere are configs here: `tailor import .` makes an image of them.")
	}
}
