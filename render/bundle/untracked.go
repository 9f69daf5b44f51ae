package bundle

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
)

// Untracked is a file or directory that Image Customizer reads for a config, but that can change without changing the
// digest, because it is generated or outside the bundle.
type Untracked struct {
	// Path is relative to the root of the bundle, or absolute.
	Path string
	// Generated is true if a later step makes it, and Copied if the config reads it in the output directory.
	Generated, Copied bool
	// Staged is true if the config names it by a relative path, but it has no place in the output directory. A build must
	// then give Image Customizer a copy of the config from which that path leads to it. The digest may cover such a file.
	Staged bool
	// Optional is true for the directory of a glob, which may match nothing.
	Optional bool
	// Glob, if set, selects names in the directory Path. It needs no quoting in a shell.
	Glob string
	// Required is true if Image Customizer fails without it.
	Required bool
	// NamedAt is the value that names it. It is zero if that is only a word of a script or another guess.
	NamedAt source.Span
}

// Untracked returns the untracked files of the config, sorted by path. A file is listed for each value that names
// it. Generated files are only listed with [Options.ForBuild].
func (c *Config) Untracked() []Untracked {
	if c.inputs == nil {
		return nil
	}
	return c.inputs.untracked
}

// OpenPlaces returns the bundle paths at which a build would also read files that are not in the bundle: the
// directories that the config names, and the missing files that a script looks for. The result is empty without
// [Options.ForBuild].
func (c *Config) OpenPlaces() []string {
	if c.inputs == nil {
		return nil
	}
	return c.inputs.openPlaces
}

// Listed returns the bundle paths of the files and directories that `assets:` of the image matches. Directories end in
// a slash.
func (c *Config) Listed() []string {
	if c.inputs == nil {
		return nil
	}
	return c.inputs.listed.named
}

// noteUntracked records the files that r names and that can change without changing the digest: generated ones, and
// those outside the bundle. See [Untracked]. name is the bundle path of r.
func (s *search) noteUntracked(r request, name string) {
	for _, p := range s.problems {
		if r.kind.isDeclared() && p.isOutside() || p.staging.isStaged() {
			s.untracked = append(s.untracked, Untracked{
				Path: relpath.Resolve(r.dir, p.shown), Required: r.kind == inFileField && path.IsAbs(p.shown),
				NamedAt: s.namedAt.Span, Staged: p.staging.isStaged(),
			})
		}
	}
	if !s.o.ForBuild {
		return
	}
	if !path.IsAbs(r.value) && !s.img.isWithin(name) {
		s.noteGeneratedFiles(r, name)
	}
	isDir := slices.Contains(s.named, name+"/")
	if r.kind.isCopied() && r.kind.isDeclared() && (isDir || s.missing) && fs.ValidPath(name) {
		s.openPlaces = append(s.openPlaces, name)
	}
}

// noteGeneratedFiles notes the generated files that a request names, whether or not they exist yet.
func (s *search) noteGeneratedFiles(r request, name string) {
	switch {
	case s.generated && !r.isPattern():
		isInside := func(glob string) bool { return strings.HasPrefix(glob, layout.EscapeGlob(name)+"/") }
		s.addGenerated(name, "", slices.ContainsFunc(s.img.generated, isInside))
		s.untracked[len(s.untracked)-1].Required = r.kind == inFileField
		return
	case s.generated && r.kind.isCopied():
		s.noteGlob(r, path.Join(layout.EscapeGlob(r.dir), r.value))
	default:
		for _, glob := range s.img.generated {
			if r.mayMatch(name, glob) {
				s.noteGlob(r, glob)
			}
		}
	}
	for _, a := range s.assets {
		if a.Optional && layout.Overlaps(s.img.generated, a.Path) { // other images may have set Optional
			s.addGenerated(a.Path, "", false)
		}
	}
}

// mayMatch reports whether name, the directory or glob of r, may include files that match glob, an entry of
// `generated:`.
func (r request) mayMatch(name, glob string) bool {
	dir, rest := doublestar.SplitPattern(glob)
	if rest == layout.EscapeGlob(rest) {
		return layout.Covers([]string{name}, path.Join(dir, rest))
	}
	requestDir, _ := doublestar.SplitPattern(name)
	return layout.Covers([]string{name}, dir) ||
		r.isPattern() && (requestDir == dir || layout.Covers([]string{name}, glob))
}

// addGenerated records name as a generated [Untracked] path, with the given Glob and Optional.
func (s *search) addGenerated(name, glob string, optional bool) {
	u := Untracked{
		Path: name, Generated: true, Copied: s.kind.isCopied() && fs.ValidPath(name), Optional: optional, Glob: glob,
		Staged: isAbove(name) && s.needsStaging(name),
	}
	if s.kind.isDeclared() {
		u.NamedAt = s.namedAt.Span
	}
	s.untracked = append(s.untracked, u)
}

// noteGlob records the generated files that glob will match. If a shell cannot match them, it records the whole base
// directory of the glob instead, unless that contains the image.
func (s *search) noteGlob(r request, glob string) {
	switch dir, rest := doublestar.SplitPattern(glob); {
	case rest == layout.EscapeGlob(rest):
		s.addGenerated(path.Join(dir, rest), "", false)
	case isShellGlob(rest) && s.kind.isCopied() && fs.ValidPath(dir):
		s.addGenerated(dir, rest, true)
	case !s.img.isWithin(dir):
		s.addGenerated(dir, "", true)
	case s.kind.isCopied() && !slices.ContainsFunc(s.assets, func(a *Asset) bool { return a.Optional }):
		s.noteBadCopy(render.CodeLateFiles, r.value,
			"matches no generated file yet, and a build will not pick up files that are generated later",
			"generate them in a separate directory, or before you run `tailor render`")
	}
}

// isShellGlob reports whether an unquoted glob for file names means the same to a shell. A leading dot is refused,
// because in a shell `.*` would match `..`.
func isShellGlob(glob string) bool {
	isSpecial := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_.+-*?[]", r)
	}
	return !strings.ContainsFunc(glob, isSpecial) && !strings.Contains(glob, "**") && glob[0] != '.'
}
