package render

import (
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/view"
)

// Aliases of the types of diagnostics and source positions, for other modules. Package directives has the aliases for
// YAML trees.
type (
	// Report collects diagnostics. The zero value is an empty report.
	Report = diag.Report
	// Diagnostic is an error or a warning, with a code, a message, source positions and a help text.
	Diagnostic = diag.Diagnostic
	// Severity is [SeverityError] or [SeverityWarning].
	Severity = diag.Severity
	// Code names a kind of diagnostic, such as `T0401`. docs/errors.md lists the codes.
	Code = diag.Code
	// Label marks a source position in a diagnostic, with an optional text.
	Label = diag.Label
	// Printer says how diagnostics are printed. The zero value prints plain text.
	Printer = diag.Printer
	// Completer adds the flags of a user to the commands that a [Printer] suggests.
	Completer = diag.Completer
	// ErrorFormat is `text`, `short`, `json` or `github`.
	ErrorFormat = diag.Format
	// Span is a range of bytes in a file. The zero value means no position.
	Span = source.Span
	// File is a text with a path.
	File = source.File
	// FileKind says what the text of a [File] is, such as a path or the command line. The zero value is the content of
	// a file on the disk.
	FileKind = source.Kind
)

// The severities.
const (
	SeverityError   = diag.Error
	SeverityWarning = diag.Warning
)

// View is one state of the files, such as the disk or a git revision.
type View = view.View
