package cli

import (
	"context"

	"tailor/render/engine"
)

func (s *run) init(ctx context.Context) error {
	template := s.flagValue("template")
	if len(s.posArgs) > 1 {
		if named := s.posArgs[1]; s.parsed.IsSet("template") && named.Value != template {
			s.printNote("note: `--template " + template + "` is ignored, because `" + named.Value + "` names the template")
		}
		template = s.posArgs[1].Value
	}
	return s.printSummary(engine.Init(ctx, s.editOptions(), s.posArgs[0], template))
}
