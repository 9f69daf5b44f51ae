package engine

import "slices"

// WatchFault is what is said about a directory that cannot be watched.
func WatchFault(dir string, err error) error { return watchFault(dir, err) }

// Ignores reports whether --watch ignores news of a path, when a round in the workspace /ws has written to /ws/out and
// read some files.
func Ignores(path string, known ...string) bool {
	v := watchState{root: "/ws", out: "/ws/out", sources: slices.Sorted(slices.Values(known))}
	return v.ignores(path)
}
