package prove

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
	"tailor/render/internal/edit/changeset"
)

// checkInputs looks at each input of a cell that differs.
func (p *proof) checkInputs(goal Goal, was, now *bundle.Config) {
	changes := now.ChangedInputs(was)
	// A base config that a cell makes is checked as that cell. It may name other files now.
	base := slices.IndexFunc(changes, p.isBaseCell)
	for _, c := range changes {
		name, target := p.input(c)
		switch written, isWritten := p.changes[target]; {
		case goal.follows(c, changes) && (written.Before == nil || written.After == nil):
		case isWritten:
			p.reachByWrite(now, written)
		case goal.Renames != nil && c.New == nil && c.Old.Config == nil:
			p.refuseUnmoved(now, name, "")
		case base >= 0:
			name, _ = p.input(changes[base])
			p.reach(now, name)
		case c.New != nil:
			p.reach(now, name)
		default:
			p.refuseLoss(now, name)
		}
	}
	p.noteBase(was.Cell.ResolvedBase().Path, now)
}

func (p *proof) isBaseCell(c bundle.InputChange) bool {
	return c.New != nil && c.New.Config != nil || p.Adds && c.Old != nil && c.Old.Config != nil
}

// checkBaseConfigs holds that a cell keeps the base configs that it still names.
func (p *proof) checkBaseConfigs(was, now *bundle.Config) {
	for _, name := range bundle.HostFiles(now.Config) {
		name = path.Join(path.Dir(now.Path), name)
		if !p.Adds && hasBaseConfig(was, name) && !hasBaseConfig(now, name) {
			p.refuseLoss(now, p.after.fromRoot(name))
		}
	}
}

func hasBaseConfig(c *bundle.Config, name string) bool {
	return slices.ContainsFunc(c.BaseConfigs(), func(base bundle.BaseConfig) bool { return base.Path == name })
}

// checkParents holds that a cell is made from the same cells, unless its config was edited.
func (p *proof) checkParents(goal Goal, was, now *bundle.Config) {
	for _, old := range was.Parents {
		slug := old.Output.Slug
		i := slices.IndexFunc(now.Parents, func(c bundle.Parent) bool {
			return cmp.Or(p.Goals[c.Output.Slug].Was, c.Output.Slug) == slug
		})
		switch {
		case i >= 0 && now.Parents[i].Digest != old.Digest && goal.Config == nil:
			through := "the image of " + now.Parents[i].Output.Slug
			p.reached[through] = append(p.reached[through], now.Output.Slug)
		case i >= 0 || goal.Config != nil:
		case p.Adds || p.Goals[slug].Config != nil:
			p.note("left to fix: %s is no longer made from %s", now.Output.Slug, slug)
		default:
			p.refuse(diag.New(CodeUnproved, old.At.Span, "`"+was.Output.Slug+"` would no longer be made from `"+slug+"`",
				"first remove that cell, or give it another base; to rename, write the value out in the slug that names it"))
		}
	}
}

// follows reports whether an input comes or goes because the cell is meant to name other files.
func (g Goal) follows(c bundle.InputChange, all []bundle.InputChange) bool {
	isMove := func(from, to bundle.InputChange) bool {
		return from.New == nil && to.Old == nil && g.Renames("", from.Old.Path, to.New.Path)
	}
	if g.Renames == nil {
		return g.Config != nil && c.New == nil
	}
	return slices.ContainsFunc(all, func(o bundle.InputChange) bool { return isMove(c, o) || isMove(o, c) })
}

// checkNewInputs holds that a new cell gets the files that it names as the user saw them.
func (p *proof) checkNewInputs(now *bundle.Config) {
	for a := range now.Inputs() {
		if written := p.changes[p.after.target(a.Path)]; written.Before != nil {
			p.reachByWrite(now, written)
		}
	}
}

// input returns the path of an input in the workspace, and the file that it leads to.
func (p *proof) input(c bundle.InputChange) (name, target string) {
	if c.New == nil {
		return p.before.fromRoot(c.Old.Path), p.before.target(c.Old.Path)
	}
	return p.after.fromRoot(c.New.Path), p.after.target(c.New.Path)
}

// reach notes that a cell changes through an input, unless it is meant to change.
func (p *proof) reach(c *bundle.Config, input string) {
	if _, isMeant := p.Goals[c.Output.Slug]; !isMeant {
		input = p.set.Shown(input)
		p.reached[input] = append(p.reached[input], c.Output.Slug)
	}
}

// reachByWrite handles a cell that has a changed file as an input. No edit can do without definitions and fragments, so
// an image that ships those must follow them.
func (p *proof) reachByWrite(c *bundle.Config, written changeset.Change) {
	verb, help := "change", byHand
	switch {
	case p.after.defines[written.Path]:
		p.reach(c, written.Path)
		return
	case written.After == nil:
		verb = "delete"
	case written.Before == nil:
		verb, help = "create", "if that image may have the file, make it yourself first, as a copy of the one it stands for"
	}
	p.refuse(unproved("this would "+verb+" `"+p.set.Shown(written.Path)+"`, an input of `"+c.Output.Slug+"`", help),
		written.Path)
}

// checkMoved holds that each file which a renamed cell names is at its new path. The inputs do not show that for a
// generated file, or for one that `assets:` has too.
func (p *proof) checkMoved(goal Goal, was, now *bundle.Config) {
	if goal.Renames == nil {
		return
	}
	names := slices.DeleteFunc(namedBy(now), func(name string) bool { // an image is built anew under its new name
		return slices.ContainsFunc(now.Parents, func(c bundle.Parent) bool { return p.after.fromRoot(c.Packed) == name })
	})
	for _, old := range namedBy(was) {
		i := slices.IndexFunc(names, func(name string) bool { return name != old && goal.Renames("", old, name) })
		if i >= 0 && p.before.has(old) && !p.after.has(names[i]) {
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

// refuseUnmoved refuses a rename after which a cell would look for a file at another path, which may be unknown.
func (p *proof) refuseUnmoved(c *bundle.Config, old, name string) {
	message, to := "would lose `"+p.set.Shown(old)+"`, which has the old name in its path", "to its new path"
	if name != "" {
		message, to = "would read `"+p.set.Shown(name)+"`, which does not exist", "there"
	}
	p.refuse(diag.New(bundle.CodeNoFile, source.NewPath(old).Whole(), "`"+c.Output.Slug+"` "+message,
		"move `"+p.set.Shown(old)+"` "+to+" first: other programs may know it by its name"))
}

func (p *proof) refuseLoss(c *bundle.Config, name string) {
	p.refuse(diag.New(CodeUnproved, source.NewPath(c.Cell.Image.Path).Whole(),
		"`"+c.Output.Slug+"` would lose `"+p.set.Shown(name)+"`", "first change or remove the path that names this file"))
}

// noteBase mentions a base image that is not at its new path. That is no error: a base may come later.
func (p *proof) noteBase(was string, c *bundle.Config) {
	if now := c.Cell.ResolvedBase().Path; was != now && len(c.Parents) == 0 && p.before.has(was) && !p.after.has(now) {
		p.note("left to fix: move the base %s to %s", p.set.Shown(was), p.set.Shown(now))
	}
}
