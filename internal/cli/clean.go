package cli

import (
	"context"
	"fmt"

	"tailor/render/engine"
)

func (s *run) clean(ctx context.Context) error {
	verb := "deleted"
	summary := "freed "
	if s.isOn("dry-run") {
		verb = "would delete"
		summary = "would free "
	}
	deleted, ok := callEngine(ctx, s, engine.Clean, engine.CleanOptions{
		Images: s.flagValue("images-dir"), Logs: s.flagValue("log-dir"), Program: s.imageCustomizer(),
		Old: s.isOn("old"), DryRun: s.isOn("dry-run"),
	})
	var total int64
	for _, d := range deleted {
		total += d.Size
		if !s.isOn("quiet") || s.isOn("dry-run") {
			s.printText(fmt.Sprintf("%s %9s  %s\n", verb, formatSize(d.Size), d.Path))
		}
	}
	_ = s.out.Flush() // the writer keeps the error for the final Flush
	switch {
	case s.isOn("quiet"):
	case len(deleted) > 0:
		s.printNote(summary + formatSize(total))
	case ok:
		s.printNote("nothing to delete")
	}
	return nil
}
