package keycheck

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// unknownKey is a key of a source that the map around it does not know.
type unknownKey struct {
	key *yamltree.Key
	in  *ic.Type
}

// guess has the known keys that an unknown one may stand for, judged by the name alone.
type guess struct {
	typo   []string // keys of the same map with nearly that name
	longer []string // keys of the same map that it abbreviates, see [extensions]
	homes  []home   // other maps that have it, the nearest first
}

// home is a map that has a key.
type home struct {
	path     []string // as [ic.Type.Walk] spells it
	of       *ic.Type // of the key's value
	distance int      // the levels up and then down that lead there
}

// wrongKey reports an entry of the map n, whose type t does not know its key.
func (c *Checker) wrongKey(e yamltree.Entry, n *yamltree.Node, t *ic.Type) {
	help := c.keyHelp(e, t)
	if help == "" && !c.Strict {
		return
	}
	at := diag.Label{Span: e.Key.Span}
	for _, near := range []*yamltree.Node{n, e.Value} { // a key does not know the includes that brought it
		if near.Span.File == at.Span.File {
			at.Via = near.Via.Sites()
		}
	}
	d := diag.Diagnostic{
		Code: CodeKey, Labels: []diag.Label{at}, Help: help,
		Message: "Image Customizer has no key `" + c.subject() + "`",
	}
	if help != "" {
		c.warn(e.Value, d)
		return
	}
	d.Help = "remove it, or write " + diag.Either(t.KeyNames())
	c.warnOfUnknown(e.Value, d)
}

// keyHelp returns the correction of an unknown key, or "" if the key resembles nothing.
func (c *Checker) keyHelp(e yamltree.Entry, t *ic.Type) string {
	if last := len(c.path) - 1; last > 0 && c.path[last-1].Key == e.Key.Name {
		return "remove this `" + e.Key.Name + ":` and keep what is below it: the key is there twice"
	}
	g := c.guess(e.Key, t)
	meant := slices.Clip(g.typo)
	for _, name := range g.longer {
		if g.typo == nil && fits(e.Value, t.Get(name)) {
			meant = append(meant, name)
		}
	}
	if meant != nil {
		return "did you mean " + diag.Either(meant) + "?"
	}
	return levelHelp(e, g.homes, len(c.path) == 1)
}

// levelHelp names the nearest homes that the value of an entry fits, or returns "". At the top of a config, a key of a
// section is misplaced whatever its value, as in `packages: [vim]`.
func levelHelp(e yamltree.Entry, homes []home, isAtTop bool) string {
	var meant []string
	nearest := 0
	for _, h := range homes {
		if (meant == nil || h.distance == nearest) && (fits(e.Value, h.of) || isAtTop && h.distance == 1) {
			meant, nearest = append(meant, strings.Join(append([]string{"config"}, h.path...), ".")), h.distance
		}
	}
	if meant == nil {
		return ""
	}
	return "move `" + e.Key.Name + "` so that it is directly below " + diag.Either(meant)
}

// guess returns what a key at the current path may stand for. The result is cached, because a key of a later Image
// Customizer can be in every cell.
func (c *Checker) guess(key *yamltree.Key, t *ic.Type) guess {
	g, ok := c.guesses[unknownKey{key, t}]
	if ok {
		return g
	}
	names := t.KeyNames()
	g = guess{typo: typos(key.Name, names), longer: extensions(key.Name, names), homes: homesOf(key.Name, c.mapPath())}
	if c.guesses == nil {
		c.guesses = map[unknownKey]guess{}
	}
	c.guesses[unknownKey{key, t}] = g
	return g
}

// mapPath returns the path of the map around the current key, as [ic.Type.Walk] spells it.
func (c *Checker) mapPath() []string {
	if len(c.path) == 1 {
		return nil
	}
	return strings.Split(c.path[:len(c.path)-1].General().String(), ".")
}

// homesOf returns the maps that a key in the map at here may have been meant for, the nearest first.
//
// A name such as `services` or `deviceId` has one meaning in a config, wherever it stands. One such as `name`, `type`
// or `size` could be a new key of any map. Such a key is misplaced only if it belongs to an enclosing map, to a map one
// level down, or to exactly one map, which is in the same section.
func homesOf(key string, here []string) []home {
	var homes, farHomes []home
	ic.Config.Walk(func(path []string, m *ic.Type) {
		t, shared := m.Get(key), 0
		if t == nil {
			return
		}
		for shared < min(len(here), len(path)) && here[shared] == path[shared] {
			shared++
		}
		h := home{path: path, of: t, distance: len(here) + len(path) - 2*shared}
		isCommonWord := t.Shape != ic.List && t.Shape != ic.Map && key == strings.ToLower(key) && len(path) > 1
		switch {
		case !isCommonWord, h.distance == 1, shared == len(path):
			homes = append(homes, h)
		default:
			farHomes = append(farHomes, h)
		}
	})
	if homes == nil && len(farHomes) == 1 && len(here) > 0 && farHomes[0].path[0] == here[0] {
		return farHomes
	}
	slices.SortStableFunc(homes, func(a, b home) int { return a.distance - b.distance })
	return homes
}

// fits reports whether a value looks like one of a type. The shapes must agree. Of a list the first item must fit, and
// of a map one key must be known.
func fits(n *yamltree.Node, t *ic.Type) bool {
	switch {
	case !hasShape(n, t):
		return false
	case len(n.Items) > 0:
		return fits(n.Items[0], t.Item)
	case len(n.Entries) > 0:
		return slices.ContainsFunc(n.Entries, func(e yamltree.Entry) bool { return t.Get(e.Key.Name) != nil })
	}
	return isAllowed(n, t)
}
