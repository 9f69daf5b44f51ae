package report

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/explain"
	"tailor/render/lint"
)

// gatherer collects what cells share.
type gatherer struct {
	*Data

	shown   func(*source.File) string
	before  map[string]*yamltree.Node // the configs before a change, by slug
	explain explain.Printer
	files   map[*source.File]int
	parts   map[partKey]int
	lines   map[Line]int
	stories map[storyKey]int
	lists   map[storyKey]removals
	layers  layerIndex
	known   map[string]int // stories and events by their text
}

// Gather makes the report of a plan that was rendered without an error, and of what is not as it was before, if there
// was anything. shown returns the path of a file as it is shown.
func Gather(plan *render.Plan, renderings, before []render.Rendering, shown func(*source.File) string) *Data {
	g := &gatherer{
		Data: &Data{}, shown: shown, before: map[string]*yamltree.Node{},
		files: map[*source.File]int{}, parts: map[partKey]int{}, lines: map[Line]int{}, stories: map[storyKey]int{},
		lists: map[storyKey]removals{}, known: map[string]int{},
		layers: layerIndex{layers: map[*yamltree.Node]uint64{}, ids: map[string]int{}},
	}
	g.explain.Path = func(f *source.File) string { return g.Files[g.file(f)].Path } // the page has all files that it names
	for _, r := range before {
		g.before[r.Output.Slug] = r.Config
	}
	for len(renderings) > 0 {
		img := renderings[0].Cell.Image
		end := slices.IndexFunc(renderings, func(r render.Rendering) bool { return r.Cell.Image != img })
		if end < 0 {
			end = len(renderings)
		}
		g.addImage(plan, img, renderings[:end])
		renderings = renderings[end:]
	}
	return g.Data
}

func (g *gatherer) addImage(plan *render.Plan, img *render.Image, renderings []render.Rendering) {
	out := &Image{Name: img.Name, Axes: []Axis{}, Cells: make([]Cell, len(renderings))}
	for _, axis := range img.Matrix {
		out.Axes = append(out.Axes, Axis{axis.Name, axis.Values})
	}
	formats := formatsOf(renderings)
	if len(formats) > 0 {
		out.Axes = append(out.Axes, Axis{"format", formats})
	}
	positions := map[matrix.Pair]int{}
	for _, axis := range img.Matrix {
		for i, value := range axis.Values {
			positions[matrix.Pair{Axis: axis.Name, Value: value}] = i
		}
	}
	out.Rows = g.differences(renderings, func(i int, r render.Rendering) {
		c := Cell{Slug: r.Output.Slug, At: []int{}}
		for _, pair := range r.Cell.Values {
			c.At = append(c.At, positions[pair])
		}
		if len(formats) > 0 {
			c.At = append(c.At, slices.Index(formats, r.Output.Format))
		}
		c.Parts = g.config(r)
		out.Cells[i] = c
	})
	out.Changes = changes(g.before, renderings)
	out.Documents = g.documents(plan, img, renderings)
	g.Images = append(g.Images, out)
}

// formatsOf returns the formats of some configs when they tell configs of one cell apart.
func formatsOf(renderings []render.Rendering) []string {
	var formats []string
	several := false
	for i, r := range renderings {
		several = several || i > 0 && renderings[i-1].Cell == r.Cell
		if !slices.Contains(formats, r.Output.Format) {
			formats = append(formats, r.Output.Format)
		}
	}
	if !several {
		return nil
	}
	return formats
}

// partKey tells parts of configs apart: one value that is made from the same layers has the same lines and stories.
type partKey struct {
	path   string
	value  *yamltree.Node
	layers int
	first  bool
}

