package exported

import (
	"bytes"
	"slices"

	"tailor/internal/threeway"
	"tailor/internal/yamltree"
	"tailor/render/output"
)

// judge sets the state of each case. It is the one place that decides who changed an exported config, and consults the
// three sources of evidence that the package comment lists.
func (r *Review) judge(cases []*output.Case) {
	r.findings = make(map[string]*Finding, len(cases))
	r.groups = nil
	var undecided []*Finding
	for _, k := range cases {
		f := r.newFinding(k)
		if k.Config != nil {
			k.Next = k.Config.Content(nil) // until planExport finds a reason for another text
		}
		if !k.SameData && k.Text != nil && !r.IsSkipped(k.Drift) && !r.judgeByRecord(f) {
			undecided = append(undecided, f)
		}
	}
	r.history.setFollowed(undecided)
	undecided = slices.DeleteFunc(undecided, r.judgeByHead)
	r.history.setFollowed(undecided)
	for _, f := range undecided {
		if f.Config == nil {
			r.judgeOrphan(f)
		} else {
			r.mergeThreeWay(f, r.pastOf(f))
			f.Printed = f.Printed || r.history.wasRendered(f.Path, f.Text)
		}
	}
}

// newFinding adds the finding of a case. Its state is that by the manifest, which holds unless the record or the
// commits know better.
func (r *Review) newFinding(k *output.Case) *Finding {
	isOrphan := k.Config == nil
	switch {
	case isOrphan && !k.Listed:
		k.State = output.NoCell
	case !isOrphan && k.Text == nil:
		k.State = output.NeverExported
		if k.Listed {
			k.State = output.FileDeleted
		}
	case k.SameData:
		k.State = output.InSync
	case !k.Listed:
		k.State = output.Unrecorded
	case k.FileDiffers && k.SourcesDiffer:
		k.State = output.BothChanged
	case k.FileDiffers:
		k.State = output.FileEdited
	default:
		k.State = output.SourcesChanged
	}
	r.findings[k.Path] = &Finding{Case: k}
	return r.findings[k.Path]
}

// judgeByHead is a fast path for a file that is unchanged since HEAD and agreed with its sources there. It marks such a
// file as SourcesChanged and returns true. That avoids parsing most configs, and searching earlier commits for them.
func (r *Review) judgeByHead(f *Finding) bool {
	heads := r.history.heads()
	if f.Config == nil || f.recordEntry != nil || len(heads) != 1 || r.history.operation != "" {
		return false
	}
	v := r.history.versionAt(heads[0], f.Path)
	if v.sources == nil || !bytes.Equal(v.text, f.Text) {
		return false
	}
	if printed := v.rendersText(f.Text); printed || yamltree.Equal(v.config(), v.sources) {
		f.State = output.SourcesChanged
		f.Printed = f.Printed || printed
		return true
	}
	return false
}

// mergeThreeWay merges the file of f with its sources, and sets f.merged, f.Differences and f.State. Where past does
// not know a value, the state that the manifest gave decides. It does nothing if the file is not a YAML map.
func (r *Review) mergeThreeWay(f *Finding, past threeway.History) {
	if !r.load(f) {
		return
	}
	f.merged, f.Differences = threeway.Merge(f.doc.Root, f.sources, func(part threeway.Locator) threeway.Agreement {
		old := past(part)
		switch {
		case old.Known:
		case f.Listed && !f.FileDiffers: // the manifest is the last resort
			old.Value = part(f.doc.Root)
			old.Known = true
		default:
			old.Value = part(f.sources)
			old.Known = f.Listed && !f.SourcesDiffer
		}
		return old
	})
	f.historyTooShort = f.historyTooShort && len(f.undecided()) > 0
	switch all := len(f.Differences); {
	case len(threeway.FilterByAuthor(f.Differences, threeway.Unknown)) > 0: // the state by the manifest holds
	case len(threeway.FilterByAuthor(f.Differences, threeway.Sources)) == all:
		f.State = output.SourcesChanged
	case len(threeway.FilterByAuthor(f.Differences, threeway.Config)) == all:
		f.State = output.FileEdited
	default:
		f.State = output.BothChanged
	}
}
