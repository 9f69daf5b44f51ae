package output

import "bytes"

// decideByManifest decides the cases of an export for the callers of [Compare], and then calls [Want.Review]. It is for
// other programs: the commands of tailor use [Inspect], and also consult git.
func (in *Inspection) decideByManifest() {
	c := in.comparison
	for _, k := range in.Cases {
		k.State = k.stateByManifest()
		if k.Config != nil && !c.want.Record && (!c.want.Accept || k.State != InSync) {
			k.Next = k.Config.Content(nil)
			k.Copy = c.manifestOnly && k.Text != nil && !k.Printed && hasExtraComment(k.Text, k.Next)
		}
	}
	if !c.manifestOnly && c.committed && len(c.faults) == 0 && in.err == nil {
		c.want.Review(in.Cases)
	}
}

// stateByManifest returns the state of a config that nobody has decided about.
func (k *Case) stateByManifest() State {
	missing := k.Config != nil && k.Text == nil
	switch {
	case missing && k.Listed:
		return FileDeleted
	case missing:
		return NeverExported
	case k.SameData:
		return InSync
	case !k.Listed && k.Config == nil:
		return NoCell
	case !k.Listed:
		return Unrecorded
	case !k.FileDiffers:
		return SourcesChanged
	case !k.SourcesDiffer:
		return FileEdited
	}
	return BothChanged
}

// hasExtraComment reports whether text has a line that contains `#` and that other lacks. Indentation is ignored.
func hasExtraComment(text, other []byte) bool {
	known := map[string]bool{}
	for line := range bytes.Lines(other) {
		known[string(bytes.TrimSpace(line))] = true
	}
	for line := range bytes.Lines(text) {
		if bytes.ContainsRune(line, '#') && !known[string(bytes.TrimSpace(line))] {
			return true
		}
	}
	return false
}
