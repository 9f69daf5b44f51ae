package bundle

import (
	"io/fs"
	"path"

	"tailor/internal/records"
	"tailor/matrix"
	"tailor/render"
)

// skipsBuildOutput reports whether the search must leave out name, which it found in a directory or with a pattern,
// because a build has written it: it is a log, a record, or an earlier result of the image itself. The result of
// another image may be wanted, so it only gets a warning. shown is the path to use in messages.
func (s *search) skipsBuildOutput(name, shown string) bool {
	slugs := s.builtImagesIn(path.Dir(name))
	file := path.Base(name)
	switch slug := slugs[file]; {
	case len(slugs) == 0:
		return false
	case file == ".gitignore":
		text, _ := fs.ReadFile(s.b.FS, name) // visit reports the error
		return string(text) == records.IgnoreAll
	case slug == "":
		return records.IsBuildState(file)
	case matrix.Image(slug) == s.img.def.Name:
		return true
	case s.kind.isCopied() && !s.img.isGenerated(name):
		s.noteBadCopy(render.CodeWholeDirectory, shown,
			"is the image of `"+slug+"`, which a fresh clone would not have here",
			"name this file in the config, so that it is built first, or build into another directory with `--images-dir`")
	}
	return false
}

// builtImagesIn returns the slugs of the images that were built into dir, by the names of their files. It finds them by
// their records, because only some commands know where the images go. Results are cached.
func (f *finder) builtImagesIn(dir string) map[string]string {
	if f.builtCache[dir] == nil {
		f.builtCache[dir] = records.ImagesIn(f.b.FS, dir)
	}
	return f.builtCache[dir]
}
