package exported

import (
	"bytes"
	"maps"

	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render"
)

// change is the difference between the sources of two commits.
type change struct{ from, to string }

// replay applies changes to the sources of img in the commit onto, in memory. It merges data, not lines. ours resolves
// each conflict in favor of onto, and theirs the other way. Both replace only the files whose data changes.
func (h *history) replay(img *render.Image, onto string, changes ...change) (ours, theirs snapshot) {
	ours = snapshot{onto, map[string][]byte{}}
	theirs = snapshot{onto, map[string][]byte{}}
	original := map[string][]byte{}
	for _, c := range changes {
		names := h.repo.ChangedFiles(h.ctx, c.from, c.to, h.globsOf(img))
		from := h.readFiles(c.from, h.root, names)
		to := h.readFiles(c.to, h.root, names)
		for i, text := range h.readFiles(onto, h.root, names) {
			name := names[i]
			if _, isMerged := original[name]; !isMerged {
				original[name] = text
				ours.files[name] = text
				theirs.files[name] = text
			}
			ours.files[name] = mergeFile(from[i], ours.files[name], to[i])
			theirs.files[name] = mergeFile(from[i], to[i], theirs.files[name])
		}
	}
	isUnchanged := func(name string, text []byte) bool { return hasSameData(text, original[name]) }
	maps.DeleteFunc(ours.files, isUnchanged)
	maps.DeleteFunc(theirs.files, isUnchanged)
	return ours, theirs
}

// mergeFile returns the text first with the changes that only second has made since base. A missing file is nil.
func mergeFile(base, first, second []byte) []byte {
	switch {
	case bytes.Equal(second, base) || bytes.Equal(second, first):
		return first
	case bytes.Equal(first, base):
		return second
	}
	a, b := parse(first), parse(second)
	if a == nil || b == nil || a.Kind == yamltree.Scalar {
		return first
	}
	merged, _ := threeway.Merge(a, b, threeway.Since(parse(base)))
	return yamltree.Append(nil, merged)
}

// hasSameData reports whether two texts are equal, or are YAML maps with the same data.
func hasSameData(a, b []byte) bool {
	if bytes.Equal(a, b) {
		return true
	}
	root := parse(a)
	return root != nil && root.Kind == yamltree.Map && yamltree.Equal(root, parse(b))
}

// renderSnapshot returns, by path, what s renders for each followed config of img. The versions have no text.
func (h *history) renderSnapshot(img *render.Image, s snapshot) map[string]*version {
	versions := map[string]*version{}
	for _, f := range h.followed {
		if f.image() == img {
			versions[f.Path] = &version{}
		}
	}
	h.readSources(s, versions)
	return versions
}
