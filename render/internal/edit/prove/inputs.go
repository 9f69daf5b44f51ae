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

// inputDiff is a file that a cell reads, and that is new, gone or different after the edit.
type inputDiff struct {
	bundle.InputChange

	name     string           // the path in the workspace
	was, now *bundle.Config   // the cell
	write    changeset.Change // what the edit does to the file; the zero Change if nothing

	// What happened to it.
	isWritten  bool // the edit creates, changes or deletes the file
	isBaseCell bool // it is a base config that another cell renders
	isLost     bool // the cell no longer reads it

	// Who meant it.
	isIntended bool // the cell is meant to stop naming it, or to name it by another path
	inRename   bool // the cell is renamed
	hasNewBase bool // a base config of the cell has changed, and may name other files now
}

// inputRules decide about an input that differs. The first rule that applies gives the verdict; nil accepts silently.
var inputRules = []struct {
	applies func(inputDiff) bool
	verdict func(*proof, inputDiff)
}{
	// It comes or goes as the user meant, and is not rewritten: accept.
	{func(d inputDiff) bool { return d.isIntended && (d.write.Before == nil || d.write.After == nil) }, nil},
	// The edit writes it: refuse, unless it is a definition or a fragment.
	{func(d inputDiff) bool { return d.isWritten }, (*proof).checkWrittenInput},
	// Another cell renders it, and is checked as a cell: mention it, but refuse if it replaces a file with other data.
	{func(d inputDiff) bool { return d.isBaseCell }, (*proof).checkBaseCell},
	// It is lost in a rename, so its path has the old name: refuse, and ask to move it first.
	{func(d inputDiff) bool { return d.isLost && d.inRename && d.Old.Config == nil }, (*proof).refuseUnmovedInput},
	// It follows from a base config that has changed: accept.
	{func(d inputDiff) bool { return d.hasNewBase }, nil},
	// It is lost, and nobody meant that: refuse.
	{func(d inputDiff) bool { return d.isLost }, (*proof).refuseLostInput},
	// It is new or different: mention it, unless the cell is meant to change.
	{func(inputDiff) bool { return true }, (*proof).noteInput},
}

// checkInputs applies [inputRules] to each input of a cell that differs.
func (p *proof) checkInputs(goal Goal, was, now *bundle.Config) {
	changes := slices.DeleteFunc(now.ChangedInputs(was), p.isGeneratedInput)
	hasNewBase := slices.ContainsFunc(changes, p.isBaseCell)
	for _, c := range changes {
		name, target := p.inputPaths(c)
		d := inputDiff{
			InputChange: c, name: name, was: was, now: now, isBaseCell: p.isBaseCell(c), isLost: c.New == nil,
			isIntended: goal.expectsInputChange(c, changes), inRename: goal.isRenamed(), hasNewBase: hasNewBase,
		}
		d.write, d.isWritten = p.changes[target]
		for _, rule := range inputRules {
			if !rule.applies(d) {
				continue
			}
			if rule.verdict != nil {
				rule.verdict(p, d)
			}
			break
		}
	}
}

func (p *proof) checkWrittenInput(d inputDiff) {
	p.checkWriteToInput(d.now, d.write, d.isLost && slices.Contains(d.was.Named, d.Old.Path))
}

func (p *proof) refuseUnmovedInput(d inputDiff) { p.refuseUnmoved(d.now, d.name, "") }
func (p *proof) refuseLostInput(d inputDiff)    { p.refuseLostFile(d.now, d.name) }
func (p *proof) noteInput(d inputDiff)          { p.markIfUnintended(d.now, d.name) }

// isGeneratedInput reports whether the input c is a generated file or a base image, and the edit does not write it.
func (p *proof) isGeneratedInput(c bundle.InputChange) bool {
	_, target := p.inputPaths(c)
	_, isWritten := p.changes[target]
	return cmp.Or(c.New, c.Old).Optional && !isWritten
}

// isBaseCell reports whether the input c is a base config that another cell renders after the edit or, for an Add or an
// Import, before it.
func (p *proof) isBaseCell(c bundle.InputChange) bool {
	return c.New != nil && c.New.Config != nil || p.Kind.addsCells() && c.Old != nil && c.Old.Config != nil
}

