package exported

import (
	"bytes"

	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render/output"
)

// judgeByRecord sets the state of f from the record. It returns false if the git history must be consulted too.
func (r *Review) judgeByRecord(f *Finding) bool {
	last := r.record.validEntry(f.Path, f.Recorded)
	if last == nil {
		// the last export saw this file, and it was not tailor's then
		return f.Config == nil && f.Recorded == "" && r.purpose != ForCheck && r.record.isCurrent()
	}
	switch {
	case last.Absorbed && len(r.history.heads()) == 1 || r.history.operationDoubt(f) != "":
		f.recordEntry = last
		return false
	case f.Config == nil:
	case bytes.Equal(last.Text, f.Text):
		f.State = output.SourcesChanged
	default:
		r.mergeThreeWay(f, threeway.Since(parse(last.Text)))
	}
	return true
}

// pastOf returns the lookup of the last agreement between the file of f and its sources. The record takes precedence
// over the commits, unless the sources are back at their state in HEAD after an absorb, as after `git restore`: then a
// committed edit is unabsorbed, as it would be in a fresh clone.
func (r *Review) pastOf(f *Finding) threeway.History {
	committed := r.history.committedPast(f)
	if f.recordEntry == nil {
		return committed
	}
	recorded := parse(f.recordEntry.Text)
	heads := r.history.heads()
	head := r.history.versionAt(heads[0], f.Path)
	mayBeUndone := f.recordEntry.Absorbed && len(heads) == 1 && head.sources != nil
	return func(part threeway.Locator) threeway.Agreement {
		old := threeway.Agreement{Value: part(recorded), Known: true}
		config := part(f.doc.Root)
		if mayBeUndone && yamltree.Equal(old.Value, config) && yamltree.Equal(part(head.config()), config) &&
			yamltree.Equal(part(head.sources), part(f.sources)) {
			return committed(part)
		}
		if doubt := r.history.operationDoubt(f); doubt != "" {
			if past := committed(part); past.Doubt != "" || !past.Known || !yamltree.Equal(past.Value, old.Value) {
				old.Doubt = doubt
			}
		}
		return old
	}
}
