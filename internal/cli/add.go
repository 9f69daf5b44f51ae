package cli

import (
	"context"
	"fmt"
	"strings"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) add(ctx context.Context) error {
	return s.printSummary(engine.Add(ctx, s.editOptions(), s.posArgs[0], s.posArgs[1:]))
}

// printSummary records the diagnostics of a command that edits sources, and prints what it did and which commands the
// user may run next.
func (s *run) printSummary(summary *engine.Summary, diags engine.Diagnostics) error {
	s.diags = diags
	if summary == nil {
		return nil
	}
	for _, paragraph := range strings.SplitAfter(summary.Text, "\n\n") {
		if !strings.HasPrefix(paragraph, "--- ") { // the diff of a dry run is the user's own text
			paragraph = s.outTerminal.Fit(diag.KeepLocation(s.style, paragraph))
		}
		fmt.Fprint(s.out, paragraph)
	}
	if len(summary.Next) > 0 && !s.isOn("quiet") {
		s.printNext(summary.Next)
	}
	if summary.Hint != "" {
		s.printText("\n" + diag.KeepLocation(s.style, summary.Hint) + "\n")
	}
	return s.out.Flush()
}

// printNext prints the commands that the user may run next, each with its purpose. If a command needs several lines on
// the terminal, the purposes go below the commands.
func (s *run) printNext(suggestions []engine.Suggestion) {
	var table diag.Table
	var stacked strings.Builder
	isWrapped := false
	for _, next := range suggestions {
		command := "  " + diag.CommandFromStart(s.style, next.Command)
		table.Add(command, next.Purpose)
		wrapped := s.outTerminal.WrapCommand(command, len("    "))
		isWrapped = isWrapped || wrapped != command
		stacked.WriteString(wrapped + "\n" + s.outTerminal.Fit("      "+next.Purpose) + "\n")
	}
	fmt.Fprint(s.out, "\nnext:\n")
	if isWrapped {
		fmt.Fprint(s.out, stacked.String())
	} else {
		s.printText(table.String())
	}
}
