package cli

import (
	"context"
	"fmt"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) add(ctx context.Context) error {
	return s.printSummary(engine.Add(ctx, s.editOptions(), s.posArgs[0], s.posArgs[1:]))
}

// printSummary records the diagnostics of a command that edits sources, and prints what it did and which commands the
// user may run next.
func (s *run) printSummary(summary *engine.Summary, diags engine.Diagnostics) error {
	if s.diags = diags; summary == nil {
		return nil
	}
	fmt.Fprint(s.out, summary.Text)
	if len(summary.Next) > 0 && !s.isOn("quiet") {
		var t diag.Table
		for _, next := range summary.Next {
			t.Add("  "+next.Command, next.Purpose)
		}
		fmt.Fprintf(s.out, "\nnext:\n%s", &t)
	}
	if summary.Hint != "" {
		fmt.Fprintln(s.out, "\n"+summary.Hint)
	}
	return s.out.Flush()
}
