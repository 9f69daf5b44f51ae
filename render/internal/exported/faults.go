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
	CodeNotAbsorbed diag.Code = "T0864" // an unabsorbed edit that stops an export under `export.edits: keep`
)

// maxShown is the number of values that a message shows.
const maxShown = 5

// commandLine returns the shell command `tailor WORDS` for a help text, with the flags that select this workspace and
// export directory.
func (r *Review) commandLine(words ...string) string {
	if r.history.options.Flat && r.dir != load.FromRoot(r.w, r.w.Settings.ExportDir) {
		words = append(words, "-o", r.dir)
	}
	return "tailor " + shell.Join(append(words, r.Flags...))
}

// ForceCommand returns the shell command `tailor COMMAND --force FILES`, which resolves files, and no other configs, in
// favor of the config (absorb) or of the sources (export).
func (r *Review) ForceCommand(command string, files ...string) string {
	return r.commandLine(append([]string{command, "--force"}, files...)...)
}

// removeCommand returns the command line that deletes a config. `tailor export` cannot select a file that has no cell.
func removeCommand(file string) string { return shell.Join([]string{"rm", file}) }

// syntaxFault returns the YAML error of the file of f, to be reported instead of an error with code, or nil if it has
// none. For [output.CodeForeign], it returns only a merge conflict.
func (r *Review) syntaxFault(f *Finding, code diag.Code) *diag.Diagnostic {
	r.load(f)
	if f.doc.Root != nil || len(f.faults) == 0 || code == output.CodeForeign && f.doc.File.Conflict().IsZero() {
		return nil
	}
	d := f.faults[0]
	d.Notes = append(d.Notes,
		"`"+r.ForceCommand("export", r.DisplayPath(f.Path))+"` regenerates the config, and keeps a backup")
	return &d
}

// withDifferences returns d with a note for each of the first maxShown differences, and with labels at the values that
// both sides changed. If there is no such label, it points at the file of f.
func (r *Review) withDifferences(f *Finding, d diag.Diagnostic, differences []threeway.Difference) *diag.Diagnostic {
	for _, v := range differences[:min(len(differences), maxShown)] {
		says := func(side int) string { return strings.Replace("`"+v.Sides()[side]+"`", "``", "nothing", 1) }
		d.Notes = append(d.Notes, "`"+v.Name+"`: the config has "+says(0)+", the sources have "+says(1))
		if v.Author == threeway.Both && v.Config != nil && v.Sources != nil && !v.Sources.Span.IsZero() {
			d.Labels = append(d.Labels, diag.Label{Span: v.Config.Span}, diag.Label{Span: v.Sources.Span})
		}
	}
	if more := len(differences) - maxShown; more > 0 {
		d.Notes = append(d.Notes, fmt.Sprintf("and %d more; `%s` shows all", more, r.commandLine("export", "--check")))
	}
	if d.Labels == nil {
		d.Labels = []diag.Label{{Span: source.NewOutputPath(r.DisplayPath(f.Path)).Whole()}}
	}
	return &d
}

// unabsorbedFault returns the error about an edit of f that an export must not overwrite. A syntax error or a conflict
// takes precedence.
func (r *Review) unabsorbedFault(f *Finding) *diag.Diagnostic {
	if d := cmp.Or(r.syntaxFault(f, CodeNotAbsorbed), r.Conflict(f, false)); d != nil {
		return d
	}
	return r.withDifferences(f, diag.Diagnostic{
		Code: CodeNotAbsorbed, Message: "`" + r.DisplayPath(f.Path) + "` has an edit that is not in its sources",
		Help: "to apply it to the sources, run `" + r.commandLine("absorb") + "`; to discard it, run `" +
			r.ForceCommand("export", r.DisplayPath(f.Path)) + "`",
	}, threeway.FilterByAuthor(f.Differences, threeway.Config))
}

// deletedConfigFault returns the error about a config that a commit has deleted, and that an export restores only with
// `--force`.
func (r *Review) deletedConfigFault(f *Finding) *diag.Diagnostic {
	file := r.DisplayPath(f.Path)
	return new(diag.New(CodeNotAbsorbed, source.NewOutputPath(file).Whole(),
		"a commit deleted `"+file+"`, but the sources still have its cell",
		"remove the cell with `"+r.commandLine("absorb", file)+"`, or restore the config with `"+
			r.ForceCommand("export", file)+"`"))
}

// FilesWithMergeConflict returns the paths, for display, of the configs that have git's conflict markers.
func (r *Review) FilesWithMergeConflict() (files []string) {
	for _, name := range slices.Sorted(maps.Keys(r.findings)) {
		if f := r.findings[name]; f.doc != nil && f.doc.Root == nil && !f.doc.File.Conflict().IsZero() {
			files = append(files, diag.Clean(filepath.Join(r.dir, name)))
		}
	}
	return files
}
