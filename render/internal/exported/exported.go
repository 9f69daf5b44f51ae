// Package exported looks after configs that are committed, and that people edit: it finds out who changed what, and
// which text a config gets.
//
// For each value in which a config and its sources differ, the side wins that has changed since the two last agreed
// (package threeway). Three witnesses know of that, and the first one with an answer counts:
//
//  1. The record of the last export, absorb or import in this checkout, until HEAD moves (record.go).
//  2. The commits (history.go).
//  3. The manifest, which has one hash for the whole config (package output).
//
// The sources win only after a plain change (parting.go). Otherwise the user is asked (questions.go).
//
// The witnesses can all be wrong, for none sees what happens between a command and a commit. So nothing rests on them
// that cannot be undone: see [Review.Loses].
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

// Review judges the configs in the directory of an export. Close it after use.
type Review struct {
	w        *render.Workspace
	dir      string
	record   *record
	history  *history
	findings map[string]*Finding
	groups   map[string][]*Finding              // those with the same question, once one is asked
	comments map[*source.File]yamledit.Comments // of sources
	purpose  Purpose
	// merged has the new texts of absorbed configs, and chosen the findings from which they were made. Both are by path.
	merged map[string][]byte
	chosen map[string]*Finding

	// Flags are added to each command that a message suggests.
	Flags []string
	// Skipped reports whether `skip` leaves out the cell of a slug. It may be nil.
	Skipped func(slug string) bool
}

// Finding is what a review knows about a config that is not as its sources print it.
type Finding struct {
	*output.Case

	// Differences are nil where it takes no closer look to know that only the sources changed.
	Differences []threeway.Difference
	// Last is the text with which a missing config was last committed, or nil.
	Last []byte

	doc       *yamledit.Document
	faults    []diag.Diagnostic // of its YAML
	sources   *yamltree.Node
	merged    *yamltree.Node
	absorbed  *entry // the record of an absorb since HEAD moved, or nil
	announced bool   // the changes of its values are printed
	doubt     string // for a config without a cell: when the cell was removed, if that may be an accident
	isCutOff  bool   // a shallow clone ends before the history answers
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
		w: w, purpose: purpose, dir: o.OutputDir, record: recordOf(o.OutputDir), history: newHistory(ctx, w, o),
		comments: map[*source.File]yamledit.Comments{},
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

// Close ends git.
func (r *Review) Close() { r.history.close() }

// Of returns the finding about a path in the directory, or nil.
func (r *Review) Of(name string) *Finding { return r.findings[name] }

// IsSkipped reports whether a config that seems to have no cell is that of a skipped one.
func (r *Review) IsSkipped(d output.Drift) bool {
	return d.State == output.NoCell && r.Skipped != nil && r.Skipped(r.w.Slug(filepath.Join(r.dir, d.Path)))
}

// read parses a config and renders its sources, once. It returns false if the file is no map.
func (r *Review) read(f *Finding) bool {
	if f.doc == nil {
		f.doc, f.faults = yamledit.Open(r.history.fromRoot(f.Path), f.Text)
		f.sources = r.treeOf(f.Config.Rendering)
	}
	return f.doc.Root != nil && f.doc.Root.Kind == yamltree.Map
}

// treeOf returns a config with the places of its sources. A bundle does not keep it.
func (r *Review) treeOf(c render.Rendering) *yamltree.Node {
	if c.Config == nil {
		c, _, _ = c.Trial(c.Cell.Layers, r.w.Params())
	}
	return c.Config
}

// Loses reports whether a file would lose a line that HEAD does not have. file is a path of the operating system.
func (r *Review) Loses(file string, before, after []byte) bool {
	lost := linesOf(before).minus(linesOf(after))
	return len(lost) > 0 && len(linesOf(before).minus(linesOf(r.history.committed(file))).common(lost)) > 0
}

// InGit reports whether the configs are in a checkout of git.
func (r *Review) InGit() bool { return r.record.stamp != outsideGit }

func parse(text []byte) *yamltree.Node {
	root, _ := yamltree.Parse(source.New("", text))
	return root
}
