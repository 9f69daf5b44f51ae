// Package exported handles configs that are committed and that people edit. It determines whether a config or its
// sources changed, and computes the next text of the config.
//
// For each value in which a config and its sources differ, the side wins that has changed since the two last agreed
// (package threeway). That last agreement is looked up in three places, and the first answer is used:
//
//  1. The record of the last export, absorb or import in this checkout, until HEAD moves (record.go).
//  2. The commits (history.go).
//  3. The manifest, which has one hash for the whole config (judge.go).
//
// The sources win only if their change is unlikely to be an accident (divergence.go, intended.go). Otherwise the user
// is asked (questions.go).
//
// All three can be wrong, because none sees what happens between a command and a commit. So no irreversible step relies
// on them: see [Review.LosesUncommitted].
package exported

import (
	"context"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/threeway"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/output"
)

// Review determines, for the configs in the directory of an export, whether the file or its sources changed. Close it
// after use.
type Review struct {
	w            *render.Workspace
	dir          string // the export directory
	record       *record
	history      *history
	findings     map[string]*Finding                // by path in dir
	groups       map[string][]*Finding              // findings that raise the same question; filled by groupOf
	commentCache map[*source.File]yamledit.Comments // the parsed comments of each source file
	purpose      Purpose
	// merged has the new texts of absorbed configs, and chosen the findings from which they were made. Both are by path.
	merged map[string][]byte
	chosen map[string]*Finding

	// Flags are added to each command that a message suggests.
	Flags []string
	// Skipped reports whether `skip` leaves out the cell of a slug. It may be nil.
	Skipped func(slug string) bool
}

// Finding is what a review knows about a config whose file differs from the text that its sources render.
type Finding struct {
	*output.Case

	// Differences are the values in which the file and its sources differ. They are nil if a shortcut has shown that
	// only the sources changed.
	Differences []threeway.Difference
	// Last is the text with which a missing config was last committed, or nil.
	Last []byte

	doc             *yamledit.Document // the parsed file, once it is loaded
	faults          []diag.Diagnostic  // the YAML errors of the file
	sources         *yamltree.Node     // the config that the sources render
	merged          *yamltree.Node     // the file with the changes that only the sources made
	recordEntry     *entry             // its valid record entry, if the commits must be consulted too
	inRemarks       bool               // [Review.Remarks] lists its changed values and its backup
	removalDoubt    string             // when the cell of an orphan was removed, if that may be an accident
	historyTooShort bool               // a shallow clone lacks the commits that would decide
}

// Purpose says what a [Review] does with its verdicts.
type Purpose int

// The purposes.
const (
	ForExport Purpose = iota // overwrite or protect each config
	ForCheck                 // find the questions that need a person; the verdict is that of a fresh clone
	ForAbsorb                // only say who changed what
	ForRecord                // note that the configs agree with the sources, after absorb or import
)

// New returns the review of the export that o describes.
func New(ctx context.Context, w *render.Workspace, o bundle.Options, purpose Purpose) *Review {
	return &Review{
		w: w, purpose: purpose, dir: o.OutputDir, record: openRecord(o.OutputDir), history: newHistory(ctx, w, o),
		commentCache: map[*source.File]yamledit.Comments{},
	}
}

// Compare is [output.CompareContext] for exported configs: it reads the directory, judges each config that differs, and
// returns the changes that follow.
func (r *Review) Compare(ctx context.Context, want output.Want) (*output.Changes, []diag.Diagnostic, error) {
	inspection := output.Inspect(ctx, want)
	switch cases := inspection.Cases; r.purpose {
	case ForExport:
		r.judge(cases)
		r.planExport(cases, want.Force)
	case ForCheck:
		r.judge(cases)
		r.findQuestions(cases, want.Configs)
	case ForAbsorb:
		r.judge(cases)
	case ForRecord:
		r.planRecord(cases)
	}
	return inspection.Changes(ctx)
}

// Close stops the git processes of the review and deletes their temporary files.
func (r *Review) Close() { r.history.closeTree() }

// FindingFor returns the finding for name, a path in the export directory, or nil.
func (r *Review) FindingFor(name string) *Finding { return r.findings[name] }

// IsSkipped reports whether a config that seems to have no cell is that of a skipped one.
func (r *Review) IsSkipped(d output.Drift) bool {
	return d.State == output.NoCell && r.Skipped != nil && r.Skipped(r.w.Slug(filepath.Join(r.dir, d.Path)))
}

// load sets f.doc and f.sources on its first call for f. It reports whether the file is a YAML map.
func (r *Review) load(f *Finding) bool {
	if f.doc == nil {
		f.doc, f.faults = yamledit.Open(r.history.fromRoot(f.Path), f.Text)
		f.sources = treeOf(r.w, f.Config.Rendering)
	}
	return f.doc.Root != nil && f.doc.Root.Kind == yamltree.Map
}

// treeOf returns the tree of the config c, whose nodes have their positions in the sources. A bundle does not keep the
// tree, so it is merged again if necessary.
func treeOf(w *render.Workspace, c render.Rendering) *yamltree.Node {
	if c.Config == nil {
		c, _, _ = c.Trial(c.Cell.Layers, w.Params())
	}
	return c.Config
}

// LosesUncommitted reports whether changing file from before to after would drop a line that its version in HEAD does
// not have. file is a path of the operating system.
func (r *Review) LosesUncommitted(file string, before, after []byte) bool {
	lost := linesOf(before).minus(linesOf(after))
	return len(lost) > 0 && len(linesOf(before).minus(linesOf(r.history.readAtHead(file))).intersect(lost)) > 0
}

// InGit reports whether the configs are in a checkout of git.
func (r *Review) InGit() bool { return r.record.stamp != outsideGit }

// parse returns the YAML tree of text, or nil if it has none.
func parse(text []byte) *yamltree.Node {
	root, _ := yamltree.Parse(source.New("", text))
	return root
}
