package render

import (
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/matrix"
)

// Slug resolves word, a slug or the file name of a config, to a slug. A file name may have directories before it, and
// may lack its extension. Slug returns "" for other words, and for a file name that several configs have. It does not
// check that a word in the form of a slug belongs to an existing cell.
func (w *Workspace) Slug(word string) string {
	if slugs := w.slugsOf(word); len(slugs) == 1 {
		return slugs[0]
	}
	return ""
}

// slugsOf returns the slugs that word, a slug or the file name of a config, may refer to. There are several if the file
// name is ambiguous.
func (w *Workspace) slugsOf(word string) []string {
	dir, name := path.Split(filepath.ToSlash(word))
	stem := layout.Stem(name)
	last := strings.LastIndexByte(stem, '_')
	isSlug := last > 0 && w.Image(matrix.Image(stem)) != nil
	switch {
	case dir != "" && stem == name:
		return nil // a directory or a branch
	case isSlug && word == stem && slices.Contains(matrix.Formats, stem[last+1:]):
		return []string{word}
	}
	slugs := w.indexFileNames().slugs[stem]
	if isSlug && len(slugs) == 0 {
		return []string{stem}
	}
	if len(slugs) > 1 {
		return w.narrowByDir(slugs, dir)
	}
	return slugs
}

// narrowByDir returns those slugs whose image directory is the longest suffix of the absolute path of dir. It returns
// all slugs if no image directory is a suffix.
func (w *Workspace) narrowByDir(slugs []string, dir string) []string {
	dir, _ = filepath.Abs(dir)
	best := slugs
	longest := 0
	for i, slug := range slugs {
		img := w.Image(matrix.Image(slug))
		switch {
		case !strings.HasSuffix(filepath.ToSlash(dir), "/"+img.Dir):
		case len(img.Dir) > longest:
			best = slugs[i : i+1 : i+1]
			longest = len(img.Dir)
		case len(img.Dir) == longest:
			best = append(best, slug)
		}
	}
	return best
}

// fileNameIndex maps the file names of configs to their slugs, for the images with a `fileName`.
type fileNameIndex struct {
	slugs  map[string][]string // by the name without its extension
	report diag.Report         // the faults found while indexing, which explain missing names
}

// indexFileNames builds the index on the first call and caches it. It uses a second copy of the workspace, because the
// faults of a file are reported only when it is first read, and must be reported only if its image is selected.
func (w *Workspace) indexFileNames() *fileNameIndex {
	if w.fileIndex != nil {
		return w.fileIndex
	}
	names := &fileNameIndex{slugs: map[string][]string{}}
	w.fileIndex = names
	if !slices.ContainsFunc(w.Images, func(img *Image) bool { return !img.fileName().IsNull() }) {
		return names
	}
	reopened, err := w.reopen(&names.report)
	if err != nil {
		return names
	}
	defer reopened.Close()
	for _, img := range reopened.Images {
		if img.fileName().IsNull() || img.broken || w.Image(img.Name) == nil {
			continue
		}
		for _, c := range reopened.Evaluate(img) {
			c.addTo(&names.report, c.diags...)
			for _, o := range c.Outputs {
				stem := layout.Stem(o.File)
				names.slugs[stem] = append(names.slugs[stem], o.Slug)
			}
		}
	}
	return names
}

// Knows reports whether word names an existing image or output: as an image name, a slug, or the file name of a config
// with its extension. Faults in the files that it loads go to the report.
func (w *Workspace) Knows(word string) bool {
	img := w.ImageOf(word)
	if img == nil || img.Name == word {
		return img != nil
	}
	slug := w.Slug(word)
	values := img.valuesOf(slug)
	return slices.ContainsFunc(img.expandCells(), func(c matrix.Cell) bool { return slices.Equal(c, values) }) &&
		slices.ContainsFunc(w.evaluateCells(img, []matrix.Cell{values}), func(c *Cell) bool { return c.mayHaveSlug(slug) })
}

// valuesOf returns the axis values that a slug of the image starts with. It does not check them.
func (i *Image) valuesOf(slug string) matrix.Cell {
	words := strings.Split(slug, "_")[1:]
	values := make(matrix.Cell, min(len(words), len(i.Matrix)))
	for k := range values {
		values[k] = matrix.Pair{Axis: i.Matrix[k].Name, Value: words[k]}
	}
	return values
}

// ImageOf returns the image that word belongs to, or nil. word is an image name, a slug, or the file name of a config
// with its extension.
func (w *Workspace) ImageOf(word string) *Image {
	if layout.Stem(word) != word && w.Image(word) == nil {
		if slugs := w.slugsOf(word); len(slugs) > 0 {
			word = slugs[0]
		}
	}
	return w.Image(matrix.Image(word))
}

// unknownFile makes the error about a file name that no config has, or that several have.
func (w *Workspace) unknownFile(arg Arg) diag.Diagnostic {
	if slugs := w.slugsOf(arg.Value); len(slugs) > 1 {
		return diag.New(CodeUnknownName, arg.Span,
			diag.Count(len(slugs), "config")+" have the file name `"+path.Base(arg.Value)+"`",
			"add the directory of the image, or use one of the slugs "+diag.ListAtMost(slugs, 4))
	}
	names := w.indexFileNames()
	help := "`tailor slugs` lists the cells"
	if near := diag.Nearest(layout.Stem(path.Base(arg.Value)), slices.Sorted(maps.Keys(names.slugs))); near != "" {
		help = "did you mean `" + near + path.Ext(arg.Value) + "`?"
	}
	if base := path.Base(arg.Value); base == layout.Image || base == layout.Workspace || layout.IsFragment(arg.Value) {
		help = "omit it, since tailor finds its sources itself; `tailor affected " + arg.Value + "` lists the cells that " +
			"use this file"
	} else if names.report.Errors() > 0 {
		help = "the file names of some configs are unknown because of errors; `tailor validate` shows them"
	}
	return diag.New(CodeUnknownName, arg.Span, "no config has the file name `"+arg.Value+"`", help)
}
