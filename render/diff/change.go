package diff

import (
	"strings"

	"tailor/internal/items"
	"tailor/internal/textdiff"
	"tailor/internal/yamltree"
	"tailor/render/explain"
)

// Change is what is different at one path of the configs for one reason, in all cells that have it.
type Change struct {
	// Path is that of the value in the config of the first cell, such as `os.packages.install`; for a file its own.
	Path string `json:"path"`
	// File is "added", "removed" or "changed" for a file that goes into the images or on which they depend; else "".
	File string `json:"file"`
	// Items says that Removed and Added are items of the list at Path.
	Items bool `json:"items"`
	// Removed and Added are the values of the first cell, each on one line. Long values are in Diff instead.
	Removed []string `json:"removed"`
	Added   []string `json:"added"`
	// Diff has the hunks of long values, each with its path behind the line numbers.
	Diff string `json:"diff"`
	// Values is how many different changes the cells have: a template may make another value in each.
	Values int `json:"values"`
	// Cells are those that have the change, by image.
	Cells []Cells `json:"cells"`
	// Causes are the lines of the sources that made the change, sorted by side and place.
	Causes []Cause `json:"causes"`

	general     string // the path with `[*]` for positions
	value       string // what is shown of it, without the slug
	plus, minus int    // lines of the config

	long summary // of the values in Diff
	item string  // the name of the item that Path is in

	in     []*Cell
	values map[string]bool // of all cells
}

// newChange describes an edit. The lines are those of the old and the new value in their configs.
func newChange(e edit, old, now []explain.Line) *Change {
	c := &Change{
		Path: e.path.String(), Items: e.isItem, Removed: []string{}, Added: []string{},
		general: e.path.General().String(), values: map[string]bool{},
	}
	before, after := items.Flow(e.old), items.Flow(e.now)
	const longest = 72
	if strings.Contains(before+after, "\n") || max(len(before), len(after)) > longest {
		c.Diff = hunks(c.Path, old, now)
		c.long = summarize(e)
		return c
	}
	if e.old != nil {
		c.Removed = append(c.Removed, before)
	}
	if e.now != nil {
		c.Added = append(c.Added, after)
	}
	return c
}

// summary names what goes and comes in a change, also if it is too long to be shown whole.
type summary struct {
	removed, added []string
	ofItems        bool // they are items of a list
	remark         string
}

// summarize sums up an edit with long values.
func summarize(e edit) summary {
	var s summary
	brief := func(list []string, n *yamltree.Node) []string {
		if n == nil {
			return list
		}
		return append(list, items.Brief(n, 0))
	}
	if e.old == nil || e.now == nil || e.old.Kind != e.now.Kind {
		s.removed = brief(nil, e.old)
		s.added = brief(nil, e.now)
	}
	for _, m := range e.matches {
		switch {
		case m.New < 0:
			s.removed = brief(s.removed, e.old.Items[m.Old])
		case m.Old < 0:
			s.added = brief(s.added, e.now.Items[m.New])
		case m.Moved:
			s.remark = "reordered"
		}
	}
	s.ofItems = e.isItem || e.matches != nil
	return s
}

// itemAround names the innermost item with an id that a path leads through, such as `id: root`.
func itemAround(n *yamltree.Node, steps yamltree.Path) string {
	name := ""
	for i, step := range steps {
		if n = n.At(steps[i : i+1]); n != nil && step.Index >= 0 {
			if key, value := items.ID(n); key != "" && (i+1 == len(steps) || steps[i+1].Key != key) {
				name = key + ": " + items.Brief(value, 0)
			}
		}
	}
	return name
}

// hunks returns the unified diff of two values without its head.
func hunks(path string, old, now []explain.Line) string {
	_, diff, _ := strings.Cut(textdiff.Unified("", "", dedented(old), dedented(now)), "+++ \n")
	lines := strings.Split(diff, "\n")
	for i, line := range lines {
		if strings.HasPrefix(line, "@@") {
			lines[i] += " " + path
		}
	}
	return strings.Join(lines, "\n")
}

// dedented returns the text of lines without the blanks that all of them begin with.
func dedented(lines []explain.Line) string {
	var out strings.Builder
	if len(lines) == 0 {
		return ""
	}
	indent := len(lines[0].Text) - len(strings.TrimLeft(lines[0].Text, " ")) // the first line of a value is never deeper
	for _, l := range lines {
		out.WriteString(l.Text[min(indent, len(l.Text)):] + "\n")
	}
	return out.String()
}

// onlyIn returns the lines that only the first and that only the second value has.
func onlyIn(old, now []explain.Line) (removed, added []explain.Line) {
	for _, line := range textdiff.Lines(dedented(old), dedented(now)) {
		switch line[0] {
		case '-':
			removed = append(removed, old[0])
			old = old[1:]
		case '+':
			added = append(added, now[0])
			now = now[1:]
		default:
			old, now = old[1:], now[1:]
		}
	}
	return removed, added
}
