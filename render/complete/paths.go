package complete

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/yamltree"
	"tailor/render"
)

// place is a path in some configs, with the value in the first of them.
type place struct {
	path yamltree.Path
	text string
	node *yamltree.Node
}

// keys completes a path in the selected configs, key by key. If only one path is left, the paths below it are
// candidates too, so that the shell does not end the word there.
func keys(w *render.Workspace, line render.Selection, current string) shell.Answer {
	line.Partial = true
	plan := w.Plan(line)
	seenLayers := map[*render.Layer]bool{}
	plan.Cells = slices.DeleteFunc(plan.Cells, func(cell *render.Cell) bool { // the other cells have all documents
		before := len(seenLayers)
		for _, l := range cell.Layers {
			seenLayers[l] = true
		}
		return len(seenLayers) == before
	})
	plan.Cells = plan.Cells[:min(len(plan.Cells), 64)]
	current, isFull := strings.CutPrefix(current, "config.") // as messages print it
	configs := plan.Render()
	found := below(configs, nil)
	for i := 0; i < len(found); i++ {
		if rest, ok := strings.CutPrefix(current, found[i].text); ok && strings.IndexAny(rest, ".[") == 0 {
			found = below(configs, found[i].path)
			i = -1
		}
	}
	found = slices.DeleteFunc(found, func(p place) bool { return !strings.HasPrefix(p.text, current) })
	if len(found) == 1 {
		next := below(configs, found[0].path)
		if found[0].text == current && len(next) > 0 {
			found = nil
		}
		found = append(found, next...)
	}
	var a shell.Answer
	for _, p := range found {
		if isFull {
			p.text = "config." + p.text
		}
		a.Candidates = append(a.Candidates, shell.Candidate{Text: p.text, Note: summary(p.node)})
		a.Open = a.Open || p.node.Kind != yamltree.Scalar
	}
	return a
}

// below returns the places right below a path.
func below(configs []render.Rendering, parent yamltree.Path) []place {
	var found []place
	add := func(path yamltree.Path, n *yamltree.Node) {
		text := path.String()
		if !slices.ContainsFunc(found, func(p place) bool { return p.text == text }) {
			found = append(found, place{path, text, n})
		}
	}
	for _, r := range configs {
		if n := r.Config.At(parent); n != nil {
			for i, item := range n.Items {
				add(parent.Item(i), item)
			}
			for _, e := range n.Entries {
				add(parent.Key(e.Key.Name), e.Value)
			}
		}
	}
	return found
}

// summary describes a value in a few words.
func summary(n *yamltree.Node) string {
	switch n.Kind {
	case yamltree.Map:
		return strings.Join(n.Keys(), ", ")
	case yamltree.List:
		return diag.Count(len(n.Items), "item")
	default:
		return n.Value
	}
}
