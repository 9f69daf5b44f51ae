// Package problem has the errors that several commands report.
package problem

import (
	"os"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/output"
)

// The codes of this package; docs/errors.md has an example of each.
const (
	// CodeUsage is a wrong option, or a wrong command line.
	CodeUsage diag.Code = "T0606"
)

// Usage returns the error about a wrong option.
func Usage(at source.Span, message, help string) diag.Diagnostic {
	return diag.New(CodeUsage, at, message, help)
}

// TempDir returns the error about a temporary directory that cannot be created.
func TempDir(at source.Span, err error) diag.Diagnostic {
	return diag.New(output.CodeWrite, at, "cannot create a temporary directory in `"+os.TempDir()+"`: "+diag.Cause(err),
		"set `TMPDIR` to an existing directory that you can write to")
}

// ImageInOutputDir returns an error if the directory of a new image would be outputDir, which users delete and git
// ignores. Otherwise it returns nil.
func ImageInOutputDir(name render.Arg, outputDir string) []diag.Diagnostic {
	if name.Value != filepath.Clean(outputDir) {
		return nil
	}
	return []diag.Diagnostic{
		Usage(name.Span, "`tailor render` writes to the directory `"+name.Value+"`", "choose another name for the image"),
	}
}
