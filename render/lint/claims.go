package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// claim is a question about a contribution that only a finished config answers: names are filled in after the merge,
// and later layers may remove the value.
type claim struct {
	*facts

	at    *place
	value source.Span // the place of the merged value, which tells it from others with the same path
	keys  []string    // by which its items are merged
	isSet bool        // its plain items are added only if they are missing
	layer int         // in the current cell
}

// noteClaims makes claims for the contributions to a list with names in it, and to a map that came out empty.
func (l *Linter) noteClaims(p directives.Place, all []*facts) {
	value := p.Value()
	if value == nil || value.Kind == yamltree.Scalar || !strings.HasPrefix(p.Path(), "config.") {
		return
	}
	isLeftEmpty := value.Kind == yamltree.Map && value.Size() == 1 &&
		!slices.ContainsFunc(all, func(f *facts) bool { return isWrittenEmpty(directives.Body(f.node)) })
	for _, f := range all {
		hasNames := value.Kind == yamltree.List && (value.Has(yamltree.HasTemplate) || f.node.Has(yamltree.HasTemplate))
		if !isLeftEmpty && (!hasNames || f.onlyAdds && p.Appends()) || f.claimed[value.Span] {
			continue
		}
		l.addClaim(p, f)
	}
}

func (l *Linter) addClaim(p directives.Place, f *facts) {
	if f.claimed == nil {
		f.claimed = map[source.Span]bool{}
	}
	f.claimed[p.Value().Span] = true
	at := l.places[p.Path()]
	if at.pattern == nil {
		at.pattern, _ = yamltree.ParsePattern(strings.TrimPrefix(p.Path(), "config.")) // the merge wrote it
	}
	l.claims[f.of.Layer] = append(l.claims[f.of.Layer], claim{
		facts: f, at: at, value: p.Value().Span, keys: mergeKeys(p, f.node),
		isSet: p.ListPolicy().List == directives.ListSet,
	})
	l.hasClaims.Store(true)
}

// answerClaims answers the claims of the layers of a config.
func (l *Linter) answerClaims(r render.Rendering) {
	if !l.hasClaims.Load() {
		return
	}
	config := &filled{rendering: r, layers: map[*source.File]int{}}
	claims := map[*place]map[source.Span][]claim{}
	l.mu.Lock()
	for _, layer := range r.Cell.ConfigLayers {
		position := len(config.layers)
		config.layers[layer.Root.Span.File] = position
		for _, c := range l.claims[layer] {
			if claims[c.at] == nil {
				claims[c.at] = map[source.Span][]claim{}
			}
			c.layer = position
			claims[c.at][c.value] = append(claims[c.at][c.value], c)
		}
	}
	l.mu.Unlock()
	for at, byValue := range claims {
		at.pattern.Each(r.Config, func(_ yamltree.Path, n *yamltree.Node) { config.check(n, byValue[n.Span]) })
	}
	for _, d := range config.found {
		d.Notes = []string{"for example in " + r.Output.Slug}
		l.mu.Lock()
		l.keep(d)
		l.mu.Unlock()
	}
}
