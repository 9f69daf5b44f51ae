package prove

import (
	"cmp"
	"errors"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// UnwrittenNote is the note for an error that only the pending sources have.
const UnwrittenNote = "the change would cause this error, so nothing was written"

// checkErrors returns the render errors that the edit has caused, and adds notes about the other ones.
func (p *proof) checkErrors() error {
	faulty := map[string]bool{} // the cells with errors before
	for _, d := range p.before.renderErrors {
		for _, name := range d.Cells {
			faulty[name] = true
		}
	}
	wasErrorFree := func(name string) bool {
		switch {
		case p.Kind.addsCells():
			return p.before.bySlug[name] != nil && !faulty[name]
		case p.after.bySlug[name] == nil: // it has no slug to look up; checkCells reports a valid cell that has disappeared
			return len(faulty) == 0
		}
		return !faulty[cmp.Or(p.Goals[name].Was, name)]
	}
	return p.triageErrors(p.before.renderErrors, p.after.renderErrors, func(d diag.Diagnostic, isNew bool) bool {
		if d.Cells != nil {
			return slices.ContainsFunc(d.Cells, wasErrorFree)
		}
		isLasting := d.Code == render.CodeParamShadowsAxis || isAmong(d, p.after.openErrors) // no new fragment fixes it
		return isNew && (!p.Kind.addsCells() || isLasting && p.before.hasWorkspace())
	})
}

// checkFileErrors is like checkErrors, for errors about the files that configs refer to. checkCells has shown that no
// cell lost a file, so a missing file is one that the user has yet to create, and is only noted. The exception is a
// rename, which must not break a valid workspace.
func (p *proof) checkFileErrors() error {
	mustStayValid := p.Kind == Rename && len(p.before.fileErrors)+len(p.before.renderErrors) == 0
	return p.triageErrors(p.before.fileErrors, p.after.fileErrors, func(d diag.Diagnostic, isNew bool) bool {
		return isNew && d.Cells == nil && !p.Kind.addsCells() || mustStayValid
	})
}

// noteWarnings mentions the warnings that are new, such as one about a misspelt key in an edited config.
func (p *proof) noteWarnings() {
	if p.Kind.addsCells() || len(p.before.renderErrors) > 0 {
		return
	}
	const most = 3
	fresh := slices.DeleteFunc(slices.Clone(p.after.warnings), func(d diag.Diagnostic) bool {
		return isAmong(d, p.before.warnings)
	})
	for _, d := range fresh[:min(most, len(fresh))] {
		p.note("new warning: %s", oneLine(d))
	}
	if len(fresh) > most {
		p.note("`tailor validate` shows %s", diag.Count(len(fresh)-most, "more warning"))
	}
}

// triageErrors returns, joined, the errors in after for which isCaused is true, and notes the first few of the others.
// isNew says that the error is not in before.
func (p *proof) triageErrors(before, after []diag.Diagnostic, isCaused func(d diag.Diagnostic, isNew bool) bool) error {
	const most = 3
	var caused []error
	var fresh, old []string
	for _, d := range after {
		switch isNew := !isAmong(d, before); {
		case isCaused(d, isNew):
			caused = append(caused, p.atEditedConfig(d))
		case isNew:
			fresh = append(fresh, "you need to fix: "+oneLine(d))
		default:
			old = append(old, "existing error: "+oneLine(d))
		}
	}
	lines := slices.Concat(fresh, old)
	for _, line := range lines[:min(most, len(lines))] {
		p.note("%s", line)
	}
	if len(lines) > most {
		p.note("`tailor validate` shows %s", diag.Count(len(lines)-most, "more error"))
	}
	return errors.Join(caused...)
}

// isAmong reports whether others has a diagnostic with the code and message of d. It ignores locations, because an edit
// shifts them.
func isAmong(d diag.Diagnostic, others []diag.Diagnostic) bool {
	return slices.ContainsFunc(others, func(o diag.Diagnostic) bool { return o.Code == d.Code && o.Message == d.Message })
}

// oneLine formats d as "MESSAGE (CODE in WHERE)", where WHERE is its first cell or its file.
func oneLine(d diag.Diagnostic) string {
	where := ""
	if d.Cells != nil {
		where = " in " + diag.JoinFirst(1, d.Cells)
	} else if at := d.Primary().Span; !at.IsZero() {
		where = " in " + at.File.Path
	}
	return d.Message + " (" + string(d.Code) + where + ")"
}

// atEditedConfig returns d, an error in the pending sources, with a note that nothing was written. If the user edited
// the config of one of d's cells, that config becomes the primary location.
func (p *proof) atEditedConfig(d diag.Diagnostic) error {
	d.Notes = append(slices.Clip(d.Notes), UnwrittenNote)
	i := slices.IndexFunc(d.Cells, func(slug string) bool { return p.Goals[slug].Config != nil })
	if i < 0 {
		return &d
	}
	goal := p.Goals[d.Cells[i]]
	at := source.NewOutputPath(goal.File).Whole()
	if steps, err := yamltree.ParsePath(d.Path); err == nil && len(steps) > 1 && goal.Config.At(steps[1:]) != nil {
		at = goal.Config.At(steps[1:]).Shown(nil)
	}
	d.Labels = slices.Insert(slices.Clone(d.Labels), 0, diag.Label{Span: at})
	return &d
}
