package calls

import (
	"path/filepath"

	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/render"
	"tailor/render/bundle"
)

// RecordsOf returns the cell that has the records of c, and the name of its image there.
func RecordsOf(c Call) (cell records.Cell, name string) { return c.cell, filepath.Base(c.Output) }

// PartsOf returns the parts of the digest of c.
func PartsOf(c Call) records.Parts {
	base := c.config.Cell.ResolvedBase()
	parts := records.Parts{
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
