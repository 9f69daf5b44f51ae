package diag

import (
	"slices"
	"strings"
)

// entry is a diagnostic with its printer.
type entry struct {
	Printer
	Diagnostic
}

// mergeDuplicates merges the diagnostics that have the same code, message and labels, and so differ only in path and
// cells. It clears Path, and keeps diagnostics without labels separate.
func mergeDuplicates(all []entry) (out []entry) {
	first := map[string]int{}
	for _, d := range all {
		d.Diagnostic.Path = ""
		key := d.Revision + " " + d.Prefix + " " + d.dedupKey()
		i, isRepeat := first[key]
		if !isRepeat || len(d.Labels) == 0 {
			first[key] = len(out)
			out = append(out, d)
			continue
		}
		seen := map[string]bool{}
		cells := slices.DeleteFunc(slices.Concat(out[i].Cells, d.Cells), func(cell string) bool {
			was := seen[cell]
			seen[cell] = true
			return was
		})
		if len(cells) > len(out[i].Cells) {
			out[i].Cells = cells
			out[i].Where = ""
		}
	}
	return out
}

// causeKey returns a key that is equal for diagnostics whose message and help differ only in the words that the message
// quotes in backticks. Different "did you mean" suggestions give different keys.
func (d *Diagnostic) causeKey() string {
	parts := strings.Split(d.Message, "`")
	help := strings.Split(d.Help, "`")
	for i := 1; i < len(parts); i += 2 {
		for k := 1; k < len(help); k += 2 {
			if strings.Contains(help[k], parts[i]) && !strings.HasSuffix(help[k-1], "did you mean ") {
				help[k] = ""
			}
		}
		parts[i] = ""
	}
	return title(d) + strings.Join(append(parts, help...), "`")
}

// groupByCause collapses each large group of diagnostics with the same causeKey into its first member, with a note
// about the others. Errors with different messages each need their own correction, so their group must be larger to
// collapse.
func groupByCause(all []entry) (out []entry) {
	const minGroup, minErrorGroup = 5, 10
	groups := map[string][]*entry{}
	for i := range all {
		groups[all[i].causeKey()] = append(groups[all[i].causeKey()], &all[i])
	}
	collapses := map[*entry]bool{}
	for _, group := range groups {
		differs := func(d *entry) bool { return d.Severity == Error && d.Message != group[0].Message }
		collapses[group[0]] = len(group) >= minErrorGroup || len(group) >= minGroup && !slices.ContainsFunc(group, differs)
	}
	for i, d := range all {
		switch group := groups[d.causeKey()]; {
		case !collapses[group[0]]:
			out = append(out, d)
		case group[0] == &all[i]:
			d.Notes = append(slices.Clip(d.Notes), groupNote(group))
			out = append(out, d)
		}
	}
	return out
}

// groupNote returns the note that counts the diagnostics of group after the first, and lists the places of up to ten.
func groupNote(group []*entry) string {
	const maxListed = 10
	lines := append(make([]string, 0, 1+maxListed),
		formatThousands(len(group)-1)+" more like this; `--all-errors` prints them all")
	for _, d := range group[1:min(len(group), 1+maxListed)] {
		line := d.Place(d.Primary().Span)
		if d.Message != group[0].Message {
			line += ": " + Clean(d.Message)
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
