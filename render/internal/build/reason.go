package build

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"tailor/internal/diag"
	"tailor/render/internal/calls"
)

// The script knows only that a digest has changed. To say what is behind that, tailor keeps the parts of the digest in
// a file beside the record. Without it, the reason is less precise.

// saveParts stores the parts of the digest of c, whose image is up to date, unless they are stored already.
// isBuilt says that this run has built the image.
func (b *builder) saveParts(c calls.Call, isBuilt bool) {
	cell, name := calls.RecordsOf(c)
	if !isBuilt && cell.HasParts(name, c.Digest) {
		return
	}
	parts := calls.PartsOf(c)
	if isBuilt {
		parts.Container = calls.InputsOf(c).Container.Image
	}
	if text, err := json.Marshal(parts); err == nil {
		store(cell.PartsFile(name), string(text)+"\n")
	}
}

// explain returns the reason to build c. status is the answer of the script, which is made more precise if possible.
func (b *builder) explain(c calls.Call, status calls.Status) string {
	cell, name := calls.RecordsOf(c)
	then, isKnown := cell.Parts(name) // not if make or ninja has built the image
	if status.Keyword != calls.StatusOtherDigest || !isKnown {
		return diag.Clean(cmp.Or(status.Reason, "the check failed"))
	}
	now := calls.PartsOf(c)
	files := differingKeys(then.Files, now.Files)
	parents := differingKeys(then.Parents, now.Parents)
	switch {
	case then.Config != now.Config:
		return "the config changed"
	case then.Base != now.Base:
		return "the base image changed"
	case len(files) > 0:
		return filesReason(files, then.Files, now.Files)
	case len(parents) > 0:
		return parentReason(parents[0])
	}
	return "the settings of the image changed"
}

// differingKeys returns the sorted keys that have different values in a and b, or that only one of them has.
func differingKeys(a, b map[string]string) []string {
	all := maps.Clone(b)
	maps.Copy(all, a)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(key string) bool {
		inA, isInA := a[key]
		inB, isInB := b[key]
		return inA == inB && isInA == isInB
	})
}

// filesReason says what has happened to names, the files that differ between then and now.
func filesReason(names []string, then, now map[string]string) string {
	first := diag.Clean(names[0])
	_, existed := then[names[0]]
	_, exists := now[names[0]]
	switch {
	case len(names) > 1:
		return first + " and " + diag.Count(len(names)-1, "other file") + " changed"
	case !exists:
		return first + " was deleted"
	case !existed:
		return first + " is new"
	}
	return first + " changed"
}

// parentReason has the same words as the script.
func parentReason(slug string) string { return "its parent " + slug + " changed" }
