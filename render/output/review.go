package output

import (
	"bytes"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/work"
	"tailor/render/bundle"
)

// Case is an exported config that is not as its sources print it. The manifest alone gives its first fields, which
// [Want.Review] may correct.
//
// A config that no cell makes has no Config. Its state is SourcesChanged if it is to be removed, BothChanged if it
// stays with a warning, and NoCell if it is not tailor's.
type Case struct {
	Drift

	// Image is the name of its image.
	Image string
	// Recorded is the [bundle.DataSum] that the manifest has for the file, or "".
	Recorded string
	// Printed is true if tailor has printed this very text.
	Printed bool
	// Next is the text that the file gets, or nil if it stays.
	Next []byte
	// Copy keeps a copy of the file, also if it was not edited.
	Copy bool
	// Objection takes the place of what Compare would say about the file.
	Objection *diag.Diagnostic
}

// review makes the cases of an export. there has what was found for each file.
func (c *comparison) review(files []*Change, there []*found) {
	if c.want.Command != "export" {
		return
	}
	work.Parallel(len(files), runtime.GOMAXPROCS(0), func(_, i int) {
		if ch, at := files[i], there[i]; ch.config != nil && at != nil && at.err == nil && at.sum != ch.sum() {
			ch.verdict = c.caseOf(ch, *at)
		}
	})
	if c.want.Review == nil {
		return
	}
	var cases []*Case
	for _, ch := range files {
		if ch.verdict != nil {
			cases = append(cases, ch.verdict)
		}
	}
	orphans := c.orphans()
	cases = append(cases, orphans...)
	c.want.Review(cases)
	c.correctPast(orphans)
	for _, k := range cases {
		if k.Objection != nil {
			c.objections = append(c.objections, *k.Objection)
		}
	}
}

// caseOf judges a config by the manifest.
func (c *comparison) caseOf(ch *Change, at found) *Case {
	k := &Case{Drift: c.driftAt(ch, at), Image: ch.Image, Next: ch.config.Content(nil)}
	if past := ch.listed; past != nil {
		if k.Recorded, k.Printed = past.data, past.sum == at.sum; *past == (record{}) {
			k.Recorded = ch.config.DataSum()
		}
	}
	if c.want.Record || c.want.Accept && k.State == InSync {
		k.Next = nil
	}
	k.Copy = c.want.Review == nil && k.Text != nil && !k.Printed && k.Next != nil && hasOwnComment(k.Text, k.Next)
	return k
}

// orphans returns the cases of the configs that no cell makes.
func (c *comparison) orphans() (cases []*Case) {
	if !c.want.Full || c.want.Record || c.root == nil {
		return nil
	}
	known := slices.Clone(c.wanted)
	for _, e := range c.past.Files {
		known = append(known, &Change{Path: e.Path})
		if e.Kind != bundle.KindConfig || c.stays(e) || c.at(e.Path, e.Kind).info == nil {
			continue
		}
		k := &Case{Drift: Drift{Path: e.Path, State: BothChanged, Slug: e.Slug}, Image: e.Image, Recorded: e.Data}
		if k.Text, _ = c.root.ReadFile(e.Path); e.Knows(bundle.Sum(k.Text)) {
			k.State, k.Printed = SourcesChanged, e.SHA256 == bundle.Sum(k.Text)
		}
		cases = append(cases, k)
	}
	for _, d := range c.strays(known) {
		// Where case does not count, it is that very file.
		if !slices.ContainsFunc(c.wanted, func(ch *Change) bool { return strings.EqualFold(ch.Path, d.Path) }) {
			cases = append(cases, &Case{Drift: d})
		}
	}
	return cases
}

// correctPast makes the old manifest say what the review has found out about configs without a cell.
func (c *comparison) correctPast(orphans []*Case) {
	open := map[string]*Case{}
	for _, k := range orphans {
		if open[k.Path] = k; k.Copy {
			c.toCopy = append(c.toCopy, k.Path)
		}
	}
	c.past.Files = slices.DeleteFunc(c.past.Files, func(e bundle.Entry) bool {
		k := open[e.Path]
		if k != nil && k.State != NoCell && (k.State == SourcesChanged) == e.Knows(bundle.Sum(k.Text)) {
			delete(open, e.Path) // the manifest is right
		}
		return open[e.Path] != nil
	})
	for _, k := range orphans {
		e := bundle.Entry{
			Path: k.Path, Kind: bundle.KindConfig, ConfigEntry: &bundle.ConfigEntry{Slug: k.Slug, Image: k.Image},
		}
		if k.State == SourcesChanged {
			e.SHA256 = bundle.Sum(k.Text)
		}
		if open[k.Path] != nil && k.State != NoCell && !c.stays(e) {
			c.past.Files = append(c.past.Files, e)
		}
	}
}

// follow sets the status of an exported config with another text.
func (c *comparison) follow(ch *Change, k *Case) {
	if k.Next == nil {
		if k.State == InSync && (c.want.Accept || c.want.Review != nil) {
			ch.accepted, c.matched = ch.old, false
		}
		ch.old, ch.info = "", nil
		return
	}
	switch ch.rescue = k.Copy; {
	case !c.damaged && (k.State == Unrecorded || ch.listed == nil && c.want.Review == nil):
		ch.Status = Foreign
	case k.State == InSync || k.State == SourcesChanged:
		ch.Status = Changed
	default:
		c.edited(ch, k)
	}
}

// ownText returns the text that a config gets, or nil if that is the one which its sources print.
func (ch *Change) ownText() []byte {
	if ch.verdict == nil || bytes.Equal(ch.verdict.Next, ch.config.Content(nil)) {
		return nil
	}
	return ch.verdict.Next
}
