package build

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/render"
)

// This file reads what the builds in a directory of images have recorded. docs/internals/builds.md lists the files.

// recordedCell is a cell that has been built, or whose build has at least started.
type recordedCell struct {
	slug       string
	dir        string   // has its records
	lastRecord string   // the path of the copy of its latest record
	names      []string // of its images, apart from those of other workspaces
	isShared   bool     // other workspaces have images of a cell with this slug
	leftovers  []string // the names of its unfinished and replaced images
}

// RecordedSlugs returns the sorted slugs that have records in the directory images.
func RecordedSlugs(images string) []string {
	records := filepath.Join(images, layout.BuildRecords)
	slugs := namesIn(filepath.Join(records, layout.CellRecords))
	startsWithDigest := regexp.MustCompile(`^[0-9a-f]{64}\s`).MatchString
	for _, name := range namesIn(records) { // earlier releases wrote only these
		if !slices.Contains(slugs, name) && startsWithDigest(readText(filepath.Join(records, name))) {
			slugs = append(slugs, name)
		}
	}
	slices.Sort(slugs)
	return slugs
}

// namesIn returns the sorted names in a directory, which may be missing.
func namesIn(dir string) []string {
	entries, _ := os.ReadDir(dir)
	names := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.Name()
	}
	return names
}

// readCell reads the records of slug. A record of an earlier release has only the digest of its image, so oldName must
// find the name from that, or return "".
func readCell(images, slug string, oldName func(slug, digest string) string) recordedCell {
	records := filepath.Join(images, layout.BuildRecords)
	c := recordedCell{
		slug: slug, dir: filepath.Join(records, layout.CellRecords, slug), lastRecord: filepath.Join(records, slug),
	}
	isImageName := func(name string) bool { return filepath.IsLocal(name) && name != "." && !layout.IsBuildState(name) }
	for _, file := range namesIn(c.dir) {
		if name, ok := strings.CutSuffix(file, layout.RecordSuffix); ok && isImageName(name) {
			c.names = append(c.names, name)
		} else if name, ok := strings.CutSuffix(file, layout.LeftoverSuffix); ok && isImageName(name) {
			c.leftovers = append(c.leftovers, name)
		}
	}
	if c.hasOldRecord() {
		name := oldName(slug, strings.Fields(readText(c.lastRecord))[0])
		if name != "" && !slices.Contains(c.names, name) {
			c.names = append(c.names, name)
		}
	}
	return c
}

// file returns the path of the file for the image called name that ends in suffix.
func (c recordedCell) file(name, suffix string) string { return filepath.Join(c.dir, name+suffix) }

// hasOldRecord reports whether an earlier release has written the last record.
func (c recordedCell) hasOldRecord() bool {
	text := readText(c.lastRecord)
	return strings.TrimSpace(text) != "" && !strings.Contains(text, "\nformat ")
}

// builtNames returns the names of the images that have been built successfully.
func (c recordedCell) builtNames() []string {
	return slices.DeleteFunc(slices.Clone(c.names), func(name string) bool {
		return readText(c.file(name, layout.RecordSuffix)) == "" && !c.hasOldRecord()
	})
}

// latestNames returns the name of the last successful build, and that of the image that was last asked for.
// The clones of such an image are included.
func (c recordedCell) latestNames() []string {
	if c.hasOldRecord() {
		return c.names
	}
	latest := ""
	latestTime := time.Time{}
	lastText := readText(c.lastRecord)
	for _, name := range c.builtNames() {
		record := c.file(name, layout.RecordSuffix)
		if readText(record) == lastText {
			latest = name
			break
		}
		if info, err := os.Stat(record); err == nil && info.ModTime().After(latestTime) {
			latest = name
			latestTime = info.ModTime()
		}
	}
	requested := strings.TrimSuffix(readText(filepath.Join(c.dir, layout.RequestRecord)), "\n")
	return slices.DeleteFunc(slices.Clone(c.names), func(name string) bool {
		name = layout.WithoutCloneMark(name)
		return name != layout.WithoutCloneMark(latest) && name != layout.WithoutCloneMark(requested)
	})
}

// workspaceOf returns the absolute path of the workspace that has last used the image called name. The
// records of earlier releases do not say, so for those it is the directory above the images.
func (c recordedCell) workspaceOf(images, name string) string {
	path := cmp.Or(strings.TrimSuffix(readText(c.file(name, layout.WorkspaceSuffix)), "\n"), "..")
	return filepath.Join(render.WithoutLinks(images), path)
}

// isWorkspace reports whether path, a result of workspaceOf, still is a workspace.
func isWorkspace(path string) bool {
	if !relpath.IsDir(path) {
		return exists(path)
	}
	return exists(filepath.Join(path, layout.Workspace)) || exists(filepath.Join(path, layout.Image))
}
