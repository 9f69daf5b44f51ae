package bundle

import (
	"bytes"
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"slices"
)

// InputChange is an input that differs between two configs. Old or New is nil if only one of them has it.
type InputChange struct{ Old, New *Asset }

// ChangedInputs returns the differences between the [Config.Inputs] of old and c. Files are matched by their path
// relative to the image. A directory that many configs name is compared only once.
func (c *Config) ChangedInputs(old *Config) []InputChange {
	if c.inputs != nil && old.inputs != nil && c.inputs.sum != nil && bytes.Equal(c.inputs.sum, old.inputs.sum) {
		return nil
	}
	before, after := old.indexInputs(), c.indexInputs()
	names := append(before.maybeChanged(after), after.maybeChanged(before)...)
	slices.Sort(names)
	var out []InputChange
	for _, name := range slices.Compact(names) {
		if a, b := before.find(name), after.find(name); !sameFingerprint(a, b) {
			out = append(out, InputChange{a, b})
		}
	}
	return out
}

// sameFingerprint reports whether a and b are both non-nil and have the same fingerprint.
func sameFingerprint(a, b *Asset) bool {
	return a != nil && b != nil && a.fingerprint() == b.fingerprint()
}

// inputIndex looks up the inputs of a config by their path relative to dir, the directory of the image.
type inputIndex struct {
	dir   string
	files map[string]*Asset // the files of small search results, by relative path
	large []*searchResult   // results with at least largeResult files
}

// largeResult is the number of files from which a search result is binary-searched instead of being copied into a map.
// See BenchmarkFastPath/directory.
const largeResult = 32

// indexInputs returns an index of the files that affect the digest of c.
func (c *Config) indexInputs() inputIndex {
	x := inputIndex{dir: path.Dir(c.Path), files: map[string]*Asset{}}
	for _, got := range c.digestResults() {
		if len(got.digestAssets) >= largeResult {
			x.large = append(x.large, got)
			continue
		}
		for _, a := range got.digestAssets {
			x.files[x.relPath(a)] = a
		}
	}
	return x
}

// relPath returns the path of a relative to x.dir.
func (x inputIndex) relPath(a *Asset) string {
	name, _ := filepath.Rel(x.dir, a.Path) // both are below one root
	return name
}

// find returns the input with the relative path name, or nil.
func (x inputIndex) find(name string) *Asset {
	if a := x.files[name]; a != nil {
		return a
	}
	wanted := &Asset{Path: path.Join(x.dir, name)}
	for _, got := range x.large {
		if i, ok := slices.BinarySearchFunc(got.digestAssets, wanted, byPath); ok {
			return got.digestAssets[i]
		}
	}
	return nil
}

// maybeChanged returns the relative paths of the files in x that may be missing or different in other: all files of
// small results, and those files of large results that differ from the result of the same request in other.
func (x inputIndex) maybeChanged(other inputIndex) []string {
	names := slices.Collect(maps.Keys(x.files))
	otherByValue := map[string]*searchResult{}
	for _, got := range other.large {
		otherByValue[got.value] = got
	}
	for _, got := range x.large {
		counterpart := otherByValue[got.value]
		names = append(names, got.changedPaths(counterpart, x, other)...)
	}
	return names
}

// changedPaths returns the relative paths of the files in f that are missing or different in counterpart, which may be
// nil. f belongs to the index own and counterpart to other. The answer is cached for each counterpart.
func (f *searchResult) changedPaths(counterpart *searchResult, own, other inputIndex) []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	names, cached := f.changedCache[counterpart]
	if cached {
		return names
	}
	other = inputIndex{dir: other.dir, large: []*searchResult{cmp.Or(counterpart, &searchResult{})}}
	for _, a := range f.digestAssets {
		if name := own.relPath(a); !sameFingerprint(a, other.find(name)) {
			names = append(names, name)
		}
	}
	if f.changedCache == nil {
		f.changedCache = map[*searchResult][]string{}
	}
	f.changedCache[counterpart] = names
	return names
}

// InputFilter selects the configs of one bundle by their [Config.Inputs]. It caches its answers, so a directory that
// many configs name is checked only once. The zero value is ready for use.
type InputFilter struct{ cache map[*searchResult]bool }

// Has reports whether match accepts an input of a config. match must give the same answers in all calls.
func (f *InputFilter) Has(c *Config, match func(*Asset) bool) bool {
	if f.cache == nil {
		f.cache = map[*searchResult]bool{}
	}
	return slices.ContainsFunc(c.digestResults(), func(got *searchResult) bool {
		if _, ok := f.cache[got]; !ok {
			f.cache[got] = slices.ContainsFunc(got.digestAssets, match)
		}
		return f.cache[got]
	})
}
