// Package relpath converts between relative and absolute paths of the operating system.
package relpath

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// FromCwd returns name relative to the current directory, or unchanged if that is impossible.
func FromCwd(name string) string {
	dir, _ := os.Getwd()
	abs, _ := filepath.Abs(name)
	if rel, err := filepath.Rel(dir, abs); err == nil {
		return rel
	}
	return name
}

// Local returns name relative to dir, or "" if name is outside dir. It returns "." for dir itself.
func Local(dir, name string) string {
	if rel, err := filepath.Rel(dir, name); err == nil && filepath.IsLocal(rel) {
		return rel
	}
	return ""
}

// IsWithin reports whether the clean path name is dir or inside it.
func IsWithin(name, dir string) bool { return Local(dir, name) != "" }

// Resolve returns name joined to dir, or just name, cleaned, if it is absolute.
func Resolve(dir, name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(dir, name)
}

// JoinAll joins dir to each of names.
func JoinAll(dir string, names []string) []string {
	out := make([]string, len(names))
	for i, name := range names {
		out[i] = filepath.Join(dir, name)
	}
	return out
}

// Owner returns the user ID of the file that a path leads to, and whether there is such a file.
func Owner(name string) (uid int, exists bool) {
	info, err := os.Stat(name)
	if err != nil {
		return 0, false
	}
	stat, ok := info.Sys().(*syscall.Stat_t)
	if !ok {
		return 0, false
	}
	return int(stat.Uid), true
}

// IsDir reports whether a path leads to a directory.
func IsDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// Arg joins parts into a path, and prefixes it with `./` if it starts with a dash, so that no program reads it as a
// flag.
func Arg(parts ...string) string {
	name := filepath.Join(parts...)
	if strings.HasPrefix(name, "-") {
		return "./" + name
	}
	return name
}
