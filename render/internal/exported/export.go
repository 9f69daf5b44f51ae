package exported

import (
	"bytes"
	"maps"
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
			r.prune(f, keep, force)
		case k.Text == nil:
			missing = append(missing, k.Path)
		case k.State == output.Unrecorded && !force:
			f.Objection = r.question(r.groupOf(f), output.CodeForeign)
		case keep && (k.State == output.FileEdited || k.State == output.BothChanged):
			f.Objection = r.unabsorbed(f)
		default:
			r.replace(f)
			if !force {
				f.Objection = r.overruled(f)
			}
		}
	}
	r.followRenames(cases, missing)
	if keep {
		for _, f := range r.deletedByCommit(missing) {
			f.Objection = r.deletion(f)
		}
	}
}

// deletedByCommit returns those of some missing configs that a commit has deleted.
func (r *Review) deletedByCommit(missing []string) (deleted []*Finding) {
	r.JudgeMissing(missing)
	for _, name := range missing {
		if f := r.findings[name]; f.Last != nil && r.history.committed(filepath.Join(r.dir, name)) == nil &&
			!r.history.now.Ignores(filepath.Join(r.history.dir, name)) {
			deleted = append(deleted, f)
		}
	}
	return deleted
}

// replace decides which text a config gets.
func (r *Review) replace(f *Finding) {
	file, header := filepath.Join(r.dir, f.Path), headerOf(f.Config.Text)
	last := r.record.current(f.Path, f.Recorded)
	switch isTailors := f.Printed && (f.State == output.InSync || f.State == output.SourcesChanged); {
	case isTailors && !r.w.Settings.KeepEdits && (last == nil || !last.Absorbed):
		f.Copy = false
		return
	case f.Printed:
	case f.State == output.InSync:
		if f.Next, f.Copy = withHeader(f.Text, header), false; bytes.Equal(f.Next, f.Text) {
			f.Next = nil
		}
		return
	default:
		f.Next = withHeader(r.Updated(f), header)
	}
	isOwn := f.Printed && last != nil && !last.Absorbed
	f.Copy, f.announced = f.State == output.Unrecorded || !isOwn && r.Loses(file, bundle.WithoutHeader(f.Text), f.Next),
		true
}

// Updated returns the text of a config with the data of its sources. If the file is broken, as by a merge, that of HEAD
// gives the layout.
func (r *Review) Updated(f *Finding) []byte {
	isWhole := r.read(f)
	doc := f.doc
	if !isWhole {
		doc, _ = yamledit.Open("", r.history.committed(filepath.Join(r.dir, f.Path)))
	}
	if !slices.ContainsFunc(f.sources.Keys(), func(key string) bool { return doc.Root.Get(key) != nil }) &&
		f.State != output.SourcesChanged || doc.Root == nil {
		return f.Config.Text
	}
	return r.rewrite(f, doc, f.sources)
}

// Merged returns the text of a config with the changes that only its sources have made.
func (r *Review) Merged(f *Finding) []byte {
	if len(threeway.By(f.Differences, threeway.Sources)) == 0 {
		return f.Text
	}
	return r.rewrite(f, f.doc, f.merged)
}

// SourcesWritten switches a review from [ForAbsorb] to [ForRecord]. merged has the new texts of the configs whose
// sources had changed too, by their paths. All other files are left as they are.
func (r *Review) SourcesWritten(merged map[string][]byte) {
	r.purpose, r.merged, r.chosen = ForRecord, merged, r.findings
}

// planRecord gives the merged texts to their configs, unless a file was saved again after absorb read it.
func (r *Review) planRecord(cases []*output.Case) {
	r.findings = make(map[string]*Finding, len(cases))
	for _, k := range cases {
		f := r.newFinding(k)
		if text := r.merged[k.Path]; text != nil && bytes.Equal(k.Text, r.chosen[k.Path].Text) {
			k.State, k.Next, k.Copy = output.SourcesChanged, text, r.Loses(filepath.Join(r.dir, k.Path), k.Text, text)
			f.announced = true
		}
	}
}

// Remarks returns a line for each value that changes in people's configs, and for each copy that no warning names.
func (r *Review) Remarks(dryRun bool) []string {
	var changes, copies []string
	files := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(r.findings)) {
		f, file := r.findings[name], diag.Clean(filepath.Join(r.dir, name))
		if !f.announced {
			continue
		}
		if f.Copy && !dryRun && f.State != output.FileEdited && f.State != output.BothChanged {
			copies = append(copies, CopyRemark(r.dir, file, f.Text))
		}
		for _, change := range Changes(f.Text, f.Next) {
			if files[change] == nil {
				changes = append(changes, change)
			}
			files[change] = append(files[change], file)
		}
	}
	rows := make([][]string, len(changes))
	for i, change := range changes {
		rows[i] = []string{change, "in " + diag.First(3, files[change])}
	}
	return append(diag.Columns(rows, "   "), copies...)
}

// Changes returns a line for each value in which two texts of a config differ.
func Changes(before, after []byte) []string {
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

// CopyRemark names the copy of a file.
func CopyRemark(dir, file string, content []byte) string {
	return diag.Clean("the earlier " + file + " is kept as " + output.CopyPath(dir, file, content))
}
