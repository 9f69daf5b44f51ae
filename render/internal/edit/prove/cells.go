package prove

import (
	"maps"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// checkCells compares each cell before and after the edit, and refuses differences that the intent does not allow.
func (p *proof) checkCells() error {
	continued := map[string]bool{} // slugs of before
	for i := range p.after.Configs {
		now := &p.after.Configs[i]
		goal, isMeant := p.Goals[now.Output.Slug]
		if !isMeant && !p.Gone[now.Output.Slug] {
			goal.Was = now.Output.Slug
		}
		continued[goal.Was] = true
		switch was := p.before.bySlug[goal.Was]; {
		case was == nil && !isMeant && !p.Kind.addsCells():
			p.refuseCell(p.after, now, "add")
		case !goal.isMet(was, now):
			p.refuseCell(p.after, now, "change")
		case was == nil:
			p.checkNewInputs(now)
			p.noteSkipped(goal, now)
		case p.before.skipped[was.Cell] != p.after.skipped[now.Cell]:
			p.refuseCell(p.after, now, "change the `skip` of")
		case was.Digest != now.Digest:
			p.checkNamedFiles(was, now)
			p.checkMoved(goal, was, now)
			p.checkParents(goal, was, now)
			p.checkInputs(goal, was, now)
			p.noteUnmovedBase(was.Cell.ResolvedBase().Path, now)
		}
	}
	for i := range p.before.Configs {
		if was := &p.before.Configs[i]; !continued[was.Output.Slug] && !p.Gone[was.Output.Slug] {
			p.refuseCell(p.before, was, "remove")
		}
	}
	p.checkStaleConfigs()
	p.checkExportDir()
	p.noteAffected()
	return p.refused()
}

// noteSkipped mentions a new config whose cell is skipped.
func (p *proof) noteSkipped(goal Goal, c *bundle.Config) {
	if goal.Config != nil && p.after.skipped[c.Cell] {
		p.note("%s has `skip`, so it is only written if you select it by name", c.Output.Slug)
	}
}

// isMet reports whether the cell now has the wanted data and, apart from what g allows, the same file name, image name
// and build settings as was. was is nil for a new cell.
func (g Goal) isMet(was, now *bundle.Config) bool {
	switch {
	case g.Config != nil && !yamltree.Equal(g.Config, now.Config):
		return false
	case was == nil:
		return true
	}
	return (was.Output.File == now.Output.File || g.isRenamed() &&
		g.Renames("file", was.Output.File, now.Output.File)) &&
		g.keepsImageName(was.Output, now.Output) &&
		(g.Config != nil || g.isUnchanged("", was.Config, now.Config)) &&
		g.keepsBase(was, now) &&
		(g.NewFormat || g.isUnchanged("outputs", was.Options(), now.Options())) &&
		g.isUnchanged("rpmSources", was.RPMSources, now.RPMSources) &&
		yamltree.Equal(was.ExtraParams, now.ExtraParams) &&
		g.isUnchanged("extraDependencies", was.ExtraDependencies, now.ExtraDependencies)
}

// keepsBase reports whether `base` is what it was. The keys of its `cell` may differ if it finds the same parent.
func (g Goal) keepsBase(was, now *bundle.Config) bool {
	parent := was.Cell.ResolvedBase().Cell
	return g.isUnchanged("base", was.Base, now.Base) ||
		parent != "" && parent == now.Cell.ResolvedBase().Cell && was.Base.Get("image") != nil
}

// keepsImageName reports whether the built image has the name that it had, but for renamed texts. A name may follow the
// slug and the format.
func (g Goal) keepsImageName(was, now render.Output) bool {
	if was.ImageName == now.ImageName {
		return true
	}
	if g.isRenamed() {
		return g.Renames("imageName", was.ImageName, now.ImageName)
	}
	return was.Slug != now.Slug
}

// isUnchanged reports whether the values was and now, at the path at, are equal apart from renamed texts.
func (g Goal) isUnchanged(at string, was, now *yamltree.Node) bool {
	switch {
	case !g.isRenamed() || was == nil || now == nil || was.Kind != now.Kind:
		return yamltree.Equal(was, now)
	case was.Kind == yamltree.Scalar:
		return was.Type == now.Type && g.Renames(at, was.Value, now.Value)
	}
	return slices.EqualFunc(was.Items, now.Items, func(a, b *yamltree.Node) bool {
		return g.isUnchanged(at+"[*]", a, b)
	}) &&
		slices.EqualFunc(was.Entries, now.Entries, func(a, b yamltree.Entry) bool {
			return a.Key.Name == b.Key.Name &&
				g.isUnchanged(yamltree.Step{Key: a.Key.Name, Index: -1}.Below(at), a.Value, b.Value)
		})
}

// refuseCell records a refusal because the edit would also affect the cell c of s. verb says how, such as "add" or
// "remove".
func (p *proof) refuseCell(s *snapshot, c *bundle.Config, verb string) {
	message := "this would also " + verb + " `" + c.Output.Slug + "`"
	for _, o := range c.Cell.Outputs {
		if edited := p.Goals[o.Slug].File; edited != "" && o != c.Output {
			p.refuse(diag.New(CodeUnproved, source.NewOutputPath(edited).Whole(), message,
				"make the same edit in `"+c.Output.File+"`, because all outputs of a cell share one config"))
			return
		}
	}
	sources := c.Entry().Sources
	if was := p.before.bySlug[c.Output.Slug]; was != nil { // one may be deleted
		sources = append(sources, was.Entry().Sources...)
	}
	var files []string
	for _, name := range append(sources, s.w.Marker()) {
		if change, ok := p.changes[s.resolvePath(name)]; ok {
			files = append(files, change.Path)
		}
	}
	p.refuse(unproved(message, helpEditByHand), files...)
}

// noteAffected adds a note for each changed file that other cells read.
func (p *proof) noteAffected() {
	for _, name := range slices.Sorted(maps.Keys(p.affected)) {
		slugs := slices.Compact(p.affected[name])
		verb := "reads"
		if len(slugs) > 1 {
			verb = "read"
		}
		p.note("also affects %s, which %s %s", strings.Join(slugs, ", "), verb, name)
	}
}
