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
	switch doubt := r.history.operationDoubt(f); {
	case last.Absorbed && len(r.history.heads()) == 1:
		f.absorbEntry = last
		return false
	case f.Config == nil:
		f.removalDoubt = doubt
	case bytes.Equal(last.Text, f.Text) && doubt == "":
		f.State = output.SourcesChanged
	default:
		r.mergeThreeWay(f, pastSince(parse(last.Text), doubt))
	}
	return true
}

// pastSince is like [threeway.Since], but attaches doubt to every later change of the sources.
func pastSince(old *yamltree.Node, doubt string) threeway.History {
	return func(part threeway.Locator) threeway.Agreement {
		return threeway.Agreement{Value: part(old), Known: true, Doubt: doubt}
	}
}

// pastOf returns the lookup of the last agreement between the file of f and its sources. The record of an absorb takes
// precedence over the commits, unless the sources are back at their state in HEAD, as after `git restore`: then a
// committed edit is unabsorbed, as it would be in a fresh clone.
func (r *Review) pastOf(f *Finding) threeway.History {
	committed := r.history.committedPast(f)
	if f.absorbEntry == nil {
		return committed
	}
	recorded := pastSince(parse(f.absorbEntry.Text), r.history.operationDoubt(f))
	head := r.history.versionAt(r.history.heads()[0], f.Path)
	return func(part threeway.Locator) threeway.Agreement {
		old, config := recorded(part), part(f.doc.Root)
		if head.sources != nil && yamltree.Equal(old.Value, config) && yamltree.Equal(part(head.config()), config) &&
			yamltree.Equal(part(head.sources), part(f.sources)) {
			return committed(part)
		}
		return old
	}
}
