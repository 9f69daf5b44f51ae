package prove

import (
	"cmp"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
	"tailor/render/internal/edit/changeset"
)

// checkInputs looks at each input of a cell that differs.
func (p *proof) checkInputs(goal Goal, was, now *bundle.Config) {
	changes := slices.DeleteFunc(now.ChangedInputs(was), p.isLeftToBuild)
	// A base config that a cell makes is checked as that cell. It may name other files now.
	hasOtherBase := slices.ContainsFunc(changes, p.isBaseCell)
	for _, c := range changes {
		name, target := p.input(c)
		switch written, isWritten := p.changes[target]; {
		case goal.follows(c, changes) && (written.Before == nil || written.After == nil):
		case isWritten:
			p.reachByWrite(now, written, c.New == nil && slices.Contains(was.Named, c.Old.Path))
		case p.isBaseCell(c):
			p.checkBaseCell(c, was, now)
		case goal.Renames != nil && c.New == nil && c.Old.Config == nil:
			p.refuseUnmoved(now, name, "")
		case hasOtherBase:
		case c.New != nil:
			p.reachUnmeant(now, name)
		default:
			p.refuseLoss(now, name)
		}
	}
}

// isLeftToBuild reports whether an input is generated, and the edit does not write it.
func (p *proof) isLeftToBuild(c bundle.InputChange) bool {
	_, target := p.input(c)
	_, isWritten := p.changes[target]
	return cmp.Or(c.New, c.Old).Optional && !isWritten
}

func (p *proof) isBaseCell(c bundle.InputChange) bool {
	return c.New != nil && c.New.Config != nil || p.Adds && c.Old != nil && c.Old.Config != nil
}

// checkBaseCell handles a base config that a cell makes. It must not take the place of a file with other data.
func (p *proof) checkBaseCell(c bundle.InputChange, was, now *bundle.Config) {
	switch name, _ := p.input(c); {
	case c.Old == nil || c.New == nil:
		p.reachUnmeant(now, name)
	case c.Old.Config == nil && p.Verify == nil &&
		!yamltree.Equal(baseConfig(was, c.Old.Path), baseConfig(now, c.New.Path)):
		p.refuse(diag.New(CodeUnproved, source.NewPath(name).Whole(), "`"+c.New.Config.Output.Slug+
			"` would take the place of `"+p.set.Shown(name)+"`, a base config of `"+now.Output.Slug+"`",
			"choose another name, or make a cell of that file with `"+shell.Join([]string{"tailor", "absorb",
				p.set.Shown(name)})+"`"))
	default:
		p.reach(now, name)
	}
}

// baseConfig returns the data of a base config of a cell, or nil.
func baseConfig(c *bundle.Config, name string) *yamltree.Node {
	for _, base := range c.BaseConfigs() {
		if base.Path == name {
			return base.Root
		}
	}
	return nil
}

// checkParents holds that a cell is made from the same cells, unless its config was edited.
func (p *proof) checkParents(goal Goal, was, now *bundle.Config) {
	for _, old := range was.Parents {
		slug := old.Output.Slug
		i := slices.IndexFunc(now.Parents, func(c bundle.Parent) bool {
			return cmp.Or(p.Goals[c.Output.Slug].Was, c.Output.Slug) == slug
		})
		switch {
		case i >= 0 && now.Parents[i].Digest != old.Digest:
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
			p.reachByWrite(now, written, false)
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

// reach notes that a cell changes through an input.
func (p *proof) reach(c *bundle.Config, input string) {
	input = p.set.Shown(input)
	p.reached[input] = append(p.reached[input], c.Output.Slug)
}

// reachUnmeant is reach for an input that may come with the change that the cell is meant to have.
func (p *proof) reachUnmeant(c *bundle.Config, input string) {
	if _, isMeant := p.Goals[c.Output.Slug]; !isMeant {
		p.reach(c, input)
	}
}

// reachByWrite handles a cell that has a changed file as an input. No edit can do without definitions and fragments, so
// an image that ships those must follow them, unless it names the very file that goes.
func (p *proof) reachByWrite(c *bundle.Config, written changeset.Change, isNamed bool) {
	verb, help := "change", byHand
	switch {
	case p.after.defines[written.Path] || p.before.defines[written.Path] && !isNamed:
		p.reachUnmeant(c, written.Path)
		return
	case written.After == nil:
		verb = "delete"
	case written.Before == nil:
		verb, help = "create", "if that image may have the file, make it yourself first, as a copy of the one it stands for"
	}
	p.refuse(unproved("this would "+verb+" `"+p.set.Shown(written.Path)+"`, an input of `"+c.Output.Slug+"`", help),
		written.Path)
}

func (p *proof) refuseLoss(c *bundle.Config, name string) {
	p.refuse(diag.New(CodeUnproved, source.NewPath(c.Cell.Image.Path).Whole(),
		"`"+c.Output.Slug+"` would lose `"+p.set.Shown(name)+"`", "first change or remove the path that names this file"))
}
