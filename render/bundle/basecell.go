package bundle

import (
	"path/filepath"

	"tailor/render"
)

// findRenderedBase returns a search result for the base config at name if a cell renders to that path, and nil
// otherwise. The rendered config replaces the exported file, which may be missing or out of date. Results are cached.
func (f *finder) findRenderedBase(name string) *searchResult {
	got, cached := f.renderedBases[name]
	if cached {
		return got
	}
	if r := f.renderedAt(name); r != nil {
		assets := []*Asset{{Path: name, Sum: DataSum(r.Config), Config: f.extraConfig(*r)}}
		got = &searchResult{kind: inFileField, named: []string{name}, assets: assets, digestAssets: assets}
		f.configCache[name] = parsedConfig{
			root: r.Config, mentions: f.images[r.Cell.Image].appendMentions(nil, r.Config, nil),
		}
		f.baseAssets = append(f.baseAssets, assets[0])
	}
	f.renderedBases[name] = got
	return got
}

// renderedAt returns the config that a cell renders to the bundle path name, or nil if no cell does.
func (f *finder) renderedAt(name string) *render.Rendering {
	fromRoot, _ := filepath.Rel(f.prefix, name) // both start at one root
	return f.configAt(fromRoot)
}

// extraConfig is newConfig for a cell that may be outside the selection. It sets up the cell's image first if needed.
func (f *finder) extraConfig(r render.Rendering) *Config {
	if f.images[r.Cell.Image] == nil {
		f.images[r.Cell.Image] = f.newImage(r.Cell.Image)
	}
	return new(f.newConfig(r, &workerBuffers{}))
}
