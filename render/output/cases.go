package output

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/work"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// Case is an exported config whose file is missing, or has another text than its sources render. [Inspect] collects
// the facts. The caller then decides, by setting State, Next, Copy and Objection.
//
// A config that no cell makes, an orphan, has no Config. Its State is SourcesChanged to remove it, BothChanged to keep
// it with a warning, and NoCell if it is not tailor's.
type Case struct {
	Drift
	Evidence
	// Image is the name of its image.
	Image string
	// Recorded is the [bundle.DataSum] that the manifest has for the file, or "".
	Recorded string
	// Printed is true if tailor has printed this very text.
	Printed bool

	// Next is the text to write, or nil to leave the file as it is.
	Next []byte
	// Copy keeps a backup of the file, even if it was not edited.
	Copy bool
	// Objection replaces the default warning or error about the file.
	Objection *diag.Diagnostic
}

// Evidence compares the data of an exported config with that of its sources, and both with the manifest. Layout and
// comments are ignored.
type Evidence struct {
	// SameData is true if the file has the data that its sources render.
	SameData bool
	// Listed is true if the manifest has an entry for the file.
	Listed bool
	// FileDiffers and SourcesDiffer are true if that side no longer has the data of the entry. They mean nothing with
	// SameData, or without an entry.
	FileDiffers, SourcesDiffer bool
}

// findCases returns the cases of the wanted configs, and links each to its change.
func (c *comparison) findCases(files []*Change, there []*existingFile) (cases []*Case) {
	work.Parallel(len(files), runtime.GOMAXPROCS(0), func(_, i int) {
		if ch, at := files[i], there[i]; ch.config != nil && at != nil && at.err == nil && at.sum != ch.sum() {
			ch.verdict = c.caseOf(ch, at.sum)
		}
	})
	for _, ch := range files {
		if ch.verdict != nil {
			cases = append(cases, ch.verdict)
		}
	}
	return cases
}

// caseOf collects the facts about a wanted config. sum is the hash of its file, or "" if that is missing.
func (c *Changes) caseOf(ch *Change, sum string) *Case {
	k := &Case{Drift: Drift{Path: ch.Path, Slug: ch.config.Output.Slug, Config: ch.config}, Image: ch.Image}
	if entry := ch.recorded; entry != nil {
		k.Listed = true
		k.Recorded = entry.data
		k.Printed = entry.sum == sum
		if *entry == (recordedSums{}) {
			k.Recorded = ch.config.DataSum()
		}
	}
	if sum != "" {
		k.Text, _ = os.ReadFile(filepath.Join(c.want.Dir, ch.Path)) // it could be read a moment ago
		k.Evidence = ch.evidence(k.Text, sum, c.prev.Pending)
	}
	return k
}

// evidence compares the existing text of a config, whose hash is sum, with its sources and its manifest entry. pending
// says that the manifest is that of an unfinished run.
func (ch *Change) evidence(text []byte, sum string, pending bool) Evidence {
	entry := ch.recorded
	if entry != nil && entry.hasSum(sum) && entry.data != "" && !pending { // the hashes suffice, so nothing is parsed
		same := entry.data == ch.config.DataSum()
		return Evidence{SameData: same, Listed: true, SourcesDiffer: !same}
	}
	existing := parse(text)
	wanted := parse(ch.config.Content(nil))
	e := Evidence{SameData: existing != nil && yamltree.Equal(existing, wanted), Listed: entry != nil}
	if e.Listed && !e.SameData {
		e.FileDiffers = !entry.hasSum(sum) && !entry.describes(text, existing)
		e.SourcesDiffer = *entry != recordedSums{} && !entry.describes(ch.config.Content(nil), wanted)
	}
	return e
}

// describes reports whether a config has the recorded data. A manifest without `version` has only the hash of the text.
func (r *recordedSums) describes(text []byte, config *yamltree.Node) bool {
	plain := bytes.ReplaceAll(bundle.WithoutHeader(text), []byte("\r\n"), []byte("\n"))
	return r.data == bundle.DataSum(config) || r.sum == bundle.Sum(text) || r.sum == bundle.Sum(plain)
}

// findOrphans returns the cases of the configs that no cell makes. Only a full run has any.
func (c *comparison) findOrphans() (cases []*Case) {
	if c.manifestOnly || !c.want.Full || c.want.Record || c.root == nil {
		return nil
	}
	known := slices.Clone(c.wanted)
	for _, e := range c.prev.Files {
		known = append(known, &Change{Path: e.Path})
		if e.Kind != bundle.KindConfig || c.keepsConfig(e) || c.inspectPath(e.Path, e.Kind).info == nil {
			continue
		}
		k := &Case{Drift: Drift{Path: e.Path, Slug: e.Slug}, Image: e.Image, Recorded: e.Data}
		k.Text, _ = c.root.ReadFile(e.Path)
		sum := bundle.Sum(k.Text)
		k.Evidence = Evidence{Listed: true, FileDiffers: !e.Knows(sum), SourcesDiffer: true}
		k.Printed = e.SHA256 == sum
		cases = append(cases, k)
	}
	for _, d := range c.unlistedConfigs(known) {
		// On a case-insensitive file system, it is the file of a wanted config.
		if !slices.ContainsFunc(c.wanted, func(ch *Change) bool { return strings.EqualFold(ch.Path, d.Path) }) {
			cases = append(cases, &Case{Drift: d})
		}
	}
	return cases
}
