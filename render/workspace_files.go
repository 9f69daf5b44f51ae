package render

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/internal/yamltree"
)

// files reads the files of a workspace. It reads and parses each YAML file once, and records which directories were
// searched. Its root keeps all paths inside the workspace, including the targets of symbolic links.
type files struct {
	fs.FS // root

	root     view.Root
	byPath   map[string]*cachedFile
	included map[view.ID]*cachedFile // included files by identity, to detect links
	searched map[string]bool         // directories: true if listed, false if only probed for image.yaml
}

// cachedFile is the result of reading one file of the workspace.
type cachedFile struct {
	file  *source.File
	parse func() (*yamltree.Node, []diag.Diagnostic) // memoized; meaningful only if err is nil
	info  fs.FileInfo
	err   error // the file could not be read
}

// ReadDir lists a directory and records it as an input.
func (f *files) ReadDir(name string) ([]fs.DirEntry, error) {
	f.searched[name] = true
	return f.root.ReadDir(name)
}

// Stat follows links inside of the workspace.
func (f *files) Stat(name string) (fs.FileInfo, error) { return f.root.Stat(name) }

// load returns the file at name, a path from the root, and reads it on first use. A read error is stored in the result.
func (f *files) load(name string) *cachedFile {
	name = path.Clean(name)
	doc := f.byPath[name]
	if doc == nil {
		raw, info, err := f.read(name)
		doc = &cachedFile{file: source.New(name, raw), info: info, err: err}
		doc.parse = sync.OnceValues(func() (*yamltree.Node, []diag.Diagnostic) { return yamltree.Parse(doc.file) })
		f.byPath[name] = doc
	}
	return doc
}

// loadIncluded works like load, but returns the same result for all paths that lead to one file through links.
func (f *files) loadIncluded(name string) *cachedFile {
	doc := f.load(name)
	if doc.err != nil {
		return doc
	}
	id := view.IDOf(doc.info)
	f.included[id] = cmp.Or(f.included[id], doc)
	return f.included[id]
}

// read reads a regular file without caching it. It reads up to one byte more than [yamltree.MaxFile], so that the
// parser can report a file that is too large.
func (f *files) read(name string) ([]byte, fs.FileInfo, error) {
	file, err := f.root.Open(name)
	if err != nil {
		return nil, nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	switch {
	case err != nil:
		return nil, nil, err
	case info.IsDir():
		return nil, nil, errors.New("it is a directory")
	case !info.Mode().IsRegular():
		return nil, nil, errors.New("it is not a regular file")
	}
	raw, err := io.ReadAll(io.LimitReader(file, yamltree.MaxFile+1))
	return raw, info, err
}

// readFault makes the error about a file that cannot be read.
func readFault(name string, err error) diag.Diagnostic {
	cause := diag.Cause(err)
	help := ""
	if Escapes(err) {
		cause = "it is outside the workspace"
		help = "move the file into the workspace, because tailor does not follow absolute links or links that leave it"
	}
	return diag.New(CodeRead, source.NewPath(name).Whole(), fmt.Sprintf("cannot read `%s`: %s", name, cause), help)
}

// loadYAML reads and parses the file at name, a path from the root, and reports its faults. ok is false after an error.
func (w *Workspace) loadYAML(name string) (root *yamltree.Node, file *source.File, ok bool) {
	doc := w.load(name)
	if doc.err != nil {
		w.report.Add(readFault(name, doc.err))
		return nil, doc.file, false
	}
	root, faults := doc.parse()
	w.report.Add(faults...)
	return root, doc.file, !hasError(faults)
}

// Info describes a file that was read, by its path from the root. It returns nil for any other file.
func (f *files) Info(name string) fs.FileInfo {
	if doc := f.byPath[path.Clean(name)]; doc != nil {
		return doc.info
	}
	return nil
}

// File returns a file of the workspace that was read, by its slash-separated path from the root; nil for another one.
func (f *files) File(name string) *source.File {
	if doc := f.byPath[path.Clean(name)]; doc != nil && doc.err == nil {
		return doc.file
	}
	return nil
}

// Inputs returns the files that were read and the directories that were listed so far, sorted, as paths from the root.
// The result of a run can change only if one of them changes. candidates are directories that were only probed for an
// image.yaml; they affect the result only if one appears.
func (f *files) Inputs() (files, dirs, candidates []string) {
	for name, doc := range f.byPath {
		if doc.err == nil {
			files = append(files, name)
		}
	}
	for name, listed := range f.searched {
		if listed {
			dirs = append(dirs, name)
		} else {
			candidates = append(candidates, name)
		}
	}
	slices.Sort(files)
	slices.Sort(dirs)
	slices.Sort(candidates)
	return files, dirs, candidates
}

// Sources returns tailor.yaml, all image definitions and all fragments, as paths from the root. Included files are not
// among them.
func (w *Workspace) Sources() []string {
	out := []string{w.marker}
	for _, img := range w.Images {
		out = append(out, img.Path)
		for _, f := range img.Fragments {
			out = append(out, path.Join(img.Dir, f.Path))
		}
	}
	return out
}
