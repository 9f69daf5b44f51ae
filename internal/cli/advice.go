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
func (s *run) printFixSteps(r *engine.Rendered, foreign int) {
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
	hasQuestions := s.printQuestions(r)
	deleted := filesByState[output.FileDeleted]
	s.printStep("deleted", deleted, "to remove the variant too, run `"+s.commandForExport("absorb", deleted...)+"`")
	if !hasQuestions && len(conflicted)+len(filesByState[output.FileEdited])+len(filesByState[output.BothChanged]) == 0 {
		also := ""
		if foreign > 0 {
			also = ", and overwrites " + diag.Count(foreign, "file") + " that tailor did not write"
		}
		s.printNote(s.fixCommand(foreign > 0) + " brings it up to date" + also)
		return
	}
	s.printStep("merge conflict", conflicted, "resolve the conflict, and run this command again")
	absorb := "`" + s.commandForExport("absorb") + "`"
	s.printStep("edited", filesByState[output.FileEdited], "run "+absorb+" to apply the edits to the sources")
	s.printStep("edited and out of date", filesByState[output.BothChanged], "run "+absorb+" to merge both changes")
	outdated := slices.Concat(filesByState[output.SourcesChanged], deleted, filesByState[output.NeverExported])
	s.printStep("out of date", outdated, "after that, run "+s.fixCommand(false))
}

// printQuestions prints each case in which the user must choose between an exported config and its sources, with a
// command for either choice. It reports whether there was such a case.
func (s *run) printQuestions(r *engine.Rendered) bool {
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
		forSources := s.commandForExport("export", append([]string{"--force"}, all...)...)
		if d.State == output.NoCell {
			forSources = shell.JoinForPrompt(append([]string{"rm"}, all...))
		}
		subject := "config"
		if d.Text == nil {
			subject = "deletion"
		}
		s.printStep("needs your decision", all, append(strings.Split(d.Question, "\n"),
			"if the "+subject+" is right, run `"+s.commandForExport("absorb", append([]string{"--force"}, all...)...)+"`",
			"if the sources are right, run `"+forSources+"`")...)
	}
	return len(firstByQuestion) > 0
}

// printStep prints title and the first three files, and then lines, indented. It prints nothing if files is empty.
func (s *run) printStep(title string, files []string, lines ...string) {
	if len(files) == 0 {
		return
	}
	s.printNote(title + ": " + diag.Clean(diag.JoinFirst(3, files)))
	for _, line := range lines {
		s.printNote("  " + diag.Clean(line))
	}
}

// commandForExport returns the line `tailor command args...` for a shell, with the `--manifest` and `--output-dir` of
// this run.
func (s *run) commandForExport(command string, args ...string) string {
	words := append([]string{"tailor", command}, args...)
	for _, flag := range []string{"manifest", "output-dir"} {
		if value := s.flagValue(flag); value != "" {
			words = append(words, "--"+flag, value)
		}
	}
	return shell.JoinForPrompt(words)
}

// fixCommand returns the user's command line without `--check`, in backquotes. If force is true, it adds `--force`.
func (s *run) fixCommand(force bool) string {
	if force && !s.isOn("force") {
		return s.line.suggest(s.line.replacing("check", "--force")...)
	}
	return s.line.suggest(s.line.replacing("check")...)
}
