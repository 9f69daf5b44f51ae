package engine

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
)

// Diagnostics are the errors and warnings of a call. The zero value has none.
type Diagnostics struct {
	parts []diag.Part // one for each workspace
	ended error       // the error of the context, if that stopped the call
}

// All returns the errors and warnings, sorted by place.
func (d Diagnostics) All() []diag.Diagnostic {
	lists := make([][]diag.Diagnostic, len(d.parts))
	for i, part := range d.parts {
		lists[i] = part.List
	}
	return slices.Concat(lists...)
}

// Errors returns the errors among them.
func (d Diagnostics) Errors() []diag.Diagnostic {
	return slices.DeleteFunc(d.All(), func(one diag.Diagnostic) bool { return one.Severity != diag.Error })
}

// Err returns nil if the call succeeded. Otherwise it returns the error of the context if that stopped the call, or
// the first error as a *render.Diagnostic.
func (d Diagnostics) Err() error {
	if errs := d.Errors(); len(errs) > 0 {
		return &errs[0]
	}
	return d.ended
}

// Print writes the diagnostics to w, followed by more, with paths relative to the current directory. style sets the
// format, the colors and how many are printed.
func (d Diagnostics) Print(w io.Writer, style diag.Printer, more ...diag.Diagnostic) error {
	parts := append(slices.Clone(d.parts), diag.Part{List: more})
	for i, part := range parts {
		style.Prefix = part.Printer.Prefix
		style.Dir = part.Printer.Dir
		style.Revision = part.Printer.Revision
		parts[i].Printer = style
	}
	return diag.Print(w, parts...)
}

// String returns the diagnostics as the command prints them, without colors.
func (d Diagnostics) String() string {
	var b strings.Builder
	_ = d.Print(&b, diag.Printer{}) // a Builder does not fail
	return b.String()
}

// diagnostics returns those of the run. In a workspace without a tailor.yaml, a help that needs one gets a note, since
// an empty tailor.yaml would hide the image next to it.
func (r *run) diagnostics() []diag.Diagnostic {
	all := r.report.All()
	if r.workspace == nil || r.workspace.Marker() != layout.Image {
		return all
	}
	for i, d := range all {
		if strings.Contains(d.Help, " in "+layout.Workspace) || strings.Contains(d.Help, " to "+layout.Workspace) {
			all[i].Notes = append(slices.Clip(d.Notes),
				"if you create a tailor.yaml next to image.yaml, it also needs `images: { members: [.] }`")
		}
	}
	return all
}

// shownPath returns a path for a message.
func shownPath(name string) string { return diag.Clean(filepath.Clean(name)) }
