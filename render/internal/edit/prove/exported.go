package prove

import (
	"maps"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// checkExportDir checks the configs as they are laid out in `export.outputDir`: no two may share a path, and none may
// lose a base config. Image Customizer finds base configs there that no bundle has, because a bundle resolves paths
// from the directory of the image.
func (p *proof) checkExportDir() {
	before, oldClash := p.before.exportedConfigs()
	after, clash := p.after.exportedConfigs()
	switch {
	case clash == nil || oldClash != nil:
	case p.Kind == Add:
		p.note("left to fix: %s", oneLine(*clash))
	default:
		p.refuse(*clash)
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		c := after[name]
		ic.Chain(name, func(base string) *yamltree.Node {
			was, now := before[base], after[base]
			switch shown := path.Join(p.after.w.Settings.ExportDir, path.Base(base)); {
			case was == nil || base == name || baseConfig(c, was.Path) != nil:
			case now == nil:
				p.reportLostConfig(c, shown)
			case was.Digest != now.Digest:
				p.markAffected(c, shown)
			}
			if now == nil {
				return nil
			}
			return now.Config
		})
	}
}

// exportedConfigs returns the configs in `export.outputDir` by their absolute paths, or none without that setting.
// clash is the error about two images with one path there, or nil.
func (s *snapshot) exportedConfigs() (_ map[string]*bundle.Config, clash *diag.Diagnostic) {
	if s.w.Settings.ExportDir == "" {
		return nil, nil
	}
	all, dir := map[string]*bundle.Config{}, relpath.Resolve(s.w.Dir(), s.w.Settings.ExportDir)
	images := s.w.Settings.ExportImages
	for i, c := range s.Configs {
		if images == nil || slices.ContainsFunc(images, func(a render.Arg) bool { return a.Value == c.Cell.Image.Name }) {
			name := path.Join(dir, c.Output.File)
			if other := all[name]; other != nil && other.Path != c.Path {
				clash = new(diag.New(render.CodeSameFile, source.NewPath(s.w.Marker()).Whole(), "the configs of `"+
					other.Output.Slug+"` and `"+c.Output.Slug+"` would both be `"+c.Output.File+"` in `export.outputDir`",
					"give one of them another name"))
			}
			all[name] = &s.Configs[i]
		}
	}
	return all, clash
}

// reportLostConfig handles a cell c that reads the config name, which no cell renders after the edit. That is a note
// for an Add or an Import, and otherwise a refusal.
func (p *proof) reportLostConfig(c *bundle.Config, name string) {
	if p.Kind.addsCells() {
		p.note("left to fix: %s reads %s, which no cell makes now", c.Output.Slug, p.set.Shown(name))
	} else {
		p.refuseLostFile(c, name)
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
	isStale := func(a *bundle.Asset) bool { return len(stale) > 0 && stale[p.after.resolveBundlePath(a.Path)] }
	var filter bundle.InputFilter
	for i := range p.after.Configs {
		c := &p.after.Configs[i]
		if !filter.Has(c, isStale) {
			continue
		}
		named := p.allNamedPaths(c)
		for a := range c.Inputs() {
			switch name := p.after.fromRoot(a.Path); {
			case !isStale(a):
			case slices.Contains(named, name):
				p.reportLostConfig(c, name)
			default: // a pattern matches it
				p.markAffected(c, name)
			}
		}
	}
}
