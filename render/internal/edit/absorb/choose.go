package absorb

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/exported"
	"tailor/render/output"
)

// Export is a directory of exported configs.
type Export struct {
	Workspace *render.Workspace
	// Dir is a path from the current directory.
	Dir    string
	Drifts []output.Drift
	Review *exported.Review
	// Force absorbs a named config even if its sources have changed too, or may have.
	Force bool
}

// Choice has the configs to absorb.
type Choice struct {
	Files []File
	// Forgotten are the slugs of named configs whose file and cell are both gone, but that the manifest still lists.
	Forgotten []string
	// Others are the new and deleted configs that were not named.
	Others []string
	// Outdated are the configs that are left alone because only their sources changed.
	Outdated []string
	// Merged has the new text of each config whose sources changed too, keyed by its path in the export directory.
	Merged map[string][]byte
	// Examined has the configs that were compared with their sources, with the same keys as Merged. The value is true
	// if the config is to be absorbed.
	Examined map[string]bool
	// Hint says that the directory has no configs at all, or is "".
	Hint string
}

// chooser is the state of [Export.Choose].
type chooser struct {
	Export
	Choice

	manifest map[string]bundle.Entry // the manifest entries, by path in the export directory
	hasNames bool                    // the user has named configs
}

// Choose returns the named configs, or without names those that were edited. The error joins diagnostics.
func (e Export) Choose(names []render.Arg) (Choice, error) {
	c := chooser{Export: e, manifest: exported.ManifestEntries(e.Dir), hasNames: len(names) > 0}
	c.Merged = map[string][]byte{}
	c.Examined = map[string]bool{}
	if len(c.manifest) == 0 && !slices.ContainsFunc(e.Drifts, exists) {
		c.Hint = "no configs were exported to `" + diag.Clean(e.Dir) + "`: " + exportFirst
	}
	var errs []error
	drifts := map[string]output.Drift{}
	seen := map[string]bool{}
	for _, d := range e.Drifts {
		drifts[d.Path] = d
		if len(names) == 0 {
			errs = append(errs, c.chooseUnnamed(d))
		}
	}
	if len(names) == 0 {
		errs = append(errs, diag.Join(c.Review.OrphanConflicts()))
	}
	for _, arg := range names {
		full := filepath.Join(render.WithoutLinks(filepath.Dir(arg.Value)), filepath.Base(arg.Value))
		name := filepath.ToSlash(relpath.Local(render.WithoutLinks(e.Dir), full))
		switch d := drifts[name]; {
		case seen[full]:
		case d.Config != nil:
			errs = append(errs, c.chooseConfig(d))
		default:
			errs = append(errs, c.chooseUnknown(arg, name, d.State == output.NoCell))
		}
		seen[full] = true
	}
	return c.Choice, errors.Join(errs...)
}

func exists(d output.Drift) bool { return d.Text != nil }

func (c *chooser) file(d output.Drift) File {
	return File{Path: c.Review.DisplayPath(d.Path), Text: d.Text, Slug: d.Slug}
}

// chooseUnnamed handles the config d when the user named no files. New and deleted configs are only listed in Others.
func (c *chooser) chooseUnnamed(d output.Drift) error {
	switch f := c.file(d); d.State {
	case output.FileEdited, output.BothChanged, output.InSync, output.SourcesChanged:
		return c.chooseConfig(d)
	case output.FileDeleted, output.NoCell:
		c.Others = append(c.Others, f.Path)
	case output.Unrecorded:
		if fault := c.Review.Conflict(c.Review.FindingFor(d.Path), false); fault != nil {
			return fault
		}
		return c.chooseConfig(d) // it is no YAML, which Run reports
	default:
	}
	return nil
}

// chooseConfig handles the config of an existing cell. It adds d to Files if it was edited or deleted, and to Outdated
// if only its sources changed. It returns an error if both changed and conflict, unless Force is set.
func (c *chooser) chooseConfig(d output.Drift) error {
	f := c.file(d)
	if d.Text == nil {
		c.Files = append(c.Files, f)
		return c.checkDeleted(d)
	}
	f.added, f.dropped = c.editedComments(d)
	switch found := c.Review.FindingFor(d.Path); {
	case d.State == output.InSync && len(f.added)+len(f.dropped) == 0:
		c.Examined[d.Path] = false
		return nil
	case d.State == output.SourcesChanged && !c.Force && len(f.added)+len(f.dropped) > 0:
		f.merged = c.Review.UpdatedText(found)
		c.Merged[d.Path] = f.merged
	case d.State == output.SourcesChanged && !c.Force:
		c.Outdated = append(c.Outdated, f.Path)
		return nil
	case d.State == output.BothChanged || d.State == output.Unrecorded:
		if fault := c.Review.Conflict(found, c.hasNames); fault != nil && !c.Force && d.State == output.BothChanged {
			return fault
		}
		if text := c.Review.MergedText(found); !bytes.Equal(text, d.Text) {
			f.merged = text
			c.Merged[d.Path] = text
		}
	}
	c.Files = append(c.Files, f)
	c.Examined[d.Path] = true
	return nil
}

