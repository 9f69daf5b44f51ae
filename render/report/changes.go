package report

import (
	"slices"
	"strings"

	"tailor/internal/items"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/diff"
)

// changes returns the paths at which configs are not what they were before, with the positions of these configs.
func changes(before map[string]*yamltree.Node, renderings []render.Rendering) []*Change {
	out := []*Change{}
	byPath := map[string]*Change{}
	for i, r := range renderings {
		old := before[r.Output.Slug]
		if old == nil || yamltree.Equal(old, r.Config) {
			continue
		}
		paths := changedPaths(nil, label{}, old, r.Config)
		slices.Sort(paths)
		for _, path := range slices.Compact(paths) {
			if byPath[path] == nil {
				byPath[path] = &Change{Path: path}
				out = append(out, byPath[path])
			}
			byPath[path].Cells = append(byPath[path].Cells, i)
		}
	}
	return out
}

// changedPaths appends the paths at which two values differ. One of them may be nil.
func changedPaths(out []string, at label, old, now *yamltree.Node) []string {
	switch {
	case yamltree.Equal(old, now):
		return out
	case old == nil || now == nil || old.Kind != now.Kind || old.Size() == 1 || now.Size() == 1:
		out = append(out, at.path)
	}
	for _, e := range items.PairEntries(old, now) {
		out = changedPaths(out, at.key(e.Key), e.Old, e.New)
	}
	before, after := itemNames(old), itemNames(now)
	for _, m := range items.Pair(old.List(), now.List()) {
		switch {
		case m.New < 0:
			out = changedPaths(out, at.below(before[m.Old]), old.Items[m.Old], nil)
		case m.Old < 0:
			out = changedPaths(out, at.below(after[m.New]), nil, now.Items[m.New])
		case m.Changed:
			out = changedPaths(out, at.below(after[m.New]), old.Items[m.Old], now.Items[m.New])
		}
	}
	return out
}

// Compare adds how the cells of the page differ from what they were.
func (d *Data) Compare(r *diff.Result, renderings []render.Rendering) error {
	d.From = r.From
	d.Changes = []Changed{}
	cells := *r // those that were added, removed or renamed
	cells.Changes = nil
	if err := d.addChange(&cells, Changed{}); err != nil {
		return err
	}
	configs := map[string]*yamltree.Node{}
	changed := d.changed()
	labels := labeler{}
	for _, r := range renderings {
		configs[r.Output.Slug] = r.Config
	}
	for _, c := range r.Changes {
		out := Changed{Cell: c.Cells[0].Slugs[0]}
		if config := configs[out.Cell]; config != nil && c.File == "" {
			out.Path = labels.lineOf(config, c.Path, changed[out.Cell])
		}
		if err := d.addChange(&diff.Result{Changes: []*diff.Change{c}, Images: r.Images}, out); err != nil {
			return err
		}
	}
	return nil
}

// addChange adds what `tailor diff` prints of a result, if it prints anything.
func (d *Data) addChange(r *diff.Result, c Changed) error {
	var text strings.Builder
	err := r.Text(&text, true)
	c.Text = text.String()
	if c.Text != "" {
		d.Changes = append(d.Changes, c)
	}
	return err
}

// changed returns the paths at which cells are not what they were, by slug.
func (d *Data) changed() map[string]map[string]bool {
	out := map[string]map[string]bool{}
	for _, img := range d.Images {
		for _, c := range img.Changes {
			for _, at := range c.Cells {
				slug := img.Cells[at].Slug
				if out[slug] == nil {
					out[slug] = map[string]bool{}
				}
				out[slug][c.Path] = true
			}
		}
	}
	return out
}

// lineOf returns the path of the first line that changed in a value of a config. It is the path of the value when none
// did, and "" when the config does not have the value.
func (names labeler) lineOf(config *yamltree.Node, path string, changed map[string]bool) string {
	steps, err := yamltree.ParsePath(path)
	if err != nil || config.At(steps) == nil {
		return ""
	}
	own := names.of(config, steps).path
	if changed[own] {
		return own
	}
	for _, l := range yamltree.Lines(config.At(steps)) {
		if at := names.of(config, slices.Concat(steps, l.Steps)).path; changed[at] {
			return at
		}
	}
	return own
}
