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
	r.findings, r.groups = make(map[string]*Finding, len(cases)), nil
	var undecided []*Finding
	for _, k := range cases {
		f := r.newFinding(k)
		if k.Config != nil {
			k.Next = k.Config.Content(nil) // until planExport finds a reason for another text
		}
		if !k.SameData && k.Text != nil && !r.IsSkipped(k.Drift) && !r.byRecord(f) {
			undecided = append(undecided, f)
		}
	}
	r.history.follow(undecided)
	undecided = slices.DeleteFunc(undecided, r.isAsCommitted)
	r.history.follow(undecided)
	for _, f := range undecided {
		if f.Config == nil {
			r.judgeOrphan(f)
		} else {
			r.merge(f, r.pastOf(f))
			f.Printed = f.Printed || r.history.hasPrinted(f.Path, f.Text)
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
		if k.State = output.NeverExported; k.Listed {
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

// isAsCommitted judges a config that is as HEAD has it and prints it, and reports whether it is one. That spares
// parsing most configs, and looking for them in earlier commits.
func (r *Review) isAsCommitted(f *Finding) bool {
	heads := r.history.heads()
	if f.Config == nil || f.absorbed != nil || len(heads) != 1 || r.history.operation != "" {
		return false
	}
	v := r.history.at(heads[0], f.Path)
	if v.sources == nil || !bytes.Equal(v.text, f.Text) {
		return false
	}
	if printed := v.prints(f.Text); printed || yamltree.Equal(v.config(), v.sources) {
		f.State, f.Printed = output.SourcesChanged, f.Printed || printed
		return true
	}
	return false
}

// merge finds the differences of a config, and gives it the state that they make.
func (r *Review) merge(f *Finding, past threeway.Past) {
	if !r.read(f) {
		return
	}
	f.merged, f.Differences = threeway.Merge(f.doc.Root, f.sources, func(part threeway.Part) threeway.Agreement {
		old := past(part)
		switch {
		case old.Known:
		case f.Listed && !f.FileDiffers: // the manifest is the last resort
			old.Value, old.Known = part(f.doc.Root), true
		default:
			old.Value, old.Known = part(f.sources), f.Listed && !f.SourcesDiffer
		}
		return old
	})
	f.isCutOff = f.isCutOff && len(f.undecided()) > 0
	switch all := len(f.Differences); {
	case len(threeway.By(f.Differences, threeway.Unknown)) > 0: // the state by the manifest holds
	case len(threeway.By(f.Differences, threeway.Sources)) == all:
		f.State = output.SourcesChanged
	case len(threeway.By(f.Differences, threeway.Config)) == all:
		f.State = output.FileEdited
	default:
		f.State = output.BothChanged
	}
}
