package diff

import (
	"fmt"
	"slices"
	"strings"

	"tailor/internal/yamltree"
)

// comparison collects what is different in many cells.
type comparison struct {
	from, to Side
	isOne    bool // the sides are two cells of one workspace
	result   *Result
	found    map[string]*Change   // by what makes it the same in several cells
	edited   map[string][2][]bool // by path: which lines only one side has
	sources  [2][]string          // with isOne: the sorted files of the other cell, for each side
	counts   map[string]*Count    // by image
	pairs    [][2]*Cell           // the cells that both sides have
	renamed  map[string]bool      // the old slugs that a new cell is like
}

func newComparison(from, to Side) *comparison {
	return &comparison{
		from: from, to: to, found: map[string]*Change{}, edited: map[string][2][]bool{}, counts: map[string]*Count{},
		renamed: map[string]bool{},
		result: &Result{
			From: from.Name, To: to.Name,
			Added: []Cells{}, Removed: []Cells{}, Renamed: []*Renamed{}, Changes: []*Change{},
		},
	}
}

// count returns the Count of the image of a cell.
func (c *comparison) count(cell Cell) *Count {
	name := cell.Cell.Image.Name
	if c.counts[name] == nil {
		c.counts[name] = &Count{Image: name}
		c.result.Images = append(c.result.Images, c.counts[name])
	}
	return c.counts[name]
}

// pair compares a cell that both sides have.
func (c *comparison) pair(old, cell *Cell) {
	c.pairs = append(c.pairs, [2]*Cell{old, cell})
	count := c.count(*cell)
	if old.Digest == cell.Digest {
		count.Unchanged++
		return
	}
	count.Changed++
	for _, change := range c.compare(*old, *cell) {
		count.Plus += change.plus
		count.Minus += change.minus
	}
}

// compare returns the changes between two cells, and adds the second one to those that have them.
func (c *comparison) compare(old, cell Cell) []*Change {
	changes := slices.Concat(
		c.changes(old, cell, old.config(), cell.config()), c.changes(old, cell, old.inputs(), cell.inputs()))
	if !c.isOne { // else the config names them
		changes = append(changes, changedFiles(c.from, c.to, old, cell)...)
	}
	seen := map[string]int{} // one cell may have several that are alike
	for _, change := range changes {
		key := change.key()
		seen[key]++
		key = fmt.Sprintf("%s\n%d", key, seen[key])
		known := c.found[key]
		if known == nil {
			known = change
			c.found[key] = change
			c.result.Changes = append(c.result.Changes, change)
		}
		known.in = append(known.in, &cell)
		known.values[change.value] = true
	}
	return changes
}

// changes returns the changes between two trees of two cells.
func (c *comparison) changes(old, cell Cell, before, after *yamltree.Node) []*Change {
	found := comparer{oldSlug: old.Output.Slug, slug: cell.Output.Slug}
	found.values(nil, nil, before, after)
	if len(found.edits) == 0 {
		return nil
	}
	was, is := newDocument(old, before), newDocument(cell, after)
	for i, l := range was.lines {
		was.lines[i].Text = strings.ReplaceAll(l.Text, old.Output.Slug, cell.Output.Slug)
	}
	out := make([]*Change, len(found.edits))
	for i, e := range found.edits {
		lines := was.linesOf(e.old, e.was)
		newLines := is.linesOf(e.now, e.here)
		removed, added := onlyIn(lines, newLines)
		change := newChange(e, lines, newLines)
		change.plus = len(added)
		change.minus = len(removed)
		change.item = itemAround(after, e.path)
		value := fmt.Sprintf("%q %q", change.Removed, change.Added)
		if change.Diff != "" {
			value = dedented(removed) + "\n" + dedented(added)
		}
		change.value = strings.ReplaceAll(value, cell.Output.Slug, "")
		change.Causes = c.causes(e, removed, added, was, is)
		out[i] = change
	}
	return out
}

// key is the same for a change in several cells: the same lines made it at the same path. The values may differ, as
// those of a template do, but not the items of lists.
func (c *Change) key() string {
	parts := []string{c.File, c.general}
	for _, cause := range c.Causes {
		parts = append(parts, fmt.Sprint(cause.Side, cause.path, cause.Line))
	}
	if c.Items || c.long.ofItems || len(c.Causes) == 0 {
		parts = append(parts, c.value)
	}
	return strings.Join(parts, "\n")
}

// finish joins the items that come and go in the same cells at one path, and says which cells have what.
func (c *comparison) finish(images images) *Result {
	known := map[string][]Cells{}
	lists := map[[2]string][]*Change{}
	all := c.result.Changes
	c.result.Changes = []*Change{}
	c.result.of = c
	for _, change := range all {
		names := make([]string, len(change.in))
		for i, cell := range change.in {
			names[i] = cell.Output.Slug
		}
		where := strings.Join(names, " ")
		if known[where] == nil {
			known[where] = images.describe(change.in)
		}
		change.Cells = known[where]
		change.Values = len(change.values)
		list := [2]string{change.Path, where}
		if !change.Items || lists[list] == nil {
			c.result.Changes = append(c.result.Changes, change)
		}
		if change.Items {
			lists[list] = append(lists[list], change)
		}
	}
	for _, list := range lists {
		list[0].join(list[1:])
	}
	return c.result
}

// join adds the items of other changes.
func (c *Change) join(others []*Change) {
	diff := []byte(c.Diff)
	for _, o := range others {
		c.Removed = append(c.Removed, o.Removed...)
		c.Added = append(c.Added, o.Added...)
		c.long.removed = append(c.long.removed, o.long.removed...)
		c.long.added = append(c.long.added, o.long.added...)
		c.Causes = append(c.Causes, o.Causes...)
		diff = append(diff, o.Diff...)
	}
	c.Causes = settle(c.Causes)
	c.Diff = string(diff)
}
