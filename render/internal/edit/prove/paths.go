package prove

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// checkNamed holds that a cell keeps the files that it still names, or one of its base configs does.
func (p *proof) checkNamed(was, now *bundle.Config) {
	for _, name := range hostFiles(now) {
		if !p.Kind.addsCells() && baseConfig(was, name) != nil && baseConfig(now, name) == nil {
			p.refuseLoss(now, p.after.fromRoot(name))
		}
	}
	for _, name := range p.named(now) {
		if written := p.changes[p.after.resolved(name)]; written.Before != nil && written.After == nil {
			p.reachByWrite(now, written, true)
		}
	}
}

// named returns the paths that a cell and its base configs write out, from the root.
func (p *proof) named(c *bundle.Config) []string {
	names := append(namedBy(c), dependenciesOf(c)...)
	for _, name := range hostFiles(c) {
		names = append(names, p.after.fromRoot(name))
	}
	return names
}

// hostFiles returns the files that Image Customizer reads for a config and its base configs, as paths of the bundle.
func hostFiles(c *bundle.Config) (names []string) {
	for _, config := range append([]bundle.BaseConfig{{Path: c.Path, Root: c.Config}}, c.BaseConfigs()...) {
		for _, name := range bundle.HostFiles(config.Root) {
			names = append(names, path.Join(path.Dir(config.Path), name))
		}
	}
	return names
}

// Paths returns the paths of all files that a cell names, from the root of the workspace.
func Paths(c *bundle.Config) []string { return append(namedBy(c), dependenciesOf(c)...) }

// namedBy returns the paths in a config and its inline scripts, from the root. A base config need not be a file.
func namedBy(c *bundle.Config) (names []string) {
	ic.EachPath(c.Config, func(n, _ *yamltree.Node, use ic.Use) {
		if use.IsRead() && use != ic.BaseConfig {
			names = append(names, relpath.Resolve(c.Cell.Image.Dir, n.Value))
		} else if strings.Contains(n.Value, ic.ConfigMount) {
			for _, word := range ic.ScriptPaths(n.Value) {
				names = append(names, path.Join(c.Cell.Image.Dir, word.Path))
			}
		}
	})
	return names
}

// dependenciesOf returns the paths in `rpmSources` and `extraDependencies`, from the root.
func dependenciesOf(c *bundle.Config) (names []string) {
	for _, n := range slices.Concat(c.RPMSources.List(), c.ExtraDependencies.List()) {
		names = append(names, relpath.Resolve(c.Cell.Image.Dir, n.Value))
	}
	return names
}
