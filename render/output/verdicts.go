package output

import (
	"bytes"
	"slices"

	"tailor/render/bundle"
)

// applyOrphanVerdicts edits the loaded copy of the previous manifest so that the normal pruning of stale files carries
// out the verdicts: an orphan to remove gets the hash of its file, one to keep gets none, and one that is not tailor's
// loses its entry.
func (c *comparison) applyOrphanVerdicts() {
	mismatched := map[string]*Case{}
	for _, k := range c.orphans {
		mismatched[k.Path] = k
		if k.Copy {
			c.toBackUp = append(c.toBackUp, k.Path)
		}
	}
	c.prev.Files = slices.DeleteFunc(c.prev.Files, func(e bundle.Entry) bool {
		k := mismatched[e.Path]
		if k != nil && k.State != NoCell && (k.State == SourcesChanged) == e.Knows(bundle.Sum(k.Text)) {
			delete(mismatched, e.Path) // the entry leads to the verdict already
		}
		return mismatched[e.Path] != nil
	})
	for _, k := range c.orphans {
		e := bundle.Entry{
			Path: k.Path, Kind: bundle.KindConfig, ConfigEntry: &bundle.ConfigEntry{Slug: k.Slug, Image: k.Image},
		}
		if k.State == SourcesChanged {
			e.SHA256 = bundle.Sum(k.Text)
		}
		if mismatched[k.Path] != nil && k.State != NoCell && !c.keepsConfig(e) {
			c.prev.Files = append(c.prev.Files, e)
		}
	}
}

// applyVerdict sets the status of an exported config whose file has another text, as its case says.
func (c *comparison) applyVerdict(ch *Change, k *Case) {
	if k.Next == nil {
		if k.State == InSync && (c.want.Accept || !c.manifestOnly) {
			ch.acceptedSum = ch.oldSum
			c.prevMatches = false
		}
		ch.oldSum = ""
		ch.oldInfo = nil
		return
	}
	ch.backUp = k.Copy
	switch {
	case !c.prevDamaged && (k.State == Unrecorded || ch.recorded == nil && c.manifestOnly):
		ch.Status = Foreign
	case k.State == InSync || k.State == SourcesChanged:
		ch.Status = Changed
	default:
		c.markEdited(ch, k)
	}
}

// customText returns the text that the verdict gives a config, or nil if that is the rendered text.
func (ch *Change) customText() []byte {
	if ch.verdict == nil || bytes.Equal(ch.verdict.Next, ch.config.Content(nil)) {
		return nil
	}
	return ch.verdict.Next
}
