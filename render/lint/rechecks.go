package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// recheck is a contribution that must be checked again in the finished config, because `${...}` is filled in after the
// merge, and later layers may remove the value.
type recheck struct {
	*facts

	state *pathState  // of the contribution's path
	value source.Span // of the merged value; tells it apart from others with the same path
	keys  []string    // the keys by which its items are merged
	isSet bool        // the list policy is `set`: plain items are added only if missing
	layer int         // the position of its layer in the current cell
}

// recordRechecks records a recheck for the contributions to a list that contains `${...}`, and to a map that the merge
// left empty.
func (l *Linter) recordRechecks(p directives.Place, all []*facts) {
	value := p.Value()
	if value == nil || value.Kind == yamltree.Scalar || !strings.HasPrefix(p.Path(), "config.") {
		return
	}
	isLeftEmpty := value.Kind == yamltree.Map && value.Size() == 1 &&
		!slices.ContainsFunc(all, func(f *facts) bool { return isEmptyLiteral(directives.Body(f.node)) })
	for _, f := range all {
		hasNames := value.Kind == yamltree.List && (value.Has(yamltree.HasTemplate) || f.node.Has(yamltree.HasTemplate))
		if !isLeftEmpty && (!hasNames || f.onlyAdds && p.Appends()) || f.hasRecheck[value.Span] {
			continue
		}
		l.addRecheck(p, f)
	}
}

// addRecheck records that f must be checked against the merged value of p in each config that has f's layer.
func (l *Linter) addRecheck(p directives.Place, f *facts) {
	if f.hasRecheck == nil {
		f.hasRecheck = map[source.Span]bool{}
	}
	f.hasRecheck[p.Value().Span] = true
	state := l.paths[p.Path()]
	if state.pattern == nil {
		// a path from the merge always parses
		state.pattern, _ = yamltree.ParsePattern(strings.TrimPrefix(p.Path(), "config."))
	}
	l.rechecks[f.contribution.Layer] = append(l.rechecks[f.contribution.Layer], recheck{
		facts: f, state: state, value: p.Value().Span, keys: mergeKeys(p, f.node),
		isSet: p.ListPolicy().List == directives.ListSet,
	})
	l.hasRechecks.Store(true)
}

// runRechecks runs the rechecks of all layers of a finished config, and defers their warnings.
func (l *Linter) runRechecks(r render.Rendering) {
	if !l.hasRechecks.Load() {
		return
	}
	checker := &rechecker{rendering: r, layerIndex: map[*source.File]int{}}
	byPath := map[*pathState]map[source.Span][]recheck{}
	l.mu.Lock()
	for _, layer := range r.Cell.ConfigLayers {
		position := len(checker.layerIndex)
		checker.layerIndex[layer.Root.Span.File] = position
		for _, c := range l.rechecks[layer] {
			if byPath[c.state] == nil {
				byPath[c.state] = map[source.Span][]recheck{}
			}
			c.layer = position
			byPath[c.state][c.value] = append(byPath[c.state][c.value], c)
		}
	}
	l.mu.Unlock()
	for state, byValue := range byPath {
		state.pattern.Each(r.Config, func(_ yamltree.Path, n *yamltree.Node) { checker.check(n, byValue[n.Span]) })
	}
	for _, d := range checker.warnings {
		d.Notes = []string{"for example in " + r.Output.Slug}
		l.mu.Lock()
		l.deferWarning(d)
		l.mu.Unlock()
	}
}
