package cli

import (
	"context"
	"fmt"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) add(ctx context.Context) error {
	return s.summarize(engine.Add(ctx, s.editOptions(), s.names[0], s.names[1:]))
}

// summarize prints what a command did to the sources, and what the user may run next.
func (s *run) summarize(did *engine.Summary, found engine.Diagnostics) error {
	if s.found = found; did == nil {
		return nil
	}
	fmt.Fprint(s.out, did.Text)
	if len(did.Next) > 0 && !s.is("quiet") {
		var t diag.Table
		for _, next := range did.Next {
			t.Add("  "+next.Command, next.Purpose)
		}
		fmt.Fprintf(s.out, "\nnext:\n%s", &t)
	}
	if did.Hint != "" {
		fmt.Fprintln(s.out, "\n"+did.Hint)
	}
	return s.out.Flush()
}
