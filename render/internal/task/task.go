// Package task has what the steps of all commands share: the options and the diagnostics of one call, and the way from
// them to a workspace and its bundle.
package task

import (
	"slices"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/output"
)

// The codes that several commands report.
const (
	// CodeUsage is a wrong option, or a wrong command line.
	CodeUsage diag.Code = "T0606"
	// CodeNoProgram is a command that cannot be started.
	CodeNoProgram diag.Code = "T0708"
)

// Options are those of package engine, which explains them.
type Options struct {
	Workspace            render.Arg
	Names, Cells, Select []render.Arg
	ChangedSince, Shard  render.Arg
	Strict               bool
	Origin               source.Span
	Progress             *work.Progress
	Notify               func(remark string)
	Set                  []render.Arg
}

// Run is the state of one call.
type Run struct {
	Options

	Report diag.Report
	// Printer knows the way from the current directory to the workspace, once that is found.
	Printer diag.Printer
	// Compared are the reports of the other workspaces that the call reads.
	Compared []*diag.Report
}

// Among returns a function that reports whether a word is one of some words.
func Among(words []string) func(string) bool {
	sorted := slices.Sorted(slices.Values(words))
	return func(word string) bool {
		_, found := slices.BinarySearch(sorted, word)
		return found
	}
}

// Misuse reports a wrong option.
func (s *Run) Misuse(at source.Span, message, help string) {
	s.Report.Add(diag.New(CodeUsage, at, message, help))
}

// OK adds diagnostics to the report, and returns true if neither the run nor the workspaces that it compares have
// errors.
func (s *Run) OK(faults ...diag.Diagnostic) bool {
	s.Report.Add(faults...)
	return !s.Report.HasErrors() && !slices.ContainsFunc(s.Compared, (*diag.Report).HasErrors)
}

// Selection returns the selection of the options, for [render.Workspace.Plan].
func (o Options) Selection() render.Selection {
	return render.Selection{
		Names: o.Names, Slugs: o.Cells, Select: o.Select, Partial: o.ChangedSince.Value+o.Shard.Value != "",
	}
}

// Texts returns the values of arguments.
func Texts(args []render.Arg) []string {
	out := make([]string, len(args))
	for i, a := range args {
		out[i] = a.Value
	}
	return out
}

// TemporaryFault makes the error about a temporary directory that cannot be created.
func TemporaryFault(at source.Span, err error) diag.Diagnostic {
	return diag.New(output.CodeWrite, at, "cannot make a temporary directory: "+diag.Cause(err),
		"set `TMPDIR` to a directory with free space")
}
