package build

import (
	"cmp"
	"encoding/json"
	"io"
	"maps"
	"os"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/render/internal/calls"
)

// The script knows only that a digest has changed. To say what is behind that, tailor keeps the parts of the digest in
// a file beside the record. The file decides nothing: without it, only the reason is less precise.

func (b *builder) partsFile(c calls.Call) string { return b.besideRecord(c, layout.PartsSuffix) }

// saveParts stores the parts of the digest of c, whose image is up to date, unless they are stored already.
func (b *builder) saveParts(c calls.Call) {
	name := b.partsFile(c)
	if hasPrefix(name, `{"digest":"`+c.Digest) {
		return
	}
	if text, err := json.Marshal(calls.PartsOf(c)); err == nil {
		store(name, string(text)+"\n")
	}
}

// hasPrefix reports whether the file name starts with prefix.
func hasPrefix(name, prefix string) bool {
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	start := make([]byte, len(prefix))
	_, err = io.ReadFull(file, start)
	return err == nil && string(start) == prefix
}

// explain returns the reason to build c. status is the answer of the script, which is made more precise if possible.
func (b *builder) explain(c calls.Call, status string) string {
	if status != calls.StatusOtherDigest {
		return diag.Clean(cmp.Or(status, "the check failed"))
	}
	var then calls.DigestParts
	text, _ := os.ReadFile(b.partsFile(c))
	if json.Unmarshal(text, &then) != nil || !hasPrefix(calls.RecordOf(b.list, c), then.Digest+" ") {
		return status // make or ninja has built the image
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
