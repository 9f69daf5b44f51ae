// Package textdiff compares two texts line by line.
//
// [Unified] returns a diff as `diff -u` prints it. `patch` and `git apply` accept it:
//
//	textdiff.Unified("a/gizmo.yaml", "b/gizmo.yaml", "os: {}\nname: gizmo\n", "os: {}\nname: gadget\n")
//
// returns
//
//	--- a/gizmo.yaml
//	+++ b/gizmo.yaml
//	@@ -1,2 +1,2 @@
//	 os: {}
//	-name: gizmo
//	+name: gadget
//
// Control characters are not escaped.
package textdiff

import (
	"slices"
	"strconv"
	"strings"

	"github.com/sergi/go-diff/diffmatchpatch"
)

const (
	// contextLines is the number of equal lines before and after a change.
	contextLines = 3
	// maxLines bounds the total number of lines that are passed to diffmatchpatch. It encodes each distinct line as a
	// rune, and panics at 1,112,060.
	maxLines = 1_000_000
	// maxExactDiffs is the most differing lines for which diffmatchpatch is used. Its time is quadratic in their
	// number.
	maxExactDiffs = 200
	// maxDiffering is the most differing lines that a unified diff shows.
	maxDiffering = 10_000
)

// Unified returns the unified diff of two texts with three lines of context, or "" if they are equal. For more than
// 10,000 differing lines it only says that the texts are too different, unless one is empty.
func Unified(oldName, newName, oldText, newText string) string {
	if oldText == newText {
		return ""
	}
	lines := Lines(oldText, newText)
	if countExcept(lines, ' ') > maxDiffering && oldText != "" && newText != "" {
		return "--- " + oldName + "\n+++ " + newName + "\ntoo different to show\n"
	}
	shown := make([]bool, len(lines))
	for i, line := range lines {
		for j := max(0, i-contextLines); line[0] != ' ' && j <= min(i+contextLines, len(lines)-1); j++ {
			shown[j] = true
		}
	}
	var out strings.Builder
	out.WriteString("--- " + oldName + "\n+++ " + newName + "\n")
	oldAt, newAt := 0, 0
	for start := 0; start < len(lines); {
		end := start + 1
		for end < len(lines) && shown[end] == shown[start] {
			end++
		}
		hunk := lines[start:end]
		oldLines, newLines := countExcept(hunk, '+'), countExcept(hunk, '-')
		if shown[start] {
			out.WriteString("@@ -" + hunkRange(oldAt, oldLines) + " +" + hunkRange(newAt, newLines) + " @@\n" +
				strings.Join(hunk, ""))
		}
		start = end
		oldAt += oldLines
		newAt += newLines
	}
	return out.String()
}

// Lines returns the lines of both texts with a mark before each: `-`, `+` or a space. Deletions come before insertions.
func Lines(oldText, newText string) []string {
	if oldText != "" && newText != "" && strings.Count(oldText, "\n")+strings.Count(newText, "\n") < maxLines {
		d := diffmatchpatch.New()
		d.DiffTimeout = 0 // a time limit would make the result depend on the machine
		if oldRunes, newRunes, distinct := d.DiffLinesToRunes(oldText, newText); hasFewDiffs(oldRunes, newRunes) {
			return prefixedLines(d.DiffCharsToLines(d.DiffMainRunes(oldRunes, newRunes, false), distinct))
		}
	}
	return prefixedLines(diffByHash(slices.Collect(strings.Lines(oldText)), slices.Collect(strings.Lines(newText))))
}

// diffByHash computes a diff with [Common]. It is the fallback for texts that are too long or too different for
// diffmatchpatch.
func diffByHash(old, now []string) []diffmatchpatch.Diff {
	var out []diffmatchpatch.Diff
	add := func(op diffmatchpatch.Operation, lines []string) {
		if len(lines) > 0 {
			out = append(out, diffmatchpatch.Diff{Type: op, Text: strings.Join(lines, "")})
		}
	}
	i, k := 0, 0
	for _, at := range append(Common(old, now), [2]int{len(old), len(now)}) {
		add(diffmatchpatch.DiffDelete, old[i:at[0]])
		add(diffmatchpatch.DiffInsert, now[k:at[1]])
		i, k = at[0]+1, at[1]+1
		add(diffmatchpatch.DiffEqual, old[at[0]:min(i, len(old))])
	}
	return out
}

// hasFewDiffs reports whether x and y, which have one rune for each line, differ in at most maxExactDiffs lines. It
// runs the search of Myers ("An O(ND) Difference Algorithm") and stops at that limit.
func hasFewDiffs(x, y []rune) bool {
	limit := min(maxExactDiffs, len(x)+len(y))
	// The furthest index in x on each diagonal k, where k is the index in x minus the index in y.
	reached := slices.Repeat([]int{-1}, 2*limit+3)
	for differing := range limit + 1 {
		for k := -differing; k <= differing; k += 2 {
			at := k + limit + 1
			i := max(reached[at-1]+1, reached[at+1])
			for i < len(x) && i-k < len(y) && x[i] == y[i-k] {
				i++
			}
			reached[at] = i
			if i >= len(x) && i-k >= len(y) {
				return true
			}
		}
	}
	return false
}

// prefixedLines splits changes into lines, and prefixes each with `-`, `+` or a space. A line without a line break gets
// the "No newline at end of file" marker.
func prefixedLines(changes []diffmatchpatch.Diff) []string {
	marks := map[diffmatchpatch.Operation]string{
		diffmatchpatch.DiffDelete: "-", diffmatchpatch.DiffInsert: "+", diffmatchpatch.DiffEqual: " ",
	}
	var lines []string
	for _, c := range changes {
		for line := range strings.Lines(c.Text) {
			if !strings.HasSuffix(line, "\n") {
				line += "\n\\ No newline at end of file\n"
			}
			lines = append(lines, marks[c.Type]+line)
		}
	}
	return lines
}

// countExcept returns the number of lines that do not start with mark.
func countExcept(lines []string, mark byte) int {
	n := 0
	for _, line := range lines {
		if line[0] != mark {
			n++
		}
	}
	return n
}

// hunkRange formats the n lines from the zero-based index from for a hunk header, as in "4,3". An empty range names the
// line before it.
func hunkRange(from, n int) string {
	switch n {
	case 0:
		return strconv.Itoa(from) + ",0"
	case 1:
		return strconv.Itoa(from + 1)
	}
	return strconv.Itoa(from+1) + "," + strconv.Itoa(n)
}
