package cli

import (
	"context"

	"tailor/render/engine"
)

// report runs `tailor report`, which writes an HTML page to a file, or to standard output with `--output -`.
func (s *run) report(ctx context.Context) error {
	o := engine.ReportOptions{From: s.flagArg("from"), Output: s.flagValue("output"), Open: s.isOn("open")}
	if o.Output != "-" {
		callEngine(ctx, s, engine.Report, o)
		return nil
	}
	page, _ := callEngine(ctx, s, engine.Report, engine.ReportOptions{From: o.From})
	_, err := s.status.wrapWriter(s.streams.Out).Write(page)
	return err
}
