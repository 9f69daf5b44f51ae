// Package inputs lists what the build of a cell reads. Staging, mounts, the check for missing files, the arguments of
// the build script, the stamps for ninja, `tailor affected`, `tailor clean` and `--checksums` all use this one list.
//
//	list := inputs.NewFinder(w, "out", "artifacts").Of(config)
//	for in := range list.Compared() {
//		fmt.Println(in.Kind, in.Path)
//	}
package inputs

import (
	"iter"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/render/bundle"
)

// Kind tells the build script how to compare an input. add_input there describes the kinds.
type Kind string

// The kinds of inputs.
const (
	Base      Kind = "base"
	Parent    Kind = "parent"
	Packed    Kind = "packed"
	RPMs      Kind = "rpms"
	RepoData  Kind = "repodata"
	Tools     Kind = "tools"
	Generated Kind = "generated"
	File      Kind = "file"
	Stray     Kind = "stray"
)

// Need says what happens if an input is missing.
type Need int

// The needs.
const (
	Unchecked Need = iota // nothing that tailor reports
	Expected              // the image is built without it, because a script may test whether it exists
	Required              // Image Customizer fails
)

// Input is a file or directory that can change without changing the digest. Its paths start at the current directory.
type Input struct {
	Kind Kind
	// Name is for the record and for messages. It does not depend on the current directory.
	Name string
	Path string
	// Glob, if set, selects names in the directory Path.
	Glob string
	// Copy is where the config reads it in the output directory, or "".
	Copy string

	Need Need
	// What says in a message what it is, such as "the base image". At is the value that names it, if that is known.
	What string
	At   diag.Label

	// IsStaged is true if Name leads above the output directory, so that only a staged config can reach it.
	IsStaged bool
	// IsIndirect is true for a path that a `.repo` file or a script may read in place, if this machine has it.
	IsIndirect bool
	// IsWritten is true for a directory that Image Customizer also writes into.
	IsWritten bool
	// IsPattern is true for the directory of generated files that may match nothing.
	IsPattern bool
	// isCovered is true if the record leaves it out, mostly because other inputs stand for it.
	isCovered bool
}

// List is all that the build of a cell reads.
type List struct {
	// Files start with the base image, if that is a file. A path is listed for each value that names it.
	Files []Input
	// Container is the one that the workspace names for the cell.
	Container Container

	config *bundle.Config
}

// Compared yields the files whose content the record of a build has. If kinds are given, it yields only those.
func (l List) Compared(kinds ...Kind) iter.Seq[Input] {
	return func(yield func(Input) bool) {
		for _, in := range l.Files {
			if !in.isCovered && (kinds == nil || slices.Contains(kinds, in.Kind)) && !yield(in) {
				return
			}
		}
	}
}

// Copied yields the files that a build first copies into the output directory.
func (l List) Copied() iter.Seq[Input] {
	return func(yield func(Input) bool) {
		for _, in := range l.Files {
			if in.Copy != "" && (!in.isCovered || in.Kind == Packed) && !yield(in) {
				return
			}
		}
	}
}

// Rendered returns the bundle paths of the files and directories that the build reads where a render has put them:
// those that the config and its scripts name, and those that `assets:` lists. The config itself is not among them.
func (l List) Rendered() (named, listed []string) {
	return slices.Concat(l.config.Named, l.config.OpenPlaces()), l.config.Listed()
}

// IsReadInPlace reports whether Image Customizer itself must be able to open Path.
func (in Input) IsReadInPlace() bool { return in.Need == Required && in.Copy == "" }

// AtCopy returns the input with its copy as its Path.
func (in Input) AtCopy() Input {
	in.Path = in.Copy
	return in
}

// Contains reports whether name is in.Path or lies below it. With a glob, name must be, or lie in, an entry of in.Path
// that matches the glob and is not hidden.
func (in Input) Contains(name string) bool {
	rel, err := filepath.Rel(in.Path, name)
	first, _, _ := strings.Cut(rel, "/")
	matches, _ := path.Match(in.Glob, first)
	// as in a shell, a glob skips hidden files
	return in.Path != "" && err == nil && first != ".." && (in.Glob == "" || matches && first[0] != '.')
}

// Existing returns the entries of in.Path that match the glob or, without one, in.Path itself if it exists.
func (in Input) Existing() (names []string) {
	if _, err := os.Stat(in.Path); in.Glob == "" && err == nil {
		return []string{in.Path}
	}
	entries, _ := os.ReadDir(in.Path) // it may be missing
	for _, e := range entries {
		if name := filepath.Join(in.Path, e.Name()); in.Contains(name) {
			names = append(names, name)
		}
	}
	return names
}
