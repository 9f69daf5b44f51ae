// Package engine is the entry point of tailor for Go programs. The command `tailor` is one of its callers.
//
// Each command has a function that takes a context and options, and returns a result and diagnostics:
//
//	result, problems := engine.Render(ctx, engine.Options{Workspace: engine.Word("images")}, engine.RenderOptions{})
//	if err := problems.Err(); err != nil {
//		return err
//	}
//
// After an error the result may be nil. When the context ends, a function returns soon, and each file is whole: the old
// one or the new one. Relative paths start at the current directory. Several calls may run at once.
//
// To read the code, start with [Render], which lists its steps. steps.go has them in their order, and run.go the state
// that they share.
//
// docs/how-to/library.md has examples, and docs/reference/cli.md describes the flags that the options stand for.
package engine

import (
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/problem"
)

// Codes of all commands; docs/errors.md has an example of each.
const (
	// CodeUsage is a wrong option, or a wrong command line.
	CodeUsage = problem.CodeUsage
	// CodeOutput is a result that cannot be printed.
	CodeOutput diag.Code = "T0705"
)

// Options say which cells a call works on. The zero Options take all cells of the workspace around the current
// directory.
type Options struct {
	// Workspace is the path of a tailor.yaml, an image.yaml or a directory.
	Workspace render.Arg
	// Names are images or slugs, Cells are slugs, and Select has conditions such as `arch=arm64`.
	Names, Cells, Select []render.Arg
	// ChangedSince is a revision or a directory. Only cells that are new or have another digest are taken.
	ChangedSince render.Arg
	// Shard takes one of N equal parts of the cells, given as `K/N`.
	// It and ChangedSince have no effect on comparisons, on [Show] and [Inspect], and on calls that change sources.
	Shard render.Arg
	// Strict turns warnings into errors.
	Strict bool
	// Origin is the place for errors about the call as a whole. It may be the zero Span.
	Origin source.Span
	// Progress, if set, says how far the call is.
	Progress *Progress
	// Notify, if set, receives informational messages, such as that the call is waiting for another one.
	Notify func(remark string)
	// Alert, if set, receives in place of Notify the messages that even a quiet run should show: which build the call is
	// waiting for, and which files a build has left.
	Alert func(remark string)
	// Set overrides params of the workspace. Each is `NAME=VALUE`. [Export] and the calls that change sources refuse it.
	Set []render.Arg
}

// Progress says how far a call is. Another goroutine may call its method Now at any time.
type Progress = work.Progress

// Word returns text as the value of an option. Diagnostics about the option quote the text.
func Word(text string) render.Arg {
	return render.Arg{Value: text, Span: source.NewCommandLine(text).Whole()}
}

// Words calls [Word] for each text.
func Words(texts ...string) []render.Arg {
	words := make([]render.Arg, len(texts))
	for i, text := range texts {
		words[i] = Word(text)
	}
	return words
}
