// Package records knows what builds keep in the directory of the images: the paths, the syntax of the records, and
// which file belongs to which cell and workspace. It only reads. The build script writes the records, and has the same
// names.
//
//	for _, cell := range records.Dir("artifacts").Cells() {
//		fmt.Println(cell.Slug, cell.Latest(cell.Names()))
//	}
//
// docs/internals/builds.md describes the files.
package records

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/relpath"
)

const (
	buildDirs      = ".build"
	baseCache      = ".cache"
	logDir         = ".logs"
	recordDir      = ".done"
	cellDirs       = ".cells" // in recordDir, like the next two
	sumCache       = ".sums"
	fetchedPrefix  = ".fetched-"
	previousPrefix = ".previous-"
)

// IgnoreAll is the text of the .gitignore in a directory of images that tailor has created.
const IgnoreAll = "*\n"

// Dir is the path of a directory of images.
type Dir string

// Join returns the path of a file in d, such as an image.
func (d Dir) Join(names ...string) string { return relpath.Arg(string(d), filepath.Join(names...)) }

// BuildDirs has the build directory of each slug, so that builds can run at once.
func (d Dir) BuildDirs() string { return d.Join(buildDirs) }

// BaseCache has the base images from registries.
func (d Dir) BaseCache() string { return d.Join(baseCache) }

// Logs has the logs, unless `--log-dir` names another directory.
func (d Dir) Logs() string { return d.Join(logDir) }

// Records has the records and the locks.
func (d Dir) Records() string { return d.Join(recordDir) }

// CellDirs has the directory of each [Cell].
func (d Dir) CellDirs() string { return d.Join(recordDir, cellDirs) }

// CleanLock is shared by builds, and `tailor clean` holds it alone.
func (d Dir) CleanLock() string { return d.Join(recordDir, ".clean-lock") }

// CacheLock guards [Dir.BaseCache], and exists once a build has used that.
func (d Dir) CacheLock() string { return d.Join(recordDir, ".cache-lock") }

// FetchedMark says by its time when a base image was downloaded.
func (d Dir) FetchedMark(id string) string { return d.Join(recordDir, fetchedPrefix+id) }

// NinjaScript is where ninja writes the build script.
func (d Dir) NinjaScript() string { return d.Join(recordDir, ".build-image.sh") }

// SharedCaches returns the cache of checksums and the marks of all downloads.
func (d Dir) SharedCaches() []string {
	return pathsIn(d.Records(), func(name string) bool {
		return name == sumCache || strings.HasPrefix(name, fetchedPrefix)
	})
}

// CachedSums returns the files that cache the checksums of the image called name.
func (d Dir) CachedSums(name string) []string {
	return pathsIn(d.Join(recordDir, sumCache), func(entry string) bool { // it is a path, with `%` for the slashes
		return slices.Contains(strings.Split(strings.TrimSuffix(entry, ".lock"), "%"), name)
	})
}

// Cells returns the cells whose builds have at least started, sorted by slug.
func (d Dir) Cells() []Cell {
	slugs := NamesIn(d.CellDirs())
	for _, name := range NamesIn(d.Records()) { // earlier releases wrote only these
		if !slices.Contains(slugs, name) && d.Cell(name).LastRecord().Exists() {
			slugs = append(slugs, name)
		}
	}
	slices.Sort(slugs)
	cells := make([]Cell, len(slugs))
	for i, slug := range slugs {
		cells[i] = d.Cell(slug)
	}
	return cells
}

// ImagesIn returns the slugs of the images that were built into dir, by the names of their files.
func ImagesIn(files fs.FS, dir string) map[string]string {
	cells := path.Join(dir, recordDir, cellDirs)
	entries, _ := fs.ReadDir(files, cells) // most directories have none
	slugs := make(map[string]string, len(entries))
	for _, cell := range entries {
		inCell, _ := fs.ReadDir(files, path.Join(cells, cell.Name()))
		for _, file := range inCell {
			if name, ok := strings.CutSuffix(file.Name(), recordSuffix); ok {
				slugs[name] = cell.Name()
			}
		}
	}
	return slugs
}

// ImageAround returns the recorded image that is or contains the file name, with its slug. That may be a last good
// image. Both are "" if there is none.
func ImageAround(files fs.FS, name string) (image, slug string) {
	for ; name != path.Dir(name); name = path.Dir(name) {
		if slug := ImagesIn(files, path.Dir(name))[strings.TrimPrefix(path.Base(name), previousPrefix)]; slug != "" {
			return name, slug
		}
	}
	return "", ""
}

// NamesIn returns the sorted names in a directory, which may be missing.
func NamesIn(dir string) []string {
	entries, _ := os.ReadDir(dir)
	names := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.Name()
	}
	return names
}

// pathsIn returns the paths of the entries of dir whose names are wanted.
func pathsIn(dir string, isWanted func(name string) bool) []string {
	return relpath.JoinAll(dir, slices.DeleteFunc(NamesIn(dir), func(name string) bool { return !isWanted(name) }))
}

// readText returns the content of a file, or "" if it cannot be read.
func readText(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}
