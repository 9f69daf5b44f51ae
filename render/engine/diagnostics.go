package engine

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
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
		style.Prefix, style.Dir, style.Revision = part.Printer.Prefix, part.Printer.Dir, part.Printer.Revision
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

// shownPath returns a path for a message.
func shownPath(name string) string { return diag.Clean(filepath.Clean(name)) }
