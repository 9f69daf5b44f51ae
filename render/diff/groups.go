package diff

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"tailor/internal/textdiff"
	"tailor/internal/yamltree"
	"tailor/render/explain"
)

// group is an entry of `changed` in the JSON: the cells whose texts and files differ in the same way.
type group struct {
	Cells []string `json:"cells"`
	// Diff is the unified diff of the first cell: of its config, then of its inputs.
	Diff   string        `json:"diff"`
	Files  []changedFile `json:"files"`
	Causes []Cause       `json:"causes"`

	causes map[Cause]bool // of all cells
}

type changedFile struct {
	File   string `json:"file"`
	Change string `json:"change"`
}

// groups compares the texts of the cells that both sides have.
func (c *comparison) groups() []*group {
	out := []*group{}
	known := map[string]*group{}
	if c == nil {
		return out
	}
	for _, pair := range c.pairs {
		old, cell := *pair[0], *pair[1]
		g, key := c.group(old, cell)
		if key == "" && (old.Digest == cell.Digest || c.isOne) {
			continue
		}
		if known[key] == nil {
			known[key] = g
			out = append(out, g)
		}
		known[key].Cells = append(known[key].Cells, cell.Output.Slug)
		maps.Copy(known[key].causes, g.causes)
	}
	for _, g := range out {
		g.Causes = edited(sorted(slices.AppendSeq([]Cause{}, maps.Keys(g.causes))))
	}
	return out
}

// group returns how one cell differs, and a key that is the same where the same lines change at the same paths.
func (c *comparison) group(old, cell Cell) (*group, string) {
	g := &group{Files: []changedFile{}, causes: map[Cause]bool{}}
	var key strings.Builder
	note := func(side string, lines []explain.Line, in, other *document) {
		for _, l := range lines {
			fmt.Fprintln(&key, side, l.Steps.General(), l.Text)
		}
		for _, cause := range c.lineCauses(side, lines, in, other) {
			g.causes[cause] = true
		}
	}
	compare := func(name string, before, after *yamltree.Node, text func(*yamltree.Node) string) {
		if diff := textdiff.Unified(name, name, text(before), text(after)); diff != "" {
			was, is := newDocument(old, before), newDocument(cell, after)
			removed, added := onlyIn(was.lines, is.lines)
			note("from", removed, was, is)
			note("to", added, is, was)
			g.Diff += diff
		}
	}
	text := func(n *yamltree.Node) string { return string(yamltree.Append(nil, n)) }
	compare(cell.Rendering.Path(), old.config(), cell.config(), text)
	compare(cell.Rendering.Path()+" (inputs)", old.inputs(), cell.inputs(), func(n *yamltree.Node) string {
		return strings.TrimPrefix(text(n), "{}\n")
	})
	if !c.isOne && old.Digest != cell.Digest {
		for _, file := range changedFiles(c.from, c.to, old, cell) {
			g.Files = append(g.Files, changedFile{file.Path, file.File})
			fmt.Fprintln(&key, file.File, file.Path)
		}
	}
	return g, strings.ReplaceAll(key.String(), cell.Output.Slug, "")
}

// lineCauses returns where lines of one side come from, and what removes them on the other side.
func (c *comparison) lineCauses(side string, lines []explain.Line, in, other *document) []Cause {
	here := c.from
	there := c.to
	otherSide := "to"
	if side == "to" {
		here = c.to
		there = c.from
		otherSide = "from"
	}
	out := here.causes(side, append(origins(lines), places(lines, in.Rendering, explain.Line.Params)...), in.Cell)
	for _, l := range lines {
		out = append(out, there.causes(otherSide, other.takenAway(in, l.Steps), other.Cell)...)
	}
	return out
}

// edited leaves out the lines that read the same on both sides, such as a template whose param changed, unless there
// are no others.
func edited(all []Cause) []Cause {
	count := map[[3]string]int{}
	for _, c := range all {
		count[[3]string{c.Side, c.path, c.Text}]++
	}
	left := slices.DeleteFunc(slices.Clone(all), func(c Cause) bool {
		return count[[3]string{"from", c.path, c.Text}] == count[[3]string{"to", c.path, c.Text}]
	})
	if len(left) == 0 {
		return all
	}
	return left
}
