package calls

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/render"
	"tailor/render/internal/inputs"
)

// CheckInputs reports the missing inputs of the calls, except those that one of the calls creates. Such an input is an
// error if the build will certainly fail, and otherwise a warning, as it always is in a dry run, and if the
// workspace has turned the code off. isRemoved reports whether the coming render deletes a file in the output
// directory.
func CheckInputs(l *List, isDryRun bool, isRemoved func(name string) bool, report *diag.Report) {
	var created []string
	for _, c := range l.Calls {
		created = append(append(created, c.Output), c.sideDirs...)
	}
	isCreated := func(name string) bool {
		name = render.WithoutLinks(name)
		return slices.ContainsFunc(created, func(dir string) bool { return relpath.IsWithin(name, render.WithoutLinks(dir)) })
	}
	for _, c := range l.Calls {
		reported := map[string]bool{}
		for _, n := range checkedInputs(c.inputs) {
			if n.Kind == inputs.Parent || reported[n.Path] || !isMissing(n.Path) || hasCopy(n, isRemoved) ||
				isCreated(n.Path) || n.Copy != "" && isCreated(n.Copy) {
				continue
			}
			reported[n.Path] = true
			d := l.missingInputError(c, n)
			if isDryRun || report.Off[d.Code] {
				d.Severity = diag.Warning
			}
			report.AddIn(c.Slug, d)
		}
	}
}

// checkedInputs returns the inputs whose absence is reported, the required ones first.
func checkedInputs(list inputs.List) []inputs.Input {
	isUnchecked := func(in inputs.Input) bool { return in.Need == inputs.Unchecked }
	checked := slices.DeleteFunc(slices.Clone(list.Files), isUnchecked)
	slices.SortStableFunc(checked, func(a, b inputs.Input) int { return cmp.Compare(b.Need, a.Need) })
	return checked
}

// isMissing reports whether name certainly does not exist. Image Customizer runs as root, so a file in a directory that
// the user cannot enter is not missing.
func isMissing(name string) bool {
	_, err := os.Stat(name)
	return errors.Is(err, fs.ErrNotExist)
}

// hasCopy reports whether the output directory will still have a file at or below the Copy of n.
func hasCopy(n inputs.Input, isRemoved func(name string) bool) (found bool) {
	if n.Copy == "" {
		return false
	}
	// The callback never fails, so neither does WalkDir.
	_ = filepath.WalkDir(n.Copy, func(name string, d fs.DirEntry, err error) error {
		found = found || err == nil && !d.IsDir() && !isRemoved(name)
		return nil
	})
	return found
}

// missingInputError returns the diagnostic for n, a missing input of c. A wrapper or a remote command may see files
// that tailor cannot see. So for those it is only an error if the last build had the file here.
func (l *List) missingInputError(c Call, n inputs.Input) diag.Diagnostic {
	help := "correct the path, or put the file there before you build"
	if n.Kind == inputs.Generated {
		help = "run the step that creates it before you build"
	}
	d := newError(render.CodeMissingInput, n.At, n.What+" `"+n.Path+"` does not exist", help)
	switch {
	case n.Need != inputs.Required:
		d.Severity = diag.Warning
		d.Notes = []string{"the image is built without it"}
	case l.program.engine != "":
	case l.program.isLocal && filepath.IsAbs(n.Path):
		d.Notes = []string{"if your `" + ic.Program + "` is a wrapper that sees this path, turn off " + string(d.Code)}
	case l.program.seesWorkDir && !filepath.IsAbs(n.Path):
	case c.cell.LastRecord().HasInput(n.Name):
		d.Notes = []string{"the last build had it; if your command now supplies it, run `rm " +
			shell.Quote(c.cell.LastRecordFile()) + "`"}
	default:
		d.Severity = diag.Warning
		d.Notes = []string{"the build fails unless your command for Image Customizer supplies it"}
	}
	return d
}
