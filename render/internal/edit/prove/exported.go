package prove

import (
	"maps"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// checkExportDir looks at the configs as they lie side by side in `export.outputDir`. Image Customizer finds base
// configs there that no bundle has, because a bundle follows paths from the directory of the image.
func (p *proof) checkExportDir() {
	before, after := p.before.exported(), p.after.exported()
	for _, name := range slices.Sorted(maps.Keys(after)) {
		c := after[name]
		ic.Chain(name, func(base string) *yamltree.Node {
			was, now := before[base], after[base]
			switch shown := path.Join(p.after.w.Settings.ExportDir, path.Base(base)); {
			case was == nil || base == name || baseConfig(c, was.Path) != nil:
			case now == nil:
				p.loseConfig(c, shown)
			case was.Digest != now.Digest:
				p.reach(c, shown)
			}
			if now == nil {
				return nil
			}
			return now.Config
		})
	}
}

// exported returns the configs in `export.outputDir` by their absolute paths, or none without that setting.
func (s *snapshot) exported() map[string]*bundle.Config {
	if s.w.Settings.ExportDir == "" {
		return nil
	}
	all, dir := map[string]*bundle.Config{}, relpath.Resolve(s.w.Dir(), s.w.Settings.ExportDir)
	images := s.w.Settings.ExportImages
	for i, c := range s.Configs {
		if images == nil || slices.ContainsFunc(images, func(a render.Arg) bool { return a.Value == c.Cell.Image.Name }) {
			all[path.Join(dir, c.Output.File)] = &s.Configs[i]
		}
	}
	return all
}

// loseConfig handles a cell that reads a config which no cell makes any more.
func (p *proof) loseConfig(c *bundle.Config, name string) {
	if p.Adds {
		p.note("left to fix: %s reads %s, which no cell makes now", c.Output.Slug, p.set.Shown(name))
	} else {
		p.refuseLoss(c, name)
	}
}

// checkStaleConfigs finds the cells that read an exported config which no cell makes any more. The file is still there,
// but the next export removes it.
func (p *proof) checkStaleConfigs() {
	stale := map[string]bool{}
	for _, c := range p.before.Configs {
		stale[filepath.Join(p.before.Dir, c.Path)] = true
	}
	for _, c := range p.after.Configs {
		delete(stale, filepath.Join(p.after.Dir, c.Path))
	}
	isStale := func(a *bundle.Asset) bool { return len(stale) > 0 && stale[p.after.target(a.Path)] }
	var filter bundle.InputFilter
	for i := range p.after.Configs {
		if c := &p.after.Configs[i]; filter.Has(c, isStale) {
			inputs := slices.Collect(c.Inputs())
			p.loseConfig(c, p.after.fromRoot(inputs[slices.IndexFunc(inputs, isStale)].Path))
		}
	}
}
