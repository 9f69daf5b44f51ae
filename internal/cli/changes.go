package cli

import (
	"fmt"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/render/engine"
	"tailor/render/output"
)

// printCheckSummary prints the result of `--check`. If anything differs, it ends with the commands that fix that.
func (inv *invocation) printCheckSummary(r *engine.Rendered) {
	sameData, foreign := 0, 0
	inv.printCounts(r.Changes, func(ch *output.Change) string {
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
		inv.printNote("formatted differently, but with the same data: " + diag.Count(sameData, "config"))
	}
	if inv.hasDifferences {
		inv.printFixSteps(r, foreign)
	}
}

// printWriteSummary prints the result of a render or export: each file with `--verbose`, and then the counts. Unless
// full is true, it omits the counts and the unchanged files.
func (inv *invocation) printWriteSummary(r *engine.Rendered, full bool) {
	if inv.isOn("verbose") {
		printFileActions(inv.err, r.Changes, r.Dir, full)
	}
	if full && !inv.isOn("quiet") {
		inv.printCounts(r.Changes, fileAction, "written", "unchanged", "pruned")
	}
}

// printCounts prints a row for each image, and one for the assets unless they are all unchanged. A row counts the files
// in each of categories; classify returns the category of a file.
func (inv *invocation) printCounts(
	changes *output.Changes, classify func(*output.Change) string, categories ...string,
) {
	var images []string
	counts := map[string]map[string]int{"": {}} // by image ("" for assets) and category
	for _, ch := range changes.Files {
		if counts[ch.Image] == nil {
			images = append(images, ch.Image)
			counts[ch.Image] = map[string]int{}
		}
		if ch.Status != output.Stale && ch.Status != output.EditedStale {
			counts[ch.Image]["all"]++
		}
		counts[ch.Image][classify(ch)]++
	}
	var t diag.Table
	for _, image := range append(images, "") {
		n := counts[image]
		row := []string{diag.Clean(image), diag.Count(n["all"], "cell")}
		if image == "" {
			row = []string{"assets", diag.Count(n["all"], "file")}
		}
		for _, w := range categories {
			if n[w] > 0 || w == "unchanged" || categories[0] == "written" {
				row = append(row, fmt.Sprintf("%d %s", n[w], w))
			}
		}
		if image != "" || n["unchanged"] < n["all"] || n["pruned"] > 0 {
			t.Add(row...)
		}
	}
	inv.printNote(t.String())
}

// printFileActions prints what was done, or would be done, with each file below dir. It skips unchanged files unless
// withUnchanged is true.
func printFileActions(to screen.Writer, changes *output.Changes, dir string, withUnchanged bool) {
	for _, ch := range changes.Files {
		if ch.Status != output.Unchanged || withUnchanged {
			fmt.Fprint(to, to.Fit(fmt.Sprintf("%-9s  %s\n", fileAction(ch), diag.Clean(filepath.Join(dir, ch.Path)))))
		}
	}
}

// fileAction returns the word for what was done with a file, such as "written", or would be done, such as "create".
func fileAction(ch *output.Change) string {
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
