package bundle

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/relpath"
)

// countLinks lets the links on a path count for a comparison with a revision, if they lead to ignored files or to
// none: git keeps such a link, and not the content. The assets from an index on are those of the path.
func (s *search) countLinks(name string, first int) {
	if s.o.Git == nil || !s.kind.isDeclared() {
		return
	}
	files := slices.DeleteFunc(slices.Clone(s.assets[first:]), func(a *Asset) bool { return a.Mode.IsDir() })
	if len(files) == 0 || slices.ContainsFunc(files, func(a *Asset) bool { return a.ignored }) {
		s.counted = append(s.counted, s.linksTo(name)...)
	}
}

// linksTo returns the links that git keeps on the way to a file.
func (s *search) linksTo(name string) []*Asset {
	links, known := s.img.links[name]
	if known || name == "." || !fs.ValidPath(name) {
		return links
	}
	s.img.links[name] = nil // ends a cycle
	links = s.linksTo(path.Dir(name))
	if target, err := s.b.root.ReadLink(name); err == nil {
		links = slices.Concat(links, s.linksTo(relpath.Resolve(path.Dir(name), target)))
		if _, ok := s.o.Git.Keeps(filepath.Join(s.b.Dir, name), fs.ModeSymlink); ok && !s.img.isGenerated(name) {
			links = append(links, &Asset{Path: name, Mode: fs.ModeSymlink, Sum: Sum([]byte(target)), by: s.by})
		}
	}
	s.img.links[name] = links
	return links
}
