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

// cutOff is the reason for a question that the whole history would answer.
const cutOff = "this clone is shallow, so tailor cannot see who changed what; `git fetch --unshallow` gets the history"

// undecided returns the differences for which neither side wins.
func (f *Finding) undecided() []threeway.Difference {
	return threeway.By(f.Differences, threeway.Both, threeway.Unknown)
}

// reasons returns what the history says about a question: when the sides stopped agreeing, or that it is incomplete.
func (f *Finding) reasons() (all []string) {
	if f.doubt != "" {
		all = append(all, "its cell was removed "+f.doubt)
	}
	for _, d := range f.Differences {
		if reason := "the difference arose " + d.Doubt; d.Doubt != "" && !slices.Contains(all, reason) {
			all = append(all, reason)
		}
	}
	if f.isCutOff {
		all = append(all, cutOff)
	}
	return all
}

// headline says what the question about a config is.
func (f *Finding) headline(file string) string {
	isCertain := func(d threeway.Difference) bool { return d.Author == threeway.Both && d.Doubt == "" }
	if open := f.undecided(); len(open) > 0 && len(slices.DeleteFunc(slices.Clone(open), isCertain)) == 0 {
		return file + " and its sources have both changed " + diag.Count(len(open), "value")
	}
	return file + " differs from its sources, and tailor cannot tell which is right"
}

// Conflict returns the error about the values of a config for which neither side wins, or nil. Unless the config was
// named, configs with the same question get the same error. So it is printed once, and one command answers it for all.
func (r *Review) Conflict(f *Finding, isNamed bool) *diag.Diagnostic {
	switch {
	case len(f.undecided()) == 0:
		return nil
	case isNamed:
		return r.question([]*Finding{f}, CodeBothChanged)
	}
	return r.question(r.groupOf(f), CodeBothChanged)
}

// question asks whether some configs or their sources are right.
func (r *Review) question(group []*Finding, code diag.Code) *diag.Diagnostic {
	if d := r.unreadable(group[0], code); d != nil {
		return d
	}
	f, files := group[0], make([]string, len(group))
	for i, member := range group {
		files[i] = r.Shown(member.Path)
	}
	d := r.fault(f, diag.Diagnostic{Code: code, Message: f.headline("`" + files[0] + "`")}, f.undecided())
	d.Notes = append(d.Notes, f.reasons()...)
	if code == output.CodeForeign && f.reasons() == nil {
		d.Notes = append(d.Notes, "tailor has no record of exporting this file")
	}
	if len(files) > 1 {
		d.Notes = append(d.Notes, "the same applies to "+diag.Some(files[1:], mostShown))
	}
	d.Help = "if the config is right, run `" + r.Forced("absorb", files...) + "`\n" +
		"if the sources are right, run `" + r.Forced("export", files...) + "`"
	if edits := f.editedNames(); len(edits) > 0 {
		d.Help += ", which also drops the edit of " + diag.Some(edits, mostShown)
	}
	return d
}

// editedNames returns the paths of the values that only the config has changed.
func (f *Finding) editedNames() (names []string) {
	for _, d := range threeway.By(f.Differences, threeway.Config) {
		names = append(names, d.Name)
	}
	return slices.Compact(names)
}

// groupOf returns the configs with the same question as one, sorted by path.
func (r *Review) groupOf(f *Finding) []*Finding {
	key := func(f *Finding) string {
		parts := slices.Concat([]string{f.Image, strconv.Itoa(int(f.State))}, f.reasons(), f.editedNames())
		for _, d := range f.undecided() {
			parts = append(parts, d.Name, items.Data(d.Config), items.Data(d.Sources))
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

// orphanQuestion asks whether a config should be deleted, now that its cell is gone.
func (r *Review) orphanQuestion(f *Finding) *diag.Diagnostic {
	file := r.Shown(f.Path)
	d := diag.New(CodeBothChanged, source.NewOutputPath(file).Whole(),
		"`"+file+"` no longer has a cell, and tailor cannot tell whether that is intended",
		"if the config is right, run `"+r.Forced("absorb", file)+"`\nif the sources are right, run `"+removal(file)+"`")
	if d.Notes = f.reasons(); f.State == output.BothChanged {
		d.Message = "`" + file + "` was edited since the export, and the sources no longer export it"
	}
	return &d
}

// overruled returns the warning about a question that an export answers for the sources, or nil if there is none.
func (r *Review) overruled(f *Finding) *diag.Diagnostic {
	if len(f.reasons()) == 0 || f.State == output.Unrecorded {
		return nil
	}
	file, verb := r.Shown(f.Path), "overwrites"
	if f.Config == nil {
		verb = "deletes"
	}
	kept := output.CopyPath(r.dir, f.Path, f.Text)
	d := r.fault(f, diag.Diagnostic{
		Severity: diag.Warning, Code: render.CodeEdited,
		Message: "`" + file + "` may have an edit: exporting " + verb + " it, and keeps a copy as `" + kept + "`",
		Help:    "if the config was right, put the copy back and run `" + r.Forced("absorb", file) + "`",
	}, threeway.By(f.Differences, threeway.Both, threeway.Config))
	d.Notes = append(d.Notes, f.reasons()...)
	return d
}

// Shown turns a path in the directory into the shortest one from the current directory.
func (r *Review) Shown(name string) string {
	name = filepath.Join(r.dir, name)
	if !strings.HasPrefix(name, "..") {
		return name
	}
	here := render.WithoutLinks(".")
	return cmp.Or(relpath.Local(here, filepath.Join(here, name)), name)
}
