package items

import "tailor/internal/yamltree"

// Entry has the values of a key in two maps. One of them may be nil.
type Entry struct {
	Key      string
	Old, New *yamltree.Node
}

// PairEntries is like [Pair], but for maps. It returns the keys of now in order, then the keys that only old has. A
// value that is not a map is treated as an empty map.
func PairEntries(old, now *yamltree.Node) (out []Entry) {
	for _, key := range now.Keys() {
		out = append(out, Entry{key, old.Get(key), now.Get(key)})
	}
	for _, key := range old.Keys() {
		if now.Get(key) == nil {
			out = append(out, Entry{key, old.Get(key), nil})
		}
	}
	return out
}

// RenameThreshold is the minimum [Content.Similarity] at which a removed config and a new one are treated as a rename,
// as in git.
const RenameThreshold = 0.5

// Content is a set of features for estimating how similar trees are. Each scalar contributes two: its nearest enclosing
// key alone, and that key together with the scalar.
type Content map[[2]string]bool

// ContentOf returns the combined Content of trees.
func ContentOf(trees ...*yamltree.Node) Content {
	out := Content{}
	for _, n := range trees {
		out.add("", n)
	}
	return out
}

// add adds the features of n, whose nearest enclosing key is key.
func (c Content) add(key string, n *yamltree.Node) {
	if n.Kind == yamltree.Scalar {
		c[[2]string{key}] = true
		c[[2]string{key, DataKey(n)}] = true
	}
	for _, e := range n.Entries {
		c.add(e.Key.Name, e.Value)
	}
	for _, item := range n.Items {
		c.add(key, item)
	}
}

// Similarity returns the fraction of their features that c and other share (the Dice coefficient), from 0 to 1.
func (c Content) Similarity(other Content) float64 {
	shared := 0
	for feature := range c {
		if other[feature] {
			shared += 2
		}
	}
	return float64(shared) / float64(max(1, len(c)+len(other)))
}
