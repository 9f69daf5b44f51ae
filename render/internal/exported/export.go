package exported

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/threeway"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
	"tailor/render/output"
)

// planExport decides what an export does with each judged config. With force, the sources win everywhere.
func (r *Review) planExport(cases []*output.Case, force bool) {
	keep := r.w.Settings.KeepEdits && !force
	var missing []string
	for _, k := range cases {
		switch f := r.findings[k.Path]; {
		case k.Config == nil:
			r.prepareDeletion(f, keep, force)
		case k.Text == nil:
			missing = append(missing, k.Path)
		case k.State == output.Unrecorded && !force:
			f.Objection = r.conflictFault(r.groupOf(f), output.CodeForeign)
		case keep && (k.State == output.FileEdited || k.State == output.BothChanged):
			f.Objection = r.unabsorbedFault(f)
		default:
			r.chooseNextText(f)
			if !force {
				f.Objection = r.overwriteWarning(f)
			}
		}
	}
	r.followRenames(cases, missing)
	if keep {
		for _, f := range r.deletedByCommit(missing) {
			f.Objection = r.deletedConfigFault(f)
		}
	}
}

// deletedByCommit returns the findings for those paths in missing that a commit has deleted and that git does not
// ignore.
func (r *Review) deletedByCommit(missing []string) (deleted []*Finding) {
	r.JudgeMissing(missing)
	for _, name := range missing {
		if f := r.findings[name]; f.Last != nil && r.history.readAtHead(filepath.Join(r.dir, name)) == nil &&
			!r.history.workTree.Ignores(filepath.Join(r.history.dir, name)) {
			deleted = append(deleted, f)
		}
	}
	return deleted
}

// chooseNextText decides how an export overwrites the existing config of f. It sets f.Next, which preserves the layout
// and comments of a config that a person has edited, and sets f.Copy if the file needs a backup.
func (r *Review) chooseNextText(f *Finding) {
	file := filepath.Join(r.dir, f.Path)
	header := headerOf(f.Config.Text)
	last := r.record.validEntry(f.Path, f.Recorded)
	switch isGenerated := f.Printed && (f.State == output.InSync || f.State == output.SourcesChanged); {
	case isGenerated && !r.w.Settings.KeepEdits && (last == nil || !last.Absorbed):
		f.Copy = false
		return
	case f.Printed:
	case f.State == output.InSync:
		f.Next = withHeader(f.Text, header)
		f.Copy = false
		if bytes.Equal(f.Next, f.Text) {
			f.Next = nil
		}
		return
	default:
		f.Next = withHeader(r.UpdatedText(f), header)
	}
	isFromLastExport := f.Printed && last != nil && !last.Absorbed
	f.inRemarks = true
	f.Copy = f.State == output.Unrecorded ||
		!isFromLastExport && r.LosesUncommitted(file, bundle.WithoutHeader(f.Text), f.Next)
}

// UpdatedText returns the text of the file of f, edited to have exactly the data of its sources. If the file is not a
// YAML map, as after a merge conflict, its version in HEAD supplies the layout. Without a usable layout, the result is
// the rendered text.
func (r *Review) UpdatedText(f *Finding) []byte {
	isValid := r.load(f)
	doc := f.doc
	if !isValid {
		doc, _ = yamledit.Open("", r.history.readAtHead(filepath.Join(r.dir, f.Path)))
	}
	if !slices.ContainsFunc(f.sources.Keys(), func(key string) bool { return doc.Root.Get(key) != nil }) &&
		f.State != output.SourcesChanged || doc.Root == nil {
		return f.Config.Text
	}
	return r.rewrite(f, doc, f.sources)
}

// MergedText returns the text of the file of f with the changes that only its sources have made. The edits of the file
// are preserved.
func (r *Review) MergedText(f *Finding) []byte {
	if len(threeway.FilterByAuthor(f.Differences, threeway.Sources)) == 0 {
		return f.Text
	}
	return r.rewrite(f, f.doc, f.merged)
}

// SourcesWritten switches a review from [ForAbsorb] to [ForRecord]. merged has the new texts of the configs whose
// sources had changed too, by their paths. All other files are left as they are.
func (r *Review) SourcesWritten(merged map[string][]byte) {
	r.purpose = ForRecord
	r.merged = merged
	r.chosen = r.findings
}

// planRecord gives the merged texts to their configs, unless a file was saved again after absorb read it.
func (r *Review) planRecord(cases []*output.Case) {
	r.findings = make(map[string]*Finding, len(cases))
	for _, k := range cases {
		f := r.newFinding(k)
		if text := r.merged[k.Path]; text != nil && bytes.Equal(k.Text, r.chosen[k.Path].Text) {
			k.State = output.SourcesChanged
			k.Next = text
			k.Copy = r.LosesUncommitted(filepath.Join(r.dir, k.Path), k.Text, text)
			f.inRemarks = true
		}
	}
}

// Remarks returns the lines to print after an export or absorb: one for each value that changes in configs that people
// maintain and, unless dryRun is set, one for each backup that no warning mentions.
func (r *Review) Remarks(dryRun bool) []string {
	var changes, copies []string
	files := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(r.findings)) {
		f := r.findings[name]
		file := diag.Clean(filepath.Join(r.dir, name))
		if !f.inRemarks {
			continue
		}
		if f.Copy && !dryRun && f.State != output.FileEdited && f.State != output.BothChanged {
			if _, err := os.Stat(output.CopyPath(r.dir, file, f.Text)); err == nil { // a file that was kept has none
				copies = append(copies, BackupRemark(r.dir, file, f.Text))
			}
		}
		for _, change := range DescribeChanges(f.Text, f.Next) {
			if files[change] == nil {
				changes = append(changes, change)
			}
			files[change] = append(files[change], file)
		}
	}
	rows := make([][]string, len(changes))
	for i, change := range changes {
		rows[i] = []string{change, "in " + diag.JoinFirst(3, files[change])}
	}
	return append(diag.Columns(rows, "   "), copies...)
}

// DescribeChanges returns a line for each value that differs between before and after, two texts of a config. It
// returns nil if after is nil or before is not a YAML map.
func DescribeChanges(before, after []byte) []string {
	old := parse(before)
	if after == nil || old == nil || old.Kind != yamltree.Map {
		return nil
	}
	_, all := threeway.Merge(old, parse(after), threeway.Since(old))
	out := make([]string, len(all))
	for i, d := range all {
		out[i] = diag.Clean(d.String())
	}
	return out
}

// BackupRemark returns the message that says where below dir the previous content of file is backed up.
func BackupRemark(dir, file string, content []byte) string {
	return diag.Clean("the previous version of " + file + " is saved as " + output.CopyPath(dir, file, content))
}