// checkBaseCell handles a base config that another cell renders. Except in an Import, it must not replace a plain file
// that has other data.
func (p *proof) checkBaseCell(c inputDiff) {
	name := c.name
	was, now := c.was, c.now
	switch {
	case c.Old == nil || c.New == nil:
		p.markIfUnintended(now, name)
	case c.Old.Config == nil && p.Kind != Import &&
		!yamltree.Equal(baseConfig(was, c.Old.Path), baseConfig(now, c.New.Path)):
		p.refuse(diag.New(CodeUnproved, source.NewPath(name).Whole(), "`"+c.New.Config.Output.Slug+
			"` would overwrite `"+p.set.Shown(name)+"`, a base config of `"+now.Output.Slug+"`",
			"choose another name, or turn that file into a cell with `"+
				shell.Join([]string{"tailor", "absorb",
					p.set.Shown(name)})+"`"))
	default:
		p.markAffected(now, name)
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

// checkParents checks that a cell keeps its parents, unless its config was edited. It also records the parents whose
// digest changes.
func (p *proof) checkParents(goal Goal, was, now *bundle.Config) {
	for _, old := range was.MadeFrom() {
		slug := old.Output.Slug
		i := slices.IndexFunc(now.Parents, func(c bundle.Parent) bool {
			return cmp.Or(p.Goals[c.Output.Slug].Was, c.Output.Slug) == slug
		})
		switch {
		case i >= 0 && now.Parents[i].Digest != old.Digest:
			through := "the image of " + now.Parents[i].Output.Slug
			p.affected[through] = append(p.affected[through], now.Output.Slug)
		case i >= 0 || goal.Config != nil:
		case p.Kind.addsCells() || p.Goals[slug].Config != nil:
			p.note("you need to fix: %s is no longer built from %s", now.Output.Slug, slug)
		default:
			p.refuse(diag.New(CodeUnproved, old.At.Span,
				"`"+was.Output.Slug+"` would no longer be built from `"+slug+"`",
				lostParentHelp(was, old)))
		}
	}
}

// lostParentHelp says what to do before an edit that would take parent away from c.
func lostParentHelp(c *bundle.Config, parent bundle.Parent) string {
	const first = "first remove that cell or give it another base; for a rename, "
	if c.Base.Get("image") != nil {
		return first + "name the image `" + parent.Cell.Image.Name + "`, and tailor updates the images that are built from it"
	}
	return first + "first replace `${...}` in its `base` with the literal value"
}

// expectsInputChange reports whether g explains the change c: an edited config stops referring to the input, or a
// rename moves it. all has every changed input of the cell.
func (g Goal) expectsInputChange(c bundle.InputChange, all []bundle.InputChange) bool {
	isMove := func(from, to bundle.InputChange) bool {
		return from.New == nil && to.Old == nil && g.Renames("", from.Old.Path, to.New.Path)
	}
	if !g.isRenamed() {
		return g.Config != nil && c.New == nil
	}
	return slices.ContainsFunc(all, func(o bundle.InputChange) bool { return isMove(c, o) || isMove(o, c) })
}

// checkNewInputs checks that the edit does not rewrite an existing file that a new cell reads, so that the cell gets
// the file as the user saw it.
func (p *proof) checkNewInputs(now *bundle.Config) {
	for a := range now.Inputs() {
		if written := p.changes[p.after.resolveBundlePath(a.Path)]; written.Before != nil {
			p.checkWriteToInput(now, written, false)
		}
	}
}

// inputPaths returns the path of the input c from the workspace root, and its absolute path with symbolic links
// resolved.
func (p *proof) inputPaths(c bundle.InputChange) (name, target string) {
	if c.New == nil {
		return p.before.fromRoot(c.Old.Path), p.before.resolveBundlePath(c.Old.Path)
	}
	return p.after.fromRoot(c.New.Path), p.after.resolveBundlePath(c.New.Path)
}

// markAffected records that the cell c changes because input does. checkCells turns these records into notes.
func (p *proof) markAffected(c *bundle.Config, input string) {
	input = p.set.Shown(input)
	p.affected[input] = append(p.affected[input], c.Output.Slug)
}

// markIfUnintended is like markAffected, but skips a cell that has a goal, whose intended change may explain the input.
func (p *proof) markIfUnintended(c *bundle.Config, input string) {
	if _, isMeant := p.Goals[c.Output.Slug]; !isMeant {
		p.markAffected(c, input)
	}
}

// checkWriteToInput refuses the change written, whose file is an input of the cell c. Definitions and fragments are
// exempt, because every edit changes them: an image that ships them is only marked as affected. isNamed says that c
// refers to a deleted file by name, which is refused for those too.
func (p *proof) checkWriteToInput(c *bundle.Config, written changeset.Change, isNamed bool) {
	verb := "change"
	help := helpEditByHand
	switch {
	case p.after.isDefinition[written.Path] || p.before.isDefinition[written.Path] && !isNamed:
		p.markIfUnintended(c, written.Path)
		return
	case written.After == nil:
		verb = "delete"
	case written.Before == nil:
		verb = "create"
		help = "if that image should use the file, first create it as a copy of the file that it replaces"
	}
	p.refuse(unproved("this would "+verb+" `"+p.set.Shown(written.Path)+"`, an input of `"+c.Output.Slug+"`", help),
		written.Path)
}

func (p *proof) refuseLostFile(c *bundle.Config, name string) {
	p.refuse(diag.New(CodeUnproved, source.NewPath(c.Cell.Image.Path).Whole(),
		"`"+c.Output.Slug+"` would lose `"+p.set.Shown(name)+"`", "first change or remove the path that refers "+
			"to this file"))
}
