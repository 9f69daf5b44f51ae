package cli

import (
	"fmt"
	"io"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/render/engine"
	"tailor/render/output"
)

// checked prints the summary of a check. If something differs, the last lines say what to run.
func (s *run) checked(r *engine.Rendered) {
	sameData, foreign := 0, 0
	s.count(r.Changes, func(ch *output.Change) string {
		switch {
		case ch.SameData:
			sameData++
			return "unchanged"
		case ch.Status == output.Foreign:
			foreign++
		}
		return ch.Status.String()
	}, "unchanged", "changed", "missing", "edited", "foreign", "stale")
	if sameData > 0 {
		fmt.Fprintf(s.err, "the same data in another layout: %s\n", diag.Count(sameData, "config"))
	}
	if s.differs {
		s.advise(r, foreign)
	}
}

// wrote prints what was done. Unless all is true, it prints no summary and no unchanged files.
func (s *run) wrote(r *engine.Rendered, all bool) {
	if s.is("verbose") {
		list(s.err, r.Changes, r.Dir, all)
	}
	if all && !s.is("quiet") {
		s.count(r.Changes, action, "written", "unchanged", "pruned")
	}
}

// count prints a line for each image, and one for the assets unless they are unchanged. Each line has the number of
// files for each of the words, which word returns.
func (s *run) count(changes *output.Changes, word func(*output.Change) string, words ...string) {
	var images []string
	counts := map[string]map[string]int{"": {}} // by image and word
	for _, ch := range changes.Files {
		if counts[ch.Image] == nil {
			images, counts[ch.Image] = append(images, ch.Image), map[string]int{}
		}
		if ch.Status != output.Stale && ch.Status != output.EditedStale {
			counts[ch.Image]["all"]++
		}
		counts[ch.Image][word(ch)]++
	}
	var t diag.Table
	for _, image := range append(images, "") {
		n := counts[image]
		row := []string{diag.Clean(image), diag.Count(n["all"], "cell")}
		if image == "" {
			row = []string{"assets", diag.Count(n["all"], "file")}
		}
		for _, w := range words {
			if n[w] > 0 || w == "unchanged" || words[0] == "written" {
				row = append(row, fmt.Sprintf("%d %s", n[w], w))
			}
		}
		if image != "" || n["unchanged"] < n["all"] || n["pruned"] > 0 {
			t.Add(row...)
		}
	}
	fmt.Fprint(s.err, &t)
}

// list prints what was done, or would be done, with each file.
func list(to io.Writer, changes *output.Changes, dir string, all bool) {
	for _, ch := range changes.Files {
		if ch.Status != output.Unchanged || all {
			fmt.Fprintf(to, "%-9s  %s\n", action(ch), diag.Clean(filepath.Join(dir, ch.Path)))
		}
	}
}

// action returns what was done, or would be done, with a file.
func action(ch *output.Change) string {
	switch {
	case ch.Status == output.Unchanged:
		return "unchanged"
	case ch.Status == output.EditedStale:
		return "kept"
	case ch.Status == output.Stale && ch.Done:
		return "pruned"
	case ch.Status == output.Stale:
		return "prune"
	case ch.Done:
		return "written"
	case ch.Status == output.Missing:
		return "create"
	}
	return "update"
}
