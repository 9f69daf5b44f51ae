package prove

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// checkNamed holds that a cell keeps the files that it still names, or one of its base configs does.
func (p *proof) checkNamed(was, now *bundle.Config) {
	names := append(namedBy(now), dependenciesOf(now)...)
	for _, config := range append([]bundle.BaseConfig{{Path: now.Path, Root: now.Config}}, now.BaseConfigs()...) {
		for _, name := range bundle.HostFiles(config.Root) {
			name = path.Join(path.Dir(config.Path), name)
			if !p.Adds && baseConfig(was, name) != nil && baseConfig(now, name) == nil {
				p.refuseLoss(now, p.after.fromRoot(name))
			}
			names = append(names, p.after.fromRoot(name))
		}
	}
	for _, name := range names {
		if written := p.changes[p.after.resolved(name)]; written.Before != nil && written.After == nil {
			p.reachByWrite(now, written, true)
		}
	}
}

// checkMoved holds that each file which a renamed cell names is at its new path. The inputs do not show that for a
// generated file, for one that `assets:` has too, or for one that a sparse checkout hides.
func (p *proof) checkMoved(goal Goal, was, now *bundle.Config) {
	if goal.Renames == nil {
		return
	}
	names := slices.DeleteFunc(namedBy(now), func(name string) bool { // an image is built anew under its new name
		return slices.ContainsFunc(now.Parents, func(c bundle.Parent) bool { return p.after.fromRoot(c.Packed) == name })
	})
	names = append(names, dependenciesOf(now)...)
	isShown := func(name string) bool { return !p.hides(name) }
	for _, old := range append(namedBy(was), slices.DeleteFunc(dependenciesOf(was), isShown)...) {
		i := slices.IndexFunc(names, func(name string) bool { return name != old && goal.Renames("", old, name) })
		if i >= 0 && (p.before.has(old) || p.hides(old)) && !p.after.has(names[i]) && isShown(names[i]) {
			p.refuseUnmoved(now, old, names[i])
		}
	}
}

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

// refuseUnmoved refuses a rename after which a cell would look for a file at another path, which may be unknown.
func (p *proof) refuseUnmoved(c *bundle.Config, old, name string) {
	message, to := "would lose `"+p.set.Shown(old)+"`, which has the old name in its path", "to its new path"
	if name != "" {
		message, to = "would read `"+p.set.Shown(name)+"`, which does not exist", "there"
	}
	p.refuse(diag.New(bundle.CodeNoFile, source.NewPath(old).Whole(), "`"+c.Output.Slug+"` "+message,
		"move `"+p.set.Shown(old)+"` "+to+" first: other programs may know it by its name"))
}

// noteBase mentions a base image that is not at its new path. That is no error: a base may come later.
func (p *proof) noteBase(was string, c *bundle.Config) {
	if now := c.Cell.ResolvedBase().Path; was != now && len(c.Parents) == 0 && p.before.has(was) && !p.after.has(now) {
		p.note("left to fix: move the base %s to %s", p.set.Shown(was), p.set.Shown(now))
	}
}

// noteLeftBehind mentions the files that the cells which go have read, and no cell of their image does now that it has
// new ones. Such a file often has the old name in its path.
func (p *proof) noteLeftBehind() {
	fresh := p.after.filesOf(func(slug string) bool { return p.before.bySlug[cmp.Or(p.Goals[slug].Was, slug)] == nil })
	if len(fresh) == 0 {
		return
	}
	read := p.after.filesOf(func(string) bool { return true })
	gone := p.before.filesOf(func(slug string) bool { return p.Gone[slug] && p.after.bySlug[slug] == nil })
	for _, image := range slices.Sorted(maps.Keys(fresh)) {
		var left []string
		for _, name := range slices.Sorted(maps.Keys(gone[image])) {
			if !read[image][name] && p.after.has(name) {
				left = append(left, p.set.Shown(name))
			}
		}
		if left != nil {
			p.note("no new cell of %s reads %s; move what has an old name in its path", image, diag.First(3, left))
		}
	}
}
