package cli

import (
	"context"

	"tailor/render/engine"
)

// report runs `tailor report`, which writes an HTML page to a file, or to standard output with `--output -`.
func (inv *invocation) report(ctx context.Context) error {
	o := engine.ReportOptions{From: inv.flagArg("from"), Output: inv.flagValue("output"), Open: inv.isOn("open")}
	if o.Output != "-" {
		callEngine(ctx, inv, engine.Report, o)
		return nil
	}
	page, _ := callEngine(ctx, inv, engine.Report, engine.ReportOptions{From: o.From})
	_, err := inv.status.wrapWriter(inv.streams.Out).Write(page)
	return err
}
