package calls

import (
	"os"
	"path/filepath"
	"strings"

	"tailor/internal/layout"
	"tailor/render"
	"tailor/render/bundle"
)

// This file knows where the script keeps the results and records of builds. docs/internals/builds.md describes them.

// PreviousImage returns the path at which the last good image is kept while a build of image runs or has failed.
func PreviousImage(image string) string {
	return argPath(filepath.Dir(image), layout.PreviousPrefix+filepath.Base(image))
}

// RecordOf returns the path of the record for the image of c. Its first word is the digest that the image was built
// from.
func RecordOf(l *List, c Call) string {
	return argPath(l.options.Images, layout.BuildRecords, layout.CellRecords, c.Slug,
		filepath.Base(c.Output)+layout.RecordSuffix)
}

// DigestParts are the hashes that a digest is made from, apart from some settings.
type DigestParts struct {
	Digest  string            `json:"digest"` // first, so that it can be read without the rest
	Config  string            `json:"config"`
	Base    string            `json:"base"`
	Files   map[string]string `json:"files"`
	Parents map[string]string `json:"parents"`
}

// PartsOf returns the parts of the digest of c.
func PartsOf(c Call) DigestParts {
	base := c.config.Cell.ResolvedBase()
	parts := DigestParts{
		Digest: c.Digest, Config: c.config.DataSum(), Base: base.Path + base.Image + base.Cell,
		Files: map[string]string{}, Parents: map[string]string{},
	}
	for a := range c.config.Inputs() {
		parts.Files[a.Path] = a.Sum
		if a.Mode&0o100 != 0 {
			parts.Files[a.Path] += " executable"
		}
	}
	for _, parent := range c.config.MadeFrom() {
		parts.Parents[parent.Output.Slug] = parent.Digest
	}
	return parts
}

// WorkspacePath returns the absolute path by which the records tell workspaces apart. That is the root, unless
// `--manifest` has named a file with a name of its own.
func WorkspacePath(w *render.Workspace) string {
	root := render.WithoutLinks(w.Dir())
	if w.Marker() == layout.Workspace || w.Marker() == layout.Image {
		return root
	}
	return filepath.Join(root, w.Marker())
}

// ConfigOf returns the config that c builds, with its cell and its output.
func ConfigOf(c Call) *bundle.Config { return c.config }

// lastRecord returns the path of the record of the last build of the cell, whatever the name of its image was.
func (l *List) lastRecord(c Call) string {
	return argPath(l.options.Images, layout.BuildRecords, c.Slug)
}

// lastBuildHad reports whether that record lists the input called name, or a file in it.
func (l *List) lastBuildHad(c Call, name string) bool {
	text, _ := os.ReadFile(l.lastRecord(c)) // there may have been no build
	for line := range strings.SplitSeq(string(text), "\n") {
		const columns = 3 // the heading, the value and the name
		if fields := strings.SplitN(line, " ", columns); len(fields) == columns && fields[0] != "absent" &&
			(fields[2] == name || strings.HasPrefix(fields[2], name+"/")) {
			return true
		}
	}
	return false
}
