package exported

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/items"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/threeway"
	"tailor/render"
	"tailor/render/output"
)

// shallowCloneReason explains a question that the full history would answer.
const shallowCloneReason = "this clone is shallow, so tailor cannot tell whether the config or its sources changed; " +
	"`git fetch --unshallow` gets the history"

// undecided returns the differences for which neither side wins.
func (f *Finding) undecided() []threeway.Difference {
	return threeway.FilterByAuthor(f.Differences, threeway.Both, threeway.Unknown)
}

// reasons returns the notes that explain why the user must decide about f: when the cell was removed or the sides
// stopped agreeing, or that the clone is shallow.
func (f *Finding) reasons() (all []string) {
	if f.removalDoubt != "" {
		all = append(all, "its cell was removed "+f.removalDoubt)
	}
	for _, d := range f.Differences {
		if reason := "the difference was introduced " + d.Doubt; d.Doubt != "" && !slices.Contains(all, reason) {
			all = append(all, reason)
		}
	}
	if f.historyTooShort {
		all = append(all, shallowCloneReason)
	}
	return all
}

// headline returns the main message of the question about f. file is how the message refers to the config.
func (f *Finding) headline(file string) string {
	isCertain := func(d threeway.Difference) bool { return d.Author == threeway.Both && d.Doubt == "" }
	if open := f.undecided(); len(open) > 0 && len(slices.DeleteFunc(slices.Clone(open), isCertain)) == 0 {
		return file + " and its sources have both changed " + diag.Count(len(open), "value")
	}
	return file + " differs from its sources, and tailor cannot tell which is right"
}

// Conflict returns the error about the values of f for which neither side wins, or nil. isNamed says that the user
// named the config on the command line. Otherwise all configs with the same question get the same error, so that it is
// printed once and one command resolves all of them.
func (r *Review) Conflict(f *Finding, isNamed bool) *diag.Diagnostic {
	switch {
	case len(f.undecided()) == 0:
		return nil
	case isNamed:
		return r.conflictFault([]*Finding{f}, CodeBothChanged)
	}
	return r.conflictFault(r.groupOf(f), CodeBothChanged)
}

// conflictFault returns the error with code that asks whether the configs in group or their sources are right. It shows
// the differences of the first config, or returns its syntax error instead.
func (r *Review) conflictFault(group []*Finding, code diag.Code) *diag.Diagnostic {
	if d := r.syntaxFault(group[0], code); d != nil {
		return d
	}
	f := group[0]
	files := make([]string, len(group))
	for i, member := range group {
		files[i] = r.DisplayPath(member.Path)
	}
	d := r.withDifferences(f, diag.Diagnostic{Code: code, Message: f.headline("`" + files[0] + "`")}, f.undecided())
	d.Notes = append(d.Notes, f.reasons()...)
	if code == output.CodeForeign && f.reasons() == nil {
		d.Notes = append(d.Notes, "tailor has no record of exporting this file")
	}
	if len(files) > 1 {
		d.Notes = append(d.Notes, "the same applies to "+diag.ListAtMost(files[1:], maxShown))
	}
	d.Help = "if the config is right, run `" + r.ForceCommand("absorb", files...) + "`\n" +
		"if the sources are right, run `" + r.ForceCommand("export", files...) + "`"
	if edits := f.editedPaths(); len(edits) > 0 {
		d.Help += ", which also discards the edit of " + diag.ListAtMost(edits, maxShown)
	}
	return d
}

// editedPaths returns the paths of the values that only the config has changed.
func (f *Finding) editedPaths() (names []string) {
	for _, d := range threeway.FilterByAuthor(f.Differences, threeway.Config) {
		names = append(names, d.Name)
	}
	return slices.Compact(names)
}

// groupOf returns the findings that raise the same question as f, including f, sorted by path.
func (r *Review) groupOf(f *Finding) []*Finding {
	key := func(f *Finding) string {
		parts := slices.Concat([]string{f.Image, strconv.Itoa(int(f.State))}, f.reasons(), f.editedPaths())
		for _, d := range f.undecided() {
			parts = append(parts, d.Name, items.DataKey(d.Config), items.DataKey(d.Sources))
		}
		return strings.Join(parts, "\x00")
	}
	if len(f.undecided()) == 0 {
		return []*Finding{f}
	}
	if r.groups == nil {
		r.groups = map[string][]*Finding{}
		for _, name := range slices.Sorted(maps.Keys(r.findings)) {
			if other := r.findings[name]; len(other.undecided()) > 0 {
				k := key(other)
				r.groups[k] = append(r.groups[k], other)
			}
		}
	}
	return r.groups[key(f)]
}

// orphanFault returns the error that asks whether the config of f, whose cell is gone, should be absorbed or deleted.
func (r *Review) orphanFault(f *Finding) *diag.Diagnostic {
	file := r.DisplayPath(f.Path)
	d := diag.New(CodeBothChanged, source.NewOutputPath(file).Whole(),
		"`"+file+"` no longer has a cell, and tailor cannot tell whether that is intended",
		"if the config is right, run `"+r.ForceCommand("absorb", file)+"`\nif the sources are right, run `"+
			removeCommand(file)+"`")
	d.Notes = f.reasons()
	if f.State == output.BothChanged {
		d.Message = "`" + file + "` was edited since the export, and the sources no longer export it"
	}
	return &d
}

// overwriteWarning returns the warning that an export overwrites or deletes the config of f although the history leaves
// doubt that the sources are right. It returns nil if there is no such doubt, or if f is Unrecorded.
func (r *Review) overwriteWarning(f *Finding) *diag.Diagnostic {
	if len(f.reasons()) == 0 || f.State == output.Unrecorded {
		return nil
	}
	file := r.DisplayPath(f.Path)
	verb := "overwrites"
	if f.Config == nil {
		verb = "deletes"
	}
	kept := output.CopyPath(r.dir, f.Path, f.Text)
	d := r.withDifferences(f, diag.Diagnostic{
		Severity: diag.Warning, Code: render.CodeEdited,
		Message: "`" + file + "` may have been edited; exporting " + verb + " it, and keeps a backup as `" + kept + "`",
		Help:    "if the config was right, restore the backup and run `" + r.ForceCommand("absorb", file) + "`",
	}, threeway.FilterByAuthor(f.Differences, threeway.Both, threeway.Config))
	d.Notes = append(d.Notes, f.reasons()...)
	return d
}

// DisplayPath returns name, a path in the export directory, as messages show it: joined with that directory, and
// without a detour through ".." if the file is below the current directory.
func (r *Review) DisplayPath(name string) string {
	name = filepath.Join(r.dir, name)
	if !strings.HasPrefix(name, "..") {
		return name
	}
	here := render.WithoutLinks(".")
	return cmp.Or(relpath.Local(here, filepath.Join(here, name)), name)
}