// chooseUnknown handles a named file that no cell renders, which is normally a new config. name is its path in the
// export directory, or "" if it is outside. isConfig says that the file is already known to be a config.
func (c *chooser) chooseUnknown(arg render.Arg, name string, isConfig bool) error {
	f := File{Path: filepath.Clean(arg.Value), Images: c.imagesIn(path.Dir(name))}
	fail := func(what, help string) error {
		d := diag.New(CodeNoConfig, arg.Span, "`"+arg.Value+"` "+what, help)
		return &d
	}
	info, err := os.Stat(f.Path)
	switch past := c.manifest[name]; {
	case errors.Is(err, fs.ErrNotExist) && past.ConfigEntry != nil:
		c.Forgotten = append(c.Forgotten, past.Slug)
		return nil
	case err != nil:
		return fail("is not the config of a cell: "+diag.Cause(err), c.suggest(f.Path))
	case !info.Mode().IsRegular() || info.Size() > yamltree.MaxFile:
		return fail("is not a config", "name only configs, or omit the files to absorb all edited configs")
	case c.Workspace.File(filepath.ToSlash(c.FromRoot(f.Path))) != nil:
		return nil // a source, as in `tailor absorb *.yaml`
	case name == "" || len(f.Images) == 0:
		return fail("is not in a directory with exported configs", "turn it into an image with `"+
			shell.Join([]string{"tailor", "import", f.Path})+"`, or use `--output-dir` to say where it was exported")
	case !isConfig && !c.Force && (past.ConfigEntry != nil || c.Review.FindingFor(name) != nil):
		return fail("was exported for a cell that the sources no longer export",
			"delete the file, or restore the cell with `"+c.Review.ForceCommand("absorb", f.Path)+"`")
	}
	c.Examined[name] = true
	return c.addNewConfig(f, isConfig || c.Review.FindingFor(name) != nil)
}

// addNewConfig reads f and adds it to Files. Unless isConfig is set, f must have a top-level key of Image Customizer.
func (c *chooser) addNewConfig(f File, isConfig bool) (err error) {
	if f.Text, err = os.ReadFile(f.Path); err != nil {
		return f.fault(render.CodeRead, "cannot read `"+f.Path+"`: "+diag.Cause(err), "")
	}
	if root, _ := yamltree.Parse(source.New("", f.Text)); root != nil && // Run reports bad YAML
		!isConfig && !slices.ContainsFunc(root.Keys(), ic.IsSection) {
		return f.fault(CodeNoConfig, "`"+f.Path+"` does not resemble the exported configs", "remove it from the command")
	}
	c.Files = append(c.Files, f)
	return nil
}

// imagesIn returns the names of the images with configs in a directory of the export.
func (c *chooser) imagesIn(dir string) []string {
	var out []string
	for _, d := range c.Drifts {
		if d.Config != nil && path.Dir(d.Path) == dir {
			out = append(out, d.Config.Cell.Image.Name)
		}
	}
	return slices.Compact(out)
}

func (c *chooser) suggest(typed string) string {
	all := make([]string, len(c.Drifts))
	for i, d := range c.Drifts {
		all[i] = c.file(d).Path
	}
	return diag.Suggest(typed, all, "name an exported config, or the directory of the configs with `--output-dir`")
}

// FromRoot turns a path from the current directory into one from the root of the workspace.
func (e Export) FromRoot(name string) string {
	if rel, err := filepath.Rel(render.WithoutLinks(e.Workspace.Dir()), render.WithoutLinks(name)); err == nil {
		return rel
	}
	return name
}

// editedComments returns the comments that the user added to and removed from the config d. There are none if the file
// is exactly as an export wrote it.
func (c *chooser) editedComments(d output.Drift) (added, dropped []string) {
	if past := c.manifest[d.Path]; past.SHA256 == bundle.Sum(d.Text) && past.Old == "" {
		return nil, nil
	}
	return c.Review.CommentChanges(d)
}
