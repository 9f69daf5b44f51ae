package build

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"tailor/internal/layout"
	"tailor/render"
)

// This file reads what the builds in a directory of images have recorded. docs/internals/builds.md lists the files.

// recordedCell is a cell that has been built, or whose build has at least started.
type recordedCell struct {
	slug       string
	dir        string   // has its records
	lastRecord string   // the path of the copy of its latest record
	names      []string // of its images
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

// readCell reads the records of slug. A record of an earlier release does not name its image, so that is assumed to be
// called usualName.
func readCell(images, slug, usualName string) recordedCell {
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
	if c.hasOldRecord() && !slices.Contains(c.names, usualName) {
		c.names = append(c.names, usualName)
	}
	return c
}

// file returns the path of the file for the image called name that ends in suffix.
func (c recordedCell) file(name, suffix string) string { return filepath.Join(c.dir, name+suffix) }

// hasOldRecord reports whether an earlier release has written the last record.
func (c recordedCell) hasOldRecord() bool {
	text := readText(c.lastRecord)
	return text != "" && !strings.Contains(text, "\nformat ")
}

// builtNames returns the names of the images that have been built successfully.
func (c recordedCell) builtNames() []string {
	return slices.DeleteFunc(slices.Clone(c.names), func(name string) bool {
		return readText(c.file(name, layout.RecordSuffix)) == "" && !c.hasOldRecord()
	})
}

// latestNames returns the name of the last successful build, and that of the image that was last asked for.
func (c recordedCell) latestNames() []string {
	if c.hasOldRecord() {
		return c.names
	}
	latest, latestTime, lastText := "", time.Time{}, readText(c.lastRecord)
	for _, name := range c.builtNames() {
		record := c.file(name, layout.RecordSuffix)
		if readText(record) == lastText {
			latest = name
			break
		}
		if info, err := os.Stat(record); err == nil && info.ModTime().After(latestTime) {
			latest, latestTime = name, info.ModTime()
		}
	}
	return []string{latest, strings.TrimSuffix(readText(filepath.Join(c.dir, layout.RequestRecord)), "\n")}
}

// otherWorkspace returns the workspace that has built the cell, if that exists and is not the one at root. Several
// workspaces may share a directory of images.
func (c recordedCell) otherWorkspace(images, root string) string {
	path := strings.TrimSuffix(readText(filepath.Join(c.dir, layout.WorkspaceRecord)), "\n")
	if path == "" {
		path = ".."
	}
	dir := render.WithoutLinks(filepath.Join(render.WithoutLinks(images), path))
	isWorkspace := exists(filepath.Join(dir, layout.Workspace)) || exists(filepath.Join(dir, layout.Image))
	if !isWorkspace || dir == render.WithoutLinks(root) {
		return ""
	}
	return dir
}
