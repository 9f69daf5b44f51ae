// Package layout defines the file and directory names of a workspace, and matches paths against them. All paths use
// slashes.
package layout

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// The names of the files that define a workspace and an image.
const (
	Workspace = "tailor.yaml"
	Image     = "image.yaml"
)

// DefaultOutput is the output directory if tailor.yaml names none.
const DefaultOutput = "out"

// DefaultImages is the directory of the built images, unless `--images-dir` names another.
const DefaultImages = "artifacts"

// RecordDir is the directory in which an export keeps its record of the exported configs.
const RecordDir = ".tailor-record"

// FragmentPrefix starts the name of each directory with fragments.
const FragmentPrefix = "by-"

// IsFragment reports whether a file is in a directory of fragments.
func IsFragment(name string) bool {
	return strings.HasPrefix(path.Base(path.Dir(name)), FragmentPrefix)
}

// ImageDir returns the directory of the image to which a definition or a fragment belongs.
func ImageDir(name string) string {
	if IsFragment(name) {
		name = path.Dir(name)
	}
	return path.Dir(name)
}

// IsYAML reports whether a name has one of the two extensions that a config can have.
func IsYAML(name string) bool { return path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" }

// Stem returns name without its `.yaml` or `.yml` extension.
func Stem(name string) string {
	if IsYAML(name) {
		return strings.TrimSuffix(name, path.Ext(name))
	}
	return name
}

// MemberDir returns the directory or glob in an entry of `images`, without a trailing `/image.yaml`.
func MemberDir(entry string) string { return path.Clean(strings.TrimSuffix(entry, "/"+Image)) }

// Matches reports whether an entry of `images` matches a directory.
func Matches(entry, dir string) bool { return doublestar.MatchUnvalidated(MemberDir(entry), dir) }

// MatchesMember is [Matches] for an entry of `images.members`, whose wildcards skip the root and hidden directories.
func MatchesMember(entry, dir string) bool {
	member := MemberDir(entry)
	return Matches(entry, dir) && (!IsHidden(dir) || IsHidden(member)) && (dir != "." || member == ".")
}

// IsHidden reports whether any element of the path name starts with a dot. The path "." is not hidden.
func IsHidden(name string) bool { return name != "." && strings.Contains("/"+name, "/.") }

// Covers reports whether one of globs matches name or one of its ancestor directories.
func Covers(globs []string, name string) bool {
	return slices.ContainsFunc(globs, func(glob string) bool {
		return doublestar.MatchUnvalidated(glob, name) || doublestar.MatchUnvalidated(glob+"/**", name)
	})
}

// Overlaps reports whether one of globs covers dir, as in [Covers], or starts with dir and so names something inside
// it.
func Overlaps(globs []string, dir string) bool {
	isInside := func(glob string) bool { return strings.HasPrefix(glob, EscapeGlob(dir)+"/") }
	return Covers(globs, dir) || slices.ContainsFunc(globs, isInside)
}

// EscapeGlob returns a doublestar pattern that matches only the literal path name.
func EscapeGlob(name string) string {
	return strings.NewReplacer(`*`, `\*`, `?`, `\?`, `[`, `\[`, `]`, `\]`, `{`, `\{`, `}`, `\}`, `\`, `\\`).Replace(name)
}

// IsWorkspaceDir reports whether the directory dir on the disk has a tailor.yaml or an image.yaml.
func IsWorkspaceDir(dir string) bool {
	for _, name := range []string{Workspace, Image} {
		if _, err := os.Stat(filepath.Join(dir, name)); err == nil {
			return true
		}
	}
	return false
}
