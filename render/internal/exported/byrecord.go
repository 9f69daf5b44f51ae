package exported

import (
	"bytes"

	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render/output"
)

// byRecord judges a config by the record, and reports whether that is enough.
func (r *Review) byRecord(f *Finding) bool {
	last := r.record.current(f.Path, f.Recorded)
	if last == nil {
		return f.Config == nil && f.Recorded == "" && r.purpose != ForCheck && r.record.isCurrent() // the last export has seen it
	}
	switch doubt := r.history.unfinished(f); {
	case last.Absorbed && len(r.history.heads()) == 1:
		f.absorbed = last
		return false
	case f.Config == nil:
		f.doubt = doubt
	case bytes.Equal(last.Text, f.Text) && doubt == "":
		f.State = output.SourcesChanged
	default:
		r.merge(f, since(parse(last.Text), doubt))
	}
	return true
}

// since is the past of two sides that both had one tree, with a doubt about later changes of the sources.
func since(old *yamltree.Node, doubt string) threeway.Past {
	return func(part threeway.Part) threeway.Agreement {
		return threeway.Agreement{Value: part(old), Known: true, Doubt: doubt}
	}
}

// pastOf returns the history of a config. The record of an absorb comes first, unless the sources have gone back to
// what HEAD has, as after `git restore`: then a committed edit is as unabsorbed as it is in a clone.
func (r *Review) pastOf(f *Finding) threeway.Past {
	committed := r.history.past(f)
	if f.absorbed == nil {
		return committed
	}
	recorded, head := since(parse(f.absorbed.Text), r.history.unfinished(f)), r.history.at(r.history.heads()[0], f.Path)
	return func(part threeway.Part) threeway.Agreement {
		old, config := recorded(part), part(f.doc.Root)
		if head.sources != nil && yamltree.Equal(old.Value, config) && yamltree.Equal(part(head.config()), config) &&
			yamltree.Equal(part(head.sources), part(f.sources)) {
			return committed(part)
		}
		return old
	}
}
