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

// Unabsorbed returns a note about the exported configs of some cells that have an edit, or "". It is for commands that
// only read the sources, and costs them one listing of each directory where nothing was exported.
func Unabsorbed(ctx context.Context, w *render.Workspace, o bundle.Options, configs iter.Seq[*bundle.Config]) string {
	recorded := sync.OnceValue(func() map[string]bundle.Entry { return Manifest(o.OutputDir) })
	var cases []*output.Case
	listed, exists := map[string]bool{}, map[string]bool{}
	for c := range configs {
		if dir := c.Cell.Image.Dir; !listed[dir] {
			listed[dir], dir = true, path.Dir(pathIn(o, c.Rendering))
			entries, _ := os.ReadDir(filepath.Join(o.OutputDir, dir))
			for _, e := range entries {
				exists[e.Name()] = exists[e.Name()] || e.Type().IsRegular()
			}
		}
		if exists[c.Output.File] {
			if k := caseOf(c, o, recorded); k != nil {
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
	return "note: the edits of " + diag.First(3, files) +
		" do not count until `tailor absorb` carries them into the sources"
}

// caseOf returns the case of a config whose file has other data than its sources and than the manifest, or nil.
func caseOf(c *bundle.Config, o bundle.Options, recorded func() map[string]bundle.Entry) *output.Case {
	k := &output.Case{Image: c.Cell.Image.Name}
	k.Drift = output.Drift{Path: pathIn(o, c.Rendering), Slug: c.Output.Slug, Config: c}
	file := filepath.Join(o.OutputDir, k.Path)
	if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && info.Size() <= yamltree.MaxFile {
		k.Text, _ = os.ReadFile(file)
	}
	if k.Text == nil || bytes.Equal(bundle.WithoutHeader(k.Text), c.Content(nil)) {
		return nil
	}
	past := recorded()[k.Path]
	if past.Knows(bundle.Sum(k.Text)) {
		return nil
	}
	there := parse(k.Text)
	if past.ConfigEntry != nil {
		k.Recorded = past.Data
		k.Evidence = output.Evidence{Listed: true, FileDiffers: true, SourcesDiffer: past.Data != c.DataSum()}
	}
	if there != nil &&
		(bundle.DataSum(there) == k.Recorded || yamltree.Equal(there, cmp.Or(c.Config, parse(c.Content(nil))))) {
		return nil
	}
	return k
}

// Manifest returns the entries of the manifest in a directory by their paths, as far as it can be read.
func Manifest(dir string) map[string]bundle.Entry {
	entries, name := map[string]bundle.Entry{}, filepath.Join(dir, bundle.ManifestName)
	if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() {
		text, _ := os.ReadFile(name)
		manifest, _ := bundle.ParseManifest(text)
		for _, e := range manifest.Files {
			entries[e.Path] = e
		}
	}
	return entries
}
