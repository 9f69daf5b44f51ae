package cli

import (
	"context"

	"tailor/render/engine"
)

func (s *run) init(ctx context.Context) error {
	template := s.text("template")
	if len(s.names) > 1 {
		template = s.names[1].Value
	}
	return s.summarize(engine.Init(ctx, s.editOptions(), s.names[0], template))
}
