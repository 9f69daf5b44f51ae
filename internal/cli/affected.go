package cli

import (
	"context"
	"fmt"

	"tailor/internal/diag"
	"tailor/internal/jsonout"
	"tailor/render/engine"
)

func (s *run) affected(ctx context.Context) error {
	effect, ok := callEngine(ctx, s, engine.Affected, s.compareOptions())
	if !ok {
		return nil
	}
	slugs := effect.Slugs
	if s.isOn("removed") {
		if effect.OfFiles {
			s.usageError(s.flagArg("removed").Span, "`--removed` cannot be combined with files",
				"remove one of the two, since `--removed` compares two revisions")
			return nil
		}
		slugs = effect.Removed
	}
	if effect.OfFiles && len(effect.Removed) > 0 {
		s.printNote("note: deleted files were used by cells that no longer exist: " + diag.JoinFirst(3, effect.Removed))
	}
	if s.flagValue("format") == "json" {
		return jsonout.Print(s.out, append([]string{}, slugs...)) // an empty list prints as `[]`, not as `null`
	}
	for _, slug := range slugs {
		fmt.Fprintln(s.out, slug)
	}
	return nil
}
