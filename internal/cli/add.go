package cli

import (
	"context"
	"fmt"
	"strings"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (inv *invocation) add(ctx context.Context) error {
	return inv.printSummary(engine.Add(ctx, inv.editOptions(), inv.posArgs[0], inv.posArgs[1:]))
}

// printSummary records the diagnostics of a command that edits sources, and prints what it did and which commands the
// user may run next.
func (inv *invocation) printSummary(summary *engine.Summary, diags engine.Diagnostics) error {
	inv.diags = diags
	if summary == nil {
		return nil
	}
	for _, paragraph := range strings.SplitAfter(summary.Text, "\n\n") {
		if !strings.HasPrefix(paragraph, "--- ") { // the diff of a dry run is the user's own text
			paragraph = inv.outTerminal.Fit(diag.KeepLocation(inv.style, paragraph))
		}
		fmt.Fprint(inv.out, paragraph)
	}
	if len(summary.Next) > 0 && !inv.isOn("quiet") {
		inv.printNext(summary.Next)
	}
	if summary.Hint != "" {
		inv.printText("\n" + diag.KeepLocation(inv.style, summary.Hint) + "\n")
	}
	return inv.out.Flush()
}

// printNext prints the commands that the user may run next, each with its purpose. If a command needs several lines on
// the terminal, the purposes go below the commands.
func (inv *invocation) printNext(suggestions []engine.Suggestion) {
	var table diag.Table
	var stacked strings.Builder
	isWrapped := false
	for _, next := range suggestions {
		command := "  " + diag.CommandFromStart(inv.style, next.Command)
		table.Add(command, next.Purpose)
		wrapped := inv.outTerminal.WrapCommand(command, len("    "))
		isWrapped = isWrapped || wrapped != command
		stacked.WriteString(wrapped + "\n" + inv.outTerminal.Fit("      "+next.Purpose) + "\n")
	}
	fmt.Fprint(inv.out, "\nnext:\n")
	if isWrapped {
		fmt.Fprint(inv.out, stacked.String())
	} else {
		inv.printText(table.String())
	}
}
