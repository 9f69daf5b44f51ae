package exported

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/internal/threeway"
	"tailor/render/internal/load"
	"tailor/render/output"
)

// The codes of this package; docs/errors.md has an example of each.
const (
	CodeBothChanged diag.Code = "T0670" // a value that changed in a config and in its sources
	CodeNotAbsorbed diag.Code = "T0864" // an edit at which `export.edits: keep` stops
)

// mostShown is the number of values that a message shows.
const mostShown = 5

// command returns a command line of tailor for this directory.
func (r *Review) command(words ...string) string {
	if r.history.options.Flat && r.dir != load.FromRoot(r.w, r.w.Settings.ExportDir) {
		words = append(words, "-o", r.dir)
	}
	return "tailor " + shell.Join(append(words, r.Flags...))
}

// Forced returns the command line that decides some configs, and no others, for one side.
func (r *Review) Forced(command string, files ...string) string {
	return r.command(append([]string{command, "--force"}, files...)...)
}

// removal returns the command line that deletes a config. `tailor export` cannot select a file that has no cell.
func removal(file string) string { return shell.Join([]string{"rm", file}) }

// unreadable returns the syntax error of a config, which takes the place of an error with some code, or nil.
func (r *Review) unreadable(f *Finding, code diag.Code) *diag.Diagnostic {
	r.read(f)
	if f.doc.Root != nil || len(f.faults) == 0 || code == output.CodeForeign && f.doc.File.Conflict().IsZero() {
		return nil
	}
	d := f.faults[0]
	d.Notes = append(d.Notes, "`"+r.Forced("export", r.Shown(f.Path))+"` writes the config anew, and keeps a copy")
	return &d
}

// fault adds some differences of a config to a diagnostic.
func (r *Review) fault(f *Finding, d diag.Diagnostic, differences []threeway.Difference) *diag.Diagnostic {
	for _, v := range differences[:min(len(differences), mostShown)] {
		says := func(side int) string { return strings.Replace("`"+v.Sides()[side]+"`", "``", "nothing", 1) }
		d.Notes = append(d.Notes, "`"+v.Name+"`: the config has "+says(0)+", the sources have "+says(1))
		if v.Author == threeway.Both && v.Config != nil && v.Sources != nil && !v.Sources.Span.IsZero() {
			d.Labels = append(d.Labels, diag.Label{Span: v.Config.Span}, diag.Label{Span: v.Sources.Span})
		}
	}
	if more := len(differences) - mostShown; more > 0 {
		d.Notes = append(d.Notes, fmt.Sprintf("and %d more; `%s` shows all", more, r.command("export", "--check")))
	}
	if d.Labels == nil {
		d.Labels = []diag.Label{{Span: source.NewOutputPath(r.Shown(f.Path)).Whole()}}
	}
	return &d
}

// unabsorbed returns the error about an edit that an export must keep.
func (r *Review) unabsorbed(f *Finding) *diag.Diagnostic {
	if d := cmp.Or(r.unreadable(f, CodeNotAbsorbed), r.Conflict(f, false)); d != nil {
		return d
	}
	return r.fault(f, diag.Diagnostic{
		Code: CodeNotAbsorbed, Message: "`" + r.Shown(f.Path) + "` has an edit that is not absorbed",
		Help: "carry it into the sources with `" + r.command("absorb") + "`, or drop it with `" +
			r.Forced("export", r.Shown(f.Path)) + "`",
	}, threeway.By(f.Differences, threeway.Config))
}

// deletion returns the error about a deleted config that an export must not bring back unasked.
func (r *Review) deletion(f *Finding) *diag.Diagnostic {
	file := r.Shown(f.Path)
	return new(diag.New(CodeNotAbsorbed, source.NewOutputPath(file).Whole(),
		"a commit has deleted `"+file+"`, and the sources still have its cell",
		"remove the cell with `"+r.command("absorb", file)+"`, or bring the config back with `"+
			r.Forced("export", file)+"`"))
}

// Broken returns the configs that have a merge conflict.
func (r *Review) Broken() (files []string) {
	for _, name := range slices.Sorted(maps.Keys(r.findings)) {
		if f := r.findings[name]; f.doc != nil && f.doc.Root == nil && !f.doc.File.Conflict().IsZero() {
			files = append(files, diag.Clean(filepath.Join(r.dir, name)))
		}
	}
	return files
}