// config returns the parts of a config: one for each key on the second level, such as `os.packages`.
func (g *gatherer) config(r render.Rendering) []int {
	out := []int{}
	for _, e := range r.Config.Entries {
		steps := yamltree.Path{}.Key(e.Key.Name)
		if len(e.Value.Entries) == 0 {
			out = append(out, g.part(r, yamltree.NewMap([]yamltree.Entry{e}, source.Span{}), steps, true))
		}
		for i, below := range e.Value.Entries {
			around := yamltree.Entry{Key: e.Key, Value: yamltree.NewMap([]yamltree.Entry{below}, e.Value.Span)}
			tree := yamltree.NewMap([]yamltree.Entry{around}, source.Span{})
			out = append(out, g.part(r, tree, steps.Key(below.Key.Name), i == 0))
		}
	}
	return out
}

// part returns the lines of a tree that has only what is at a path. All but the first part below a key are without its
// line.
func (g *gatherer) part(r render.Rendering, tree *yamltree.Node, steps yamltree.Path, first bool) int {
	key := partKey{steps.String(), tree.At(steps), g.layers.at(r.Cell, steps).id, first}
	if at, ok := g.parts[key]; ok {
		return at
	}
	lines := explain.Blame(tree)
	if !first {
		lines = lines[1:]
	}
	part := make([]int, len(lines))
	labels := labeler{}
	for i, l := range lines {
		line := Line{Path: labels.of(tree, l.Steps).path, Text: l.Text, File: -1, Story: -1}
		if !l.Span.IsZero() {
			line.File = g.file(l.Span.File)
			line.Line, _ = l.Span.Position()
		}
		if l.Part > 0 {
			line.Story = g.Lines[part[i-1]].Story
		} else if l.Node.Kind == yamltree.Scalar {
			line.Story = g.story(r, l.Steps, l.Node)
		}
		if _, ok := g.lines[line]; !ok {
			g.lines[line] = len(g.Lines)
			g.Lines = append(g.Lines, line)
		}
		part[i] = g.lines[line]
	}
	// The same text may come from other params in the next cell.
	if !slices.ContainsFunc(lines, func(l explain.Line) bool { return l.Part == 0 && isFilled(l.Node) }) {
		g.parts[key] = len(g.Parts)
	}
	g.Parts = append(g.Parts, part)
	return len(g.Parts) - 1
}

func (g *gatherer) file(f *source.File) int {
	at, ok := g.files[f]
	if !ok {
		at = len(g.Files)
		g.files[f] = at
		g.Files = append(g.Files, File{g.shown(f), f.Text})
	}
	return at
}

// documents says how many lines each document brings to each cell.
func (g *gatherer) documents(plan *render.Plan, img *render.Image, renderings []render.Rendering) []*Document {
	all := make([]*Document, 0, 1+len(img.Fragments))
	byPath := map[string]*Document{}
	add := func(path, reason string) {
		d := &Document{Path: path, Reason: reason, File: -1, Lines: slices.Repeat([]int{-1}, len(renderings))}
		all = append(all, d)
		byPath[path] = d
	}
	add(path.Base(img.Path), "base")
	for _, f := range img.Fragments {
		add(f.Path, f.Reason())
	}
	for i, r := range renderings {
		lines := map[*source.File]int{}
		count(r.Config, lines)
		for _, l := range r.Cell.Layers {
			d := byPath[l.Path]
			d.File = g.file(l.File())
			d.Lines[i] = lines[l.File()]
		}
	}
	idle := map[int]bool{}
	for _, key := range lint.IdleConfigs(plan, img) {
		idle[g.file(key.Span.File)] = true
	}
	for _, d := range all {
		d.Idle = idle[d.File]
	}
	return all
}

// count adds up how many lines of a tree came through each file; those of keys with something below are left out.
func count(n *yamltree.Node, lines map[*source.File]int) {
	if file := n.Root(); file != nil && n.Size() == 1 {
		lines[file] += 1 + strings.Count(n.Value, "\n")
	}
	for _, e := range n.Entries {
		count(e.Value, lines)
	}
	for _, item := range n.Items {
		count(item, lines)
	}
}
