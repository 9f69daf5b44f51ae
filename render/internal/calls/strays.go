package calls

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/inputs"
)

// addStrayFiles finds the files that a user has put into the output directory, at a place where a call reads them
// although the workspace has no such file. They stay, so they are inputs. But a fresh clone lacks them, so each gets a
// warning.
func (p *Planner) addStrayFiles(calls []Call, b *bundle.Bundle, report *diag.Report) {
	if b.Overlaps { // the sources are in the output directory
		return
	}
	var sideDirs []string
	for _, c := range calls {
		sideDirs = append(sideDirs, c.sideDirs...)
	}
	listed := sync.OnceValue(p.manifestHashes)
	found := map[string][]string{} // by place
	for i := range calls {
		c := &calls[i]
		for _, place := range c.config.OpenPlaces() {
			if _, known := found[place]; !known {
				found[place] = p.unknownFiles(place, b, listed)
			}
			for _, name := range found[place] {
				file := relpath.Arg(p.options.Configs, name)
				isSide := slices.ContainsFunc(sideDirs, func(dir string) bool { return relpath.IsWithin(file, dir) })
				if isSide || isInput(c.inputs, file) {
					continue
				}
				c.inputs.Files = append(c.inputs.Files, inputs.Input{Kind: inputs.Stray, Name: name, Path: file})
				report.AddIn(c.Slug, diag.Warn(render.CodeNotReplaced, source.NewOutputPath(file).Whole(),
					"`"+file+"` is not in the workspace, but the build will read it", "remove it, or move it to the sources"))
			}
		}
	}
}

// isInput reports whether the file name is in list already, or is a copy of what is.
func isInput(list inputs.List, name string) bool {
	return slices.ContainsFunc(list.Files, func(in inputs.Input) bool {
		return in.Path == name || in.Copy != "" && in.AtCopy().Contains(name)
	})
}

// unknownFiles returns the bundle paths of the files at or below place in the output directory that the workspace does
// not have. It leaves out those that the next render will remove. listed returns the hashes of the manifest.
func (p *Planner) unknownFiles(place string, b *bundle.Bundle, listed func() map[string]string) (names []string) {
	out := os.DirFS(p.options.Configs)
	// The callback never fails, so neither does WalkDir.
	_ = fs.WalkDir(out, place, func(name string, d fs.DirEntry, err error) error {
		_, isSource := slices.BinarySearch(b.Files, name)
		if err != nil || !d.Type().IsRegular() || isSource || strings.ContainsFunc(name, breaksLine) ||
			strings.HasPrefix(path.Base(name), bundle.Reserved) {
			return nil //nolint:nilerr // what cannot be read is skipped
		}
		if sum, ok := listed()[name]; ok {
			if text, _ := fs.ReadFile(out, name); sum == "" || bundle.Sum(text) == sum {
				return nil
			}
		}
		names = append(names, name)
		return nil
	})
	return names
}

// manifestHashes returns the hash of each asset that the manifest lists, and "" for its other files.
func (p *Planner) manifestHashes() map[string]string {
	sums := map[string]string{}
	for _, e := range manifestEntries(filepath.Join(p.options.Configs, bundle.ManifestName)) {
		sums[e.Path] = ""
		if e.Kind == bundle.KindAsset && !e.Generated {
			sums[e.Path] = e.SHA256
		}
	}
	return sums
}
