package report

import (
	"fmt"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/explain"
)

// storyKey tells stories apart: one value that is made from the same layers, with the same names, has the same story.
type storyKey struct {
	path   string
	value  *yamltree.Node // nil for one with names filled in, and for none
	layers int            // see contributors
	names  string
}

// story returns the story of a value in a config, -1 when nothing was ever said about its place.
func (g *gatherer) story(r render.Rendering, steps yamltree.Path, value *yamltree.Node) int {
	key := storyKey{value: value}
	if value == nil || value.Kind != yamltree.Scalar || steps[len(steps)-1].Index < 0 { // else it is from one layer
		key.path = steps.String()
		key.layers = g.layers.at(r.Cell, steps).id
	}
	if value == nil && key.layers == 0 {
		return -1
	}
	if isFilled(value) {
		key.value = nil
		key.names = fmt.Sprint(value.Span.Start, namesOf(r.Names().Uses(value), true))
	}
	if at, ok := g.stories[key]; ok {
		return at
	}
	at := -1
	if s := g.explain.Story(r, steps); s != nil {
		s.Keys = nil // the lines of the events have them
		at = g.addStory(s)
	}
	g.stories[key] = at
	return at
}

// removals has the stories of the items that a cell removes from a list, by their JSON.
type removals map[string]int

// of returns the story of an item, -1 when it is not removed.
func (r removals) of(item *yamltree.Node) int {
	if len(r) > 0 {
		if at, ok := r[string(yamltree.AppendJSON(nil, item))]; ok {
			return at
		}
	}
	return -1
}

func (g *gatherer) removals(r render.Rendering, list yamltree.Path) removals {
	layers := g.layers.at(r.Cell, list)
	if !layers.edit {
		return nil
	}
	key := storyKey{path: list.String(), layers: layers.id}
	if known, ok := g.lists[key]; ok {
		return known
	}
	out := removals{}
	g.lists[key] = out
	if !slices.ContainsFunc(r.Cell.History("config", list), func(e directives.Event) bool { return len(e.Gone) > 0 }) {
		return out
	}
	s := g.explain.Story(r, list)
	byReason := map[string][]int{}
	for i, e := range s.Events {
		byReason[e.Reason] = append(byReason[e.Reason], i)
	}
	for i, gone := range slices.Backward(s.Gone) {
		only := *s
		only.Events = nil
		only.Items = nil
		only.Gone = s.Gone[i : i+1]
		for _, k := range byReason[gone.ByReason] {
			only.Events = append(only.Events, s.Events[k])
		}
		out[string(gone.Value)] = g.addStory(&only)
	}
	return out
}

// addStory returns the position of a story, which may be there already.
func (g *gatherer) addStory(s *explain.Story) int {
	_, result, _ := strings.Cut(s.Result(), "\n") // the value is beside the story
	story := Story{Events: make([]int, len(s.Events)), Result: result}
	for i, e := range s.Events {
		text := fmt.Sprintf("%#v", e)
		if _, ok := g.known[text]; !ok {
			g.known[text] = len(g.Events)
			g.Events = append(g.Events, e)
		}
		story.Events[i] = g.known[text]
	}
	text := fmt.Sprint(story)
	if _, ok := g.known[text]; !ok {
		g.known[text] = len(g.Stories)
		g.Stories = append(g.Stories, story)
	}
	return g.known[text]
}

// isFilled reports whether a value has names filled in.
func isFilled(n *yamltree.Node) bool {
	return n != nil && n.Kind == yamltree.Scalar && template.Is(n.Span.Text())
}

// namesOf spells where the params that a template uses were set, and what all its names stand for.
func namesOf(uses []directives.Use, texts bool) string {
	var out strings.Builder
	for _, u := range uses {
		out.WriteString(u.Name)
		if u.Param != nil {
			fmt.Fprintf(&out, "@%p", u.Param)
		}
		if texts {
			out.WriteString("=" + u.Text)
		}
		out.WriteString("(" + namesOf(u.Uses, texts) + ")")
	}
	return out.String()
}
