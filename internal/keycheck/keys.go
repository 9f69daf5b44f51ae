package keycheck

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// unknownKey is a key in a source file, with the type of the map that does not allow it. It indexes the cache of
// guesses.
type unknownKey struct {
	key    *yamltree.Key
	parent *ic.Type
}

// guess holds the known keys that an unknown key may be meant as, judged by its name alone.
type guess struct {
	typo      []string       // keys of the same map with nearly that name
	longer    []string       // keys of the same map that it abbreviates, see [expansions]
	otherMaps []candidateMap // other maps that allow the key, the nearest first
}

// candidateMap is a map of the config in which a misplaced key would be valid.
type candidateMap struct {
	path      []string // in the format of [ic.Type.Walk]
	valueType *ic.Type // the type of the key's value in that map
	distance  int      // levels up plus levels down from the map that has the key
}

// wrongKey reports an entry of the map n, whose type t does not know its key.
func (c *Checker) wrongKey(e yamltree.Entry, n *yamltree.Node, t *ic.Type) {
	help := c.keyHelp(e, t)
	if help == "" && !c.Strict {
		return
	}
	at := diag.Label{Span: e.Key.Span}
	for _, near := range []*yamltree.Node{n, e.Value} { // a key has no include chain, so use that of a node in its file
		if near.Span.File == at.Span.File {
			at.Via = near.Via.Sites()
		}
	}
	d := diag.Diagnostic{
		Code: CodeKey, Labels: []diag.Label{at}, Help: help,
		Message: "Image Customizer has no key `" + c.displayPath() + "`",
	}
	if help != "" {
		c.warn(e.Value, d)
		return
	}
	d.Help = "remove it, or write " + diag.Either(t.KeyNames())
	c.warnMaybeNewer(e.Value, d)
}

// keyHelp suggests a correction for e, whose key the map type t does not allow. It returns "" if the key resembles no
// known one.
func (c *Checker) keyHelp(e yamltree.Entry, t *ic.Type) string {
	if last := len(c.path) - 1; last > 0 && c.path[last-1].Key == e.Key.Name {
		return "the key is nested inside itself, so remove this `" + e.Key.Name + ":` and unindent what is below it"
	}
	g := c.guessKey(e.Key, t)
	meant := slices.Clip(g.typo)
	for _, name := range g.longer {
		if g.typo == nil && resemblesType(e.Value, t.Get(name)) {
			meant = append(meant, name)
		}
	}
	if meant != nil {
		return "did you mean " + diag.Either(meant) + "?"
	}
	return levelHelp(e, g.otherMaps, len(c.path) == 1)
}

// levelHelp suggests moving e to the nearest of candidates in which its value has the right type, or returns "". At the
// top of a config (isAtTop), a key that belongs one level down is misplaced whatever its value, as in `packages:
// [vim]`.
func levelHelp(e yamltree.Entry, candidates []candidateMap, isAtTop bool) string {
	var meant []string
	nearest := 0
	for _, h := range candidates {
		if (meant == nil || h.distance == nearest) && (resemblesType(e.Value, h.valueType) || isAtTop && h.distance == 1) {
			meant = append(meant, strings.Join(append([]string{"config"}, h.path...), "."))
			nearest = h.distance
		}
	}
	if meant == nil {
		return ""
	}
	return "move `" + e.Key.Name + "` so that it is directly below " + diag.Either(meant)
}

// guessKey returns what key, which is unknown in the map type t at the current path, may be meant as. The result is
// cached, because a key of a newer Image Customizer can be in every cell.
func (c *Checker) guessKey(key *yamltree.Key, t *ic.Type) guess {
	g, ok := c.guesses[unknownKey{key, t}]
	if ok {
		return g
	}
	names := t.KeyNames()
	g = guess{
		typo: typoCorrections(key.Name, names), longer: expansions(key.Name, names),
		otherMaps: candidateMaps(key.Name, c.mapPath()),
	}
	if c.guesses == nil {
		c.guesses = map[unknownKey]guess{}
	}
	c.guesses[unknownKey{key, t}] = g
	return g
}

// mapPath returns the path of the map that contains the current key, in the format of [ic.Type.Walk].
func (c *Checker) mapPath() []string {
	if len(c.path) == 1 {
		return nil
	}
	return strings.Split(c.path[:len(c.path)-1].General().String(), ".")
}

// candidateMaps returns the maps that a key in the map at here may have been meant for, the nearest first.
//
// A name such as `services` or `deviceId` has one meaning in a config, wherever it occurs. A name such as `name`,
// `type` or `size` could be a new key of any map. Such a key is misplaced only if it belongs to an enclosing map, to a
// map one level down, or to exactly one map, which is in the same section.
func candidateMaps(key string, here []string) []candidateMap {
	var candidates, distant []candidateMap
	ic.Config.Walk(func(path []string, m *ic.Type) {
		t := m.Get(key)
		shared := 0
		if t == nil {
			return
		}
		for shared < min(len(here), len(path)) && here[shared] == path[shared] {
			shared++
		}
		h := candidateMap{path: path, valueType: t, distance: len(here) + len(path) - 2*shared}
		isCommonWord := t.Shape != ic.List && t.Shape != ic.Map && key == strings.ToLower(key) && len(path) > 1
		switch {
		case !isCommonWord, h.distance == 1, shared == len(path):
			candidates = append(candidates, h)
		default:
			distant = append(distant, h)
		}
	})
	if candidates == nil && len(distant) == 1 && len(here) > 0 && distant[0].path[0] == here[0] {
		return distant
	}
	slices.SortStableFunc(candidates, func(a, b candidateMap) int { return a.distance - b.distance })
	return candidates
}

// resemblesType reports whether n looks like a value of type t. The shapes must agree. In addition, the first item of a
// list must resemble the item type, a map must have one known key, and a scalar must be allowed.
func resemblesType(n *yamltree.Node, t *ic.Type) bool {
	switch {
	case !hasShape(n, t):
		return false
	case len(n.Items) > 0:
		return resemblesType(n.Items[0], t.Item)
	case len(n.Entries) > 0:
		return slices.ContainsFunc(n.Entries, func(e yamltree.Entry) bool { return t.Get(e.Key.Name) != nil })
	}
	return isAllowed(n, t)
}
