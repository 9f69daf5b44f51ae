package cli

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/render/engine"
	"tailor/render/output"
)

// printFixSteps prints the commands that make a failed `--check` pass, in the order in which to run them. foreign is
// the number of files that tailor did not write.
func (inv *invocation) printFixSteps(r *engine.Rendered, foreign int) {
	filesByState := map[output.State][]string{}
	var conflicted []string
	for _, d := range r.Drifts {
		switch {
		case d.Question != "":
		case !source.New(d.Path, d.Text).Conflict().IsZero() && d.State != output.SourcesChanged:
			conflicted = append(conflicted, filepath.Join(r.Dir, d.Path))
		default:
			filesByState[d.State] = append(filesByState[d.State], filepath.Join(r.Dir, d.Path))
		}
	}
	hasQuestions := inv.printQuestions(r)
	deleted := filesByState[output.FileDeleted]
	inv.printStep("deleted", deleted, "to remove the variant too, run `"+inv.commandForExport("absorb", deleted...)+"`")
	if !hasQuestions && len(conflicted)+len(filesByState[output.FileEdited])+len(filesByState[output.BothChanged]) == 0 {
		also := ""
		if foreign > 0 {
			also = ", and overwrites " + diag.Count(foreign, "file") + " that tailor did not write"
		}
		inv.printNote(inv.fixCommand(foreign > 0) + " brings it up to date" + also)
		return
	}
	inv.printStep("merge conflict", conflicted, "resolve the conflict, and run this command again")
	absorb := "`" + inv.commandForExport("absorb") + "`"
	inv.printStep("edited", filesByState[output.FileEdited], "run "+absorb+" to apply the edits to the sources")
	inv.printStep("edited and out of date", filesByState[output.BothChanged], "run "+absorb+" to merge both changes")
	outdated := slices.Concat(filesByState[output.SourcesChanged], deleted, filesByState[output.NeverExported])
	inv.printStep("out of date", outdated, "after that, run "+inv.fixCommand(false))
}

// printQuestions prints each case in which the user must choose between an exported config and its sources, with a
// command for either choice. It reports whether there was such a case.
func (inv *invocation) printQuestions(r *engine.Rendered) bool {
	var firstByQuestion []output.Drift
	files := map[string][]string{}
	for _, d := range r.Drifts {
		if d.Question != "" && files[d.Question] == nil {
			firstByQuestion = append(firstByQuestion, d)
		}
		files[d.Question] = append(files[d.Question], filepath.Join(r.Dir, d.Path))
	}
	for _, d := range firstByQuestion {
		all := files[d.Question]
		forSources := inv.commandForExport("export", append([]string{"--force"}, all...)...)
		if d.State == output.NoCell {
			forSources = shell.JoinForPrompt(append([]string{"rm"}, all...))
		}
		subject := "config"
		if d.Text == nil {
			subject = "deletion"
		}
		inv.printStep("needs your decision", all, append(strings.Split(d.Question, "\n"),
			"if the "+subject+" is right, run `"+inv.commandForExport("absorb", append([]string{"--force"}, all...)...)+"`",
			"if the sources are right, run `"+forSources+"`")...)
	}
	return len(firstByQuestion) > 0
}

// printStep prints title and the first three files, and then lines, indented. It prints nothing if files is empty.
func (inv *invocation) printStep(title string, files []string, lines ...string) {
	if len(files) == 0 {
		return
	}
	inv.printNote(title + ": " + diag.Clean(diag.JoinFirst(3, files)))
	for _, line := range lines {
		inv.printNote("  " + diag.Clean(line))
	}
}

// commandForExport returns the line `tailor command args...` for a shell, with the `--manifest` and `--output-dir` of
// this run.
func (inv *invocation) commandForExport(command string, args ...string) string {
	words := append([]string{"tailor", command}, args...)
	for _, flag := range []flagName{"manifest", "output-dir"} {
		if value := inv.flagValue(flag); value != "" {
			words = append(words, flag.dashed(), value)
		}
	}
	return shell.JoinForPrompt(words)
}

// fixCommand returns the user's command line without `--check`, in backquotes. If force is true, it adds `--force`.
func (inv *invocation) fixCommand(force bool) string {
	if force && !inv.isOn("force") {
		return inv.line.suggest(inv.line.replacing("check", "--force")...)
	}
	return inv.line.suggest(inv.line.replacing("check")...)
}
