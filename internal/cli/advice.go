package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/render/engine"
	"tailor/render/output"
)

// advise prints the commands that make a failed check pass, in the order in which to run them. foreign is the number of
// files that tailor did not write.
func (s *run) advise(r *engine.Rendered, foreign int) {
	names := map[output.State][]string{}
	for _, d := range r.Drifts {
		if d.Question == "" {
			names[d.State] = append(names[d.State], filepath.Join(r.Dir, d.Path))
		}
	}
	hasQuestions, deleted := s.askQuestions(r), names[output.FileDeleted]
	s.step("deleted", deleted, "to remove the variant too, run `"+s.forExport("absorb", deleted...)+"`")
	if !hasQuestions && len(names[output.FileEdited])+len(names[output.BothChanged]) == 0 {
		also := ""
		if foreign > 0 {
			also = ", and overwrites " + diag.Count(foreign, "file") + " that tailor did not write"
		}
		fmt.Fprintf(s.err, "`%s` brings it up to date%s\n", s.fixCommand(foreign > 0), also)
		return
	}
	absorb := "`" + s.forExport("absorb") + "`"
	s.step("edited", names[output.FileEdited], absorb+" carries the edits into the sources")
	s.step("edited and out of date", names[output.BothChanged], absorb+" joins both changes")
	s.step("out of date", slices.Concat(names[output.SourcesChanged], deleted, names[output.NeverExported]),
		"after that, run `"+s.fixCommand(false)+"`")
}

// askQuestions prints each question of a check with a command for both answers, and reports whether there was one.
func (s *run) askQuestions(r *engine.Rendered) bool {
	var firsts []output.Drift
	files := map[string][]string{}
	for _, d := range r.Drifts {
		if d.Question != "" && files[d.Question] == nil {
			firsts = append(firsts, d)
		}
		files[d.Question] = append(files[d.Question], filepath.Join(r.Dir, d.Path))
	}
	for _, d := range firsts {
		all := files[d.Question]
		forSources := s.forExport("export", append([]string{"--force"}, all...)...)
		if d.State == output.NoCell {
			forSources = shell.Join(append([]string{"rm"}, all...))
		}
		subject := "config"
		if d.Text == nil {
			subject = "deletion"
		}
		s.step("to decide", all, append(strings.Split(d.Question, "\n"),
			"if the "+subject+" is right, run `"+s.forExport("absorb", append([]string{"--force"}, all...)...)+"`",
			"if the sources are right, run `"+forSources+"`")...)
	}
	return len(firsts) > 0
}

// step prints some lines of advice about files, if there are any.
func (s *run) step(title string, files []string, lines ...string) {
	if len(files) == 0 {
		return
	}
	fmt.Fprintf(s.err, "%s: %s\n", title, diag.Clean(diag.First(3, files)))
	for _, line := range lines {
		fmt.Fprintln(s.err, "  "+diag.Clean(line))
	}
}

// forExport returns a command line for the workspace and the export directory of this run.
func (s *run) forExport(command string, args ...string) string {
	words := append([]string{"tailor", command}, args...)
	for _, flag := range []string{"manifest", "output-dir"} {
		if value := s.text(flag); value != "" {
			words = append(words, "--"+flag, value)
		}
	}
	return shell.Join(words)
}

// fixCommand returns the current command without `--check`, with `--force` if necessary.
func (s *run) fixCommand(force bool) string {
	words := []string{"tailor"}
	for _, word := range s.line.words {
		switch {
		case !strings.HasPrefix(word, "--check"):
			words = append(words, word)
		case force && !s.is("force"):
			words = append(words, "--force")
		}
	}
	return shell.Join(words)
}
