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

// checkNamedFiles checks that the edit removes no file that the cell, or one of its base configs, still refers to.
func (p *proof) checkNamedFiles(was, now *bundle.Config) {
	for _, name := range hostFiles(now) {
		if !p.Kind.addsCells() && baseConfig(was, name) != nil && baseConfig(now, name) == nil {
			p.refuseLostFile(now, p.after.fromRoot(name))
		}
	}
	for _, name := range p.allNamedPaths(now) {
		if written := p.changes[p.after.resolvePath(name)]; written.Before != nil && written.After == nil {
			p.checkWriteToInput(now, written, true)
		}
	}
}

// allNamedPaths returns the literal paths in c and in its base configs, relative to the workspace root.
func (p *proof) allNamedPaths(c *bundle.Config) []string {
	names := append(pathsInConfig(c), dependenciesOf(c)...)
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

// Paths returns the paths in c's config, inline scripts, `rpmSources` and `extraDependencies`, relative to the
// workspace root. It leaves out base configs.
func Paths(c *bundle.Config) []string { return append(pathsInConfig(c), dependenciesOf(c)...) }

// pathsInConfig returns the paths that c's config and inline scripts read, relative to the workspace root. It leaves
// out base configs, which need not exist as files.
func pathsInConfig(c *bundle.Config) (names []string) {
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
