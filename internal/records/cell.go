package records

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// These follow the name of an image in the directory of its cell.
const (
	recordSuffix    = ".record"
	leftoverSuffix  = ".leftover"
	workspaceSuffix = ".workspace"
)

// Cell has the records of one slug. Its image may have had several names, and each has a record of its own.
type Cell struct {
	Images Dir
	Slug   string
}

// Cell returns the cell with a slug, which need not have been built.
func (d Dir) Cell(slug string) Cell { return Cell{d, slug} }

func (c Cell) file(name string) string { return c.Images.Join(recordDir, cellDirs, c.Slug, name) }

// Dir has the records of c.
func (c Cell) Dir() string { return c.file("") }

// BuildDir is the build directory of Image Customizer.
func (c Cell) BuildDir() string { return c.Images.Join(buildDirs, c.Slug) }

// TempDir has the staged config and the uncompressed images while a build runs.
func (c Cell) TempDir() string { return c.BuildDir() + ".tmp" }

// ScratchDirs returns those two if they exist, and the build directories of killed builds.
func (c Cell) ScratchDirs() []string {
	return pathsIn(c.Images.BuildDirs(), func(name string) bool {
		return name == c.Slug || name == filepath.Base(c.TempDir()) || strings.HasPrefix(name, c.Slug+".killed.")
	})
}

// DebugLog is written during a build whose logs are outside the directory of the images.
func (c Cell) DebugLog() string { return c.file("debug.log") }

// ArgumentsFile is where ninja writes arguments that are too long for a command.
func (c Cell) ArgumentsFile() string { return c.Images.Join(recordDir, ".arguments-"+c.Slug) }

// UnfinishedMark exists from the start of a build until c has a good image again.
func (c Cell) UnfinishedMark() string { return c.file("unfinished") }

// LeftoverMark says that the file called name is an unfinished or a replaced image.
func (c Cell) LeftoverMark(name string) string { return c.file(name + leftoverSuffix) }

// LastRecordFile has a copy of the latest record, whatever the name of its image.
func (c Cell) LastRecordFile() string { return c.Images.Join(recordDir, c.Slug) }

// RecordFile has the record of the image called name. It is empty until a build has succeeded.
func (c Cell) RecordFile(name string) string { return c.file(name + recordSuffix) }

// FilesOf returns the paths of all files that describe the image called name.
func (c Cell) FilesOf(name string) []string {
	return []string{
		c.ChecksumsFile(name), c.PartsFile(name), c.LeftoverMark(name), c.RecordFile(name), c.file(name + workspaceSuffix),
	}
}

// Record reads [Cell.RecordFile].
func (c Cell) Record(name string) Record { return Record(readText(c.RecordFile(name))) }

// LastRecord reads [Cell.LastRecordFile].
func (c Cell) LastRecord() Record { return Record(readText(c.LastRecordFile())) }

// NinjaRecord reads the copy of the record that ninja has written last.
func (c Cell) NinjaRecord() Record { return Record(readText(c.file("ninja"))) }

// Names returns the names of the images whose builds have started. An old record has no name.
func (c Cell) Names() []string { return c.namesBefore(recordSuffix) }

// Leftovers returns the names that have a [Cell.LeftoverMark].
func (c Cell) Leftovers() []string { return c.namesBefore(leftoverSuffix) }

func (c Cell) namesBefore(suffix string) (names []string) {
	for _, file := range NamesIn(c.Dir()) {
		if name, ok := strings.CutSuffix(file, suffix); ok && filepath.IsLocal(name) && name != "." && !IsBuildState(name) {
			names = append(names, name)
		}
	}
	return names
}

// Built returns those of names that have been built successfully.
func (c Cell) Built(names []string) []string {
	if c.LastRecord().IsOld() {
		return names
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return c.Record(name) == "" })
}

// Latest returns, among names, that of the last successful build and that of the image that was last asked for. The
// clones of such an image are included.
func (c Cell) Latest(names []string) []string {
	last := c.LastRecord()
	if last.IsOld() {
		return names
	}
	latest := ""
	latestTime := time.Time{}
	for _, name := range c.Built(names) {
		if c.Record(name) == last {
			latest = name
			break
		}
		if info, err := os.Stat(c.RecordFile(name)); err == nil && info.ModTime().After(latestTime) {
			latest = name
			latestTime = info.ModTime()
		}
	}
	requested := strings.TrimSuffix(readText(c.file("requested")), "\n")
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		name = WithoutCloneMark(name)
		return name != WithoutCloneMark(latest) && name != WithoutCloneMark(requested)
	})
}

// Workspace returns the path from the images to the workspace that has last used the image called name. The records of
// earlier releases do not say, so for those it is the directory above.
func (c Cell) Workspace(name string) string {
	return cmp.Or(strings.TrimSuffix(readText(c.file(name+workspaceSuffix)), "\n"), "..")
}
