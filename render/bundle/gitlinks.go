package bundle

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/relpath"
)

// addSymlinkInputs adds the symbolic links on the path name to the digest inputs if they lead to ignored files or to
// none, because git stores such a link but not its target. It applies only with [Options.Git]. s.assets[first:] are the
// assets that were found at name.
func (s *search) addSymlinkInputs(name string, first int) {
	if s.o.Git == nil || !s.kind.isDeclared() {
		return
	}
	files := slices.DeleteFunc(slices.Clone(s.assets[first:]), func(a *Asset) bool { return a.Mode.IsDir() })
	if len(files) == 0 || slices.ContainsFunc(files, func(a *Asset) bool { return a.gitIgnored }) {
		s.digestAssets = append(s.digestAssets, s.symlinksOnPath(name)...)
	}
}

// symlinksOnPath returns the symbolic links that are followed to resolve name, except for ignored and generated ones.
// Results are cached for each image.
func (s *search) symlinksOnPath(name string) []*Asset {
	links, cached := s.img.symlinkCache[name]
	if cached || name == "." || !s.b.canRead(name) {
		return links
	}
	s.img.symlinkCache[name] = nil // ends a cycle
	links = s.symlinksOnPath(path.Dir(name))
	if target, err := s.b.root.ReadLink(name); err == nil {
		links = slices.Concat(links, s.symlinksOnPath(relpath.Resolve(path.Dir(name), target)))
		if _, ok := s.o.Git.Keeps(filepath.Join(s.b.Dir, name), fs.ModeSymlink); ok && !s.img.isGenerated(name) {
			links = append(links, &Asset{Path: name, Mode: fs.ModeSymlink, Sum: Sum([]byte(target)), namedAt: s.namedAt})
		}
	}
	s.img.symlinkCache[name] = links
	return links
}
