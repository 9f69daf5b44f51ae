package calls

import (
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
)

// need is an input that should exist before a build starts.
type need struct {
	input

	copyPath   string // a copy in the output directory that serves as well, or ""
	what       string // such as "the base image"
	at         diag.Label
	isRequired bool // Image Customizer fails without it; a script, by contrast, may test whether a file exists
}

// need records n. It does nothing for [Check].
func (c *callBuilder) need(n need) {
	if !c.checkOnly {
		c.call.needs = append(c.call.needs, n)
	}
}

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
		for _, n := range requiredFirst(c.needs) {
			if n.kind == parentInput || reported[n.path] || !isMissing(n.path) || hasCopy(n, isRemoved) ||
				isCreated(n.path) || n.copyPath != "" && isCreated(n.copyPath) {
				continue
			}
			reported[n.path] = true
			d := l.missingInputError(c, n)
			if isDryRun || report.Off[d.Code] {
				d.Severity = diag.Warning
			}
			report.AddIn(c.Slug, d)
		}
	}
}

// requiredFirst returns needs with the required ones first, and otherwise in their order.
func requiredFirst(needs []need) []need {
	required := slices.DeleteFunc(slices.Clone(needs), func(n need) bool { return !n.isRequired })
	return append(required, slices.DeleteFunc(slices.Clone(needs), func(n need) bool { return n.isRequired })...)
}

// isMissing reports whether name certainly does not exist. Image Customizer runs as root, so a file in a directory that
// the user cannot enter is not missing.
func isMissing(name string) bool {
	_, err := os.Stat(name)
	return errors.Is(err, fs.ErrNotExist)
}

// hasCopy reports whether the output directory will still have a file at or below the copyPath of n.
func hasCopy(n need, isRemoved func(name string) bool) (found bool) {
	if n.copyPath == "" {
		return false
	}
	// The callback never fails, so neither does WalkDir.
	_ = filepath.WalkDir(n.copyPath, func(name string, d fs.DirEntry, err error) error {
		found = found || err == nil && !d.IsDir() && !isRemoved(name)
		return nil
	})
	return found
}

// missingInputError returns the diagnostic for n, a missing input of c. A wrapper or a remote command may see files
// that tailor cannot see. So for those it is only an error if the last build had the file here.
func (l *List) missingInputError(c Call, n need) diag.Diagnostic {
	help := "correct the path, or put the file there before you build"
	if n.kind == generatedPlain {
		help = "run the step that creates it before you build"
	}
	d := newError(render.CodeMissingInput, n.at, n.what+" `"+n.path+"` does not exist", help)
	switch {
	case !n.isRequired:
		d.Severity = diag.Warning
		d.Notes = []string{"the image is built without it"}
	case l.program.engine != "":
	case l.program.isLocal && filepath.IsAbs(n.path):
		d.Notes = []string{"if your `" + ic.Program + "` is a wrapper that sees this path, turn off " + string(d.Code)}
	case l.program.seesWorkDir && !filepath.IsAbs(n.path):
	case l.lastBuildHad(c, n.name):
		d.Notes = []string{"the last build had it; if your command now supplies it, run `rm " +
			shell.Quote(l.lastRecord(c)) + "`"}
	default:
		d.Severity = diag.Warning
		d.Notes = []string{"the build fails unless your command for Image Customizer supplies it"}
	}
	return d
}
