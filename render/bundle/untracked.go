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
	"tailor/render"
)

// Untracked is a file or directory that Image Customizer reads for a config, and that can change while the digest
// stays: it is generated, or outside of the bundle.
type Untracked struct {
	// Path starts at the root of the bundle, or is absolute.
	Path string
	// Generated is true if a later step makes it, and Copied if the config reads it in the output directory.
	Generated, Copied bool
	// Optional is true for the directory of a glob, which may match nothing.
	Optional bool
	// Glob, if set, says which names in the directory are meant. It needs no quotes in a shell.
	Glob string
}

// Untracked returns these files of the config, sorted by path, if its bundle is for a build.
func (c *Config) Untracked() []Untracked {
	if c.inputs == nil {
		return nil
	}
	return c.inputs.untracked
}

// noteUntracked notes what a request names and the digest leaves out. name is its path in the bundle.
func (s *search) noteUntracked(r request, name string) {
	for _, p := range s.problems {
		if r.kind.isDeclared() && (p.code == render.CodeAssetOutside || path.IsAbs(p.shown)) {
			s.untracked = append(s.untracked, Untracked{Path: relpath.Resolve(r.dir, p.shown)})
		}
	}
	if !path.IsAbs(r.value) && !s.img.isAround(name) {
		s.noteExpected(r, name)
	}
}

// noteExpected notes the generated files that a request names, whether or not they exist yet.
func (s *search) noteExpected(r request, name string) {
	switch {
	case s.generated && !r.isPattern():
		isInside := func(glob string) bool { return strings.HasPrefix(glob, layout.EscapeGlob(name)+"/") }
		s.noteGenerated(name, "", slices.ContainsFunc(s.img.generated, isInside))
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
		if a.Optional {
			s.noteGenerated(a.Path, "", false)
		}
	}
}

// mayMatch reports whether the directory or the pattern that a request names will have files of an entry of
// `generated:`.
func (r request) mayMatch(name, glob string) bool {
	dir, rest := doublestar.SplitPattern(glob)
	if rest == layout.EscapeGlob(rest) {
		return layout.Covers([]string{name}, path.Join(dir, rest))
	}
	own, _ := doublestar.SplitPattern(name)
	return layout.Covers([]string{name}, dir) || r.isPattern() && (own == dir || layout.Covers([]string{name}, glob))
}

func (s *search) noteGenerated(name, glob string, optional bool) {
	s.untracked = append(s.untracked, Untracked{
		Path: name, Generated: true, Copied: s.kind.isCopied() && fs.ValidPath(name), Optional: optional, Glob: glob,
	})
}

// noteGlob notes the files that a glob will match. If a shell cannot match them, it notes the whole directory in which
// the glob starts, unless that has the sources of the image.
func (s *search) noteGlob(r request, glob string) {
	switch dir, rest := doublestar.SplitPattern(glob); {
	case rest == layout.EscapeGlob(rest):
		s.noteGenerated(path.Join(dir, rest), "", false)
	case isShellGlob(rest) && s.kind.isCopied() && fs.ValidPath(dir):
		s.noteGenerated(dir, rest, true)
	case !s.img.isAround(dir):
		s.noteGenerated(dir, "", true)
	case s.kind.isCopied() && !slices.ContainsFunc(s.assets, func(a *Asset) bool { return a.Optional }):
		s.remark(render.CodeLateFiles, r.value, "matches no generated file yet, and a build will not look for later ones",
			"generate them into a directory of their own, or before `tailor render`")
	}
}

// isShellGlob reports whether a shell reads a glob for names in the same way. There, `.*` would match `..`.
func isShellGlob(glob string) bool {
	isSpecial := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_.+-*?[]", r)
	}
	return !strings.ContainsFunc(glob, isSpecial) && !strings.Contains(glob, "**") && glob[0] != '.'
}
