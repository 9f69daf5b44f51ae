package exported

import (
	"bytes"
	"cmp"
	"context"
	"iter"
	"os"
	"path"
	"path/filepath"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/output"
)

// UnabsorbedNote returns a note that names those configs whose exported files have edits that are not absorbed, or "".
// It is for commands that only read the sources. If nothing was exported, it costs one listing of each directory.
func UnabsorbedNote(
	ctx context.Context, w *render.Workspace, o bundle.Options, configs iter.Seq[*bundle.Config],
) string {
	recorded := sync.OnceValue(func() map[string]bundle.Entry { return ManifestEntries(o.OutputDir) })
	var cases []*output.Case
	listed := map[string]bool{}
	exists := map[string]bool{}
	for c := range configs {
		if dir := c.Cell.Image.Dir; !listed[dir] {
			listed[dir] = true
			dir = path.Dir(exportPath(o, c.Rendering))
			entries, _ := os.ReadDir(filepath.Join(o.OutputDir, dir))
			for _, e := range entries {
				exists[e.Name()] = exists[e.Name()] || e.Type().IsRegular()
			}
		}
		if exists[c.Output.File] {
			if k := caseIfEdited(c, o, recorded); k != nil {
				cases = append(cases, k)
			}
		}
	}
	if len(cases) == 0 {
		return ""
	}
	r := New(ctx, w, o, ForAbsorb)
	defer r.Close()
	r.judge(cases)
	var files []string
	for _, k := range cases {
		if k.State == output.FileEdited || k.State == output.BothChanged {
			files = append(files, diag.Clean(filepath.Join(r.dir, k.Path)))
		}
	}
	if files == nil {
		return ""
	}
	return "note: the edits in " + diag.JoinFirst(3, files) + " have no effect until you apply them to the sources " +
		"with `tailor absorb`"
}

// caseIfEdited returns a case for c if the data of its exported file matches neither its sources nor the manifest, and
// otherwise nil. recorded returns the entries of the manifest.
func caseIfEdited(c *bundle.Config, o bundle.Options, recorded func() map[string]bundle.Entry) *output.Case {
	k := &output.Case{Image: c.Cell.Image.Name}
	k.Drift = output.Drift{Path: exportPath(o, c.Rendering), Slug: c.Output.Slug, Config: c}
	file := filepath.Join(o.OutputDir, k.Path)
	if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && info.Size() <= yamltree.MaxFile {
		k.Text, _ = os.ReadFile(file)
	}
	if k.Text == nil || bytes.Equal(bundle.WithoutHeader(k.Text), c.Content(nil)) {
		return nil
	}
	prev := recorded()[k.Path]
	if prev.Knows(bundle.Sum(k.Text)) {
		return nil
	}
	existing := parse(k.Text)
	if prev.ConfigEntry != nil {
		k.Recorded = prev.Data
		k.Evidence = output.Evidence{Listed: true, FileDiffers: true, SourcesDiffer: prev.Data != c.DataSum()}
	}
	if existing != nil &&
		(bundle.DataSum(existing) == k.Recorded || yamltree.Equal(existing, cmp.Or(c.Config, parse(c.Content(nil))))) {
		return nil
	}
	return k
}

// ManifestEntries returns the entries of the manifest in dir by path. The map is empty if the manifest is missing or
// invalid.
func ManifestEntries(dir string) map[string]bundle.Entry {
	entries := map[string]bundle.Entry{}
	name := filepath.Join(dir, bundle.ManifestName)
	if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() {
		text, _ := os.ReadFile(name)
		manifest, _ := bundle.ParseManifest(text)
		for _, e := range manifest.Files {
			entries[e.Path] = e
		}
	}
	return entries
}
