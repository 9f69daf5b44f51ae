package render

import (
	"os"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
)

// Place is the root directory of a workspace and the file that marks it.
type Place struct {
	// Dir is a path of the operating system.
	Dir string
	// Marker is the name of the file in Dir: a tailor.yaml, or image.yaml for a standalone image.
	Marker string
	// Standalone is true if Marker defines the only image.
	Standalone bool
}

// Find returns the workspace of a directory: the nearest directory at or above it with a tailor.yaml, else the
// directory itself if it has an image.yaml. The error is a [diag.Diagnostic].
func Find(dir string) (Place, error) {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return Place{}, noWorkspaceError("cannot find the current directory: " + diag.Cause(err))
	}
	for up, below := abs, ""; up != below; up, below = filepath.Dir(up), up {
		if place := placeIn(up, layout.Workspace); place.Dir != "" {
			return place, nil
		}
	}
	if place := placeIn(abs, layout.Image); place.Dir != "" {
		return place, nil
	}
	return Place{}, withRenameHelp(abs,
		noWorkspaceError("no workspace found: no `tailor.yaml` here or in a parent directory, no `image.yaml` here"))
}

// FindNamed returns the workspace of the file or directory that arg names. The error is a [diag.Diagnostic].
func FindNamed(dir string, arg Arg) (Place, error) {
	target := arg.Value
	if !filepath.IsAbs(target) {
		target = filepath.Join(dir, target)
	}
	info, err := os.Stat(target)
	if err != nil {
		return Place{}, badWorkspaceArg(arg, "cannot read `"+arg.Value+"`: "+diag.Cause(err))
	}
	if !info.IsDir() {
		return placeIn(filepath.Dir(target), filepath.Base(target)), nil
	}
	if place := placeIn(target, layout.Workspace, layout.Image); place.Dir != "" {
		return place, nil
	}
	return Place{}, withRenameHelp(target,
		badWorkspaceArg(arg, "`"+arg.Value+"` has no `tailor.yaml` and no `image.yaml`"))
}

// placeIn returns the Place for the first marker that exists in a directory, or the zero Place.
func placeIn(dir string, markers ...string) Place {
	for _, name := range markers {
		if info, err := os.Stat(filepath.Join(dir, name)); err == nil && !info.IsDir() {
			return Place{Dir: dir, Marker: name, Standalone: name == layout.Image}
		}
	}
	return Place{}
}

func noWorkspaceError(message string) *diag.Diagnostic {
	d := diag.New(CodeNoWorkspace, source.NewPath(".").Whole(), message,
		"change to the directory of a workspace, use `--manifest PATH`, or create one with `tailor init NAME`")
	return &d
}

// badWorkspaceArg returns the error for an argument of `--manifest` that names no workspace.
func badWorkspaceArg(arg Arg, message string) *diag.Diagnostic {
	d := diag.New(CodeNoWorkspace, arg.Span, message,
		"name a `tailor.yaml`, an `image.yaml`, or a directory with one of them")
	return &d
}
