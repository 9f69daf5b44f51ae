package cli

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/screen"
	"tailor/render/engine"
)

// watch renders after each change, and prints which files changed and what was written or removed.
func (inv *invocation) watch(ctx context.Context) {
	// The state after the previous round.
	isRerun := false
	failed := false
	lastProblems := ""
	inv.diags = engine.Watch(ctx, inv.options(), inv.renderOptions(), func(round engine.Round) {
		if r := round.Rendered; r != nil && r.Changes != nil {
			inv.printWriteSummary(r, !isRerun)
		}
		var problems strings.Builder
		to := screen.Writer{Writer: &problems, Terminal: inv.err.Terminal}
		_ = round.Diagnostics.Print(to, inv.style) // a Builder does not fail
		line := ""
		switch {
		case inv.isOn("quiet"):
		case isRerun:
			line = describeRound(round, failed)
		default:
			line = "watching `" + diag.Clean(relpath.FromCwd(round.Root)) + "`; press Ctrl-C to stop\n"
		}
		if line != "" || problems.String() != lastProblems {
			fmt.Fprint(inv.err, problems.String()+inv.err.Fit(line))
		}
		isRerun = true
		failed = round.Diagnostics.Err() != nil
		lastProblems = problems.String()
	})
}

// describeRound returns a line with the cause and the effect of a round. It is "" if no source changed and nothing
// happened.
func describeRound(round engine.Round, failedBefore bool) string {
	paths := round.Sources
	effect := describeChanges(round.Rendered)
	if n := len(round.Diagnostics.Errors()); n > 0 {
		effect = "failed, " + diag.Count(n, "error")
	}
	if len(paths) == 0 {
		if effect == "" && !failedBefore {
			return ""
		}
		paths = round.Changed // after an error every file may be a source
	}
	names := make([]string, len(paths))
	for i, name := range paths {
		names[i] = diag.Clean(relpath.FromCwd(name))
	}
	cause := diag.JoinFirst(3, names)
	if round.Lost {
		cause = "many files"
	}
	return cause + " → " + cmp.Or(effect, "nothing to write") + "\n"
}

// describeChanges lists the files that r wrote and removed, configs by slug and assets by path. It returns "" if there
// are none.
func describeChanges(r *engine.Rendered) string {
	if r == nil || r.Changes == nil {
		return ""
	}
	var parts []string
	for _, done := range []string{"written", "pruned"} {
		var names []string
		for _, ch := range r.Changes.Files {
			name := diag.Clean(ch.Path)
			if ch.Image != "" {
				name = strings.TrimSuffix(path.Base(name), ".yaml")
			}
			if fileAction(ch) == done {
				names = append(names, name)
			}
		}
		if len(names) > 0 {
			parts = append(parts, diag.Count(len(names), "file")+" "+done+" ("+diag.JoinFirst(3, names)+")")
		}
	}
	return strings.Join(parts, ", ")
}
