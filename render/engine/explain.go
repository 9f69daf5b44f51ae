package engine

import (
	"context"
	"errors"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/work"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/explain"
	"tailor/render/internal/load"
)

// codeNoPath is a path that no selected config has.
const codeNoPath diag.Code = "T0620"

// ExplainOptions are the options of [Explain].
type ExplainOptions struct {
	// Path names a value, such as `os.hostname`. It may also be the last of [Options.Names], where a word that
	// is no path is searched among the values.
	Path render.Arg
	// Configs renders the configs also without a Path.
	Configs bool
}

// Explanation has what is needed to say why configs are as they are.
type Explanation struct {
	// Cells are the selected cells, each with its layers in the order of the merge.
	Cells []*render.Cell
	// Renderings are their configs, if the options ask for them or have a path.
	Renderings []render.Rendering
	// Path is the path as it was given, and Steps lead to it from the top of a config.
	Path  render.Arg
	Steps yamltree.Path
	// Searches are set if Path is no path, but a word that some values contain.
	Searches []*explain.Search
	// Printer prints all of this, with paths from the current directory.
	Printer explain.Printer
}

// Story returns what each layer did to the path in one of the renderings, or nil if none did anything.
func (e *Explanation) Story(r render.Rendering) *explain.Story { return e.Printer.Story(r, e.Steps) }

// Explain finds the layers of the selected cells, and where a value comes from.
func Explain(ctx context.Context, o Options, x ExplainOptions) (*Explanation, Diagnostics) {
	r := newRun(ctx, o)
	e, err := r.explain(x)
	return finish(r, e, err)
}

// explain has the steps of [Explain].
func (r *run) explain(x ExplainOptions) (*Explanation, error) {
	if err := r.open(); err != nil {
		return nil, err
	}
	e := &Explanation{Path: x.Path, Printer: explain.Printer{Path: r.printer.Path}}
	if e.Path.Value == "" {
		e.Path = r.takePathArgument()
	}
	if err := r.planCells(); err != nil {
		return nil, err
	}
	e.Cells = r.plan.Cells
	hasPath := e.Path.Value != ""
	if hasPath || x.Configs {
		e.Renderings = r.plan.Render()
	}
	if r.failed() {
		return nil, errReported
	}
	if !hasPath {
		e.Printer.Parents = load.Parents(r.plan)
	}
	work.Begin(r.ctx, "explaining")
	if hasPath {
		r.resolvePath(e, x.Path.Value == "")
	}
	if err := r.stopIfFailed(); err != nil {
		return nil, err
	}
	return e, nil
}

// takePathArgument removes the last name from the selection and returns it, if it is neither an image nor a slug. If
// nothing else names an image or a cell, it must also look like a path: it could be a misspelled image.
func (r *run) takePathArgument() (path render.Arg) {
	last := len(r.Names) - 1
	if last < 0 || r.workspace.ImageOf(r.Names[last].Value) != nil {
		return path
	}
	name := r.Names[last].Value
	if last > 0 || len(r.Cells) > 0 || strings.ContainsAny(name, ".[") || ic.Config.Get(name) != nil {
		path, r.Names = r.Names[last], r.Names[:last]
	}
	return path
}

// resolvePath parses e.Path into e.Steps. It may start with `config.`, as in messages. If no config has the path, it
// is searched as a word, provided that mayBeWord is true. If that finds nothing either, resolvePath reports an error.
func (r *run) resolvePath(e *Explanation, mayBeWord bool) {
	steps, err := yamltree.ParsePath(e.Path.Value)
	e.Steps = steps.InConfig()
	has := func(c render.Rendering) bool { return r.ctx.Err() != nil || e.Story(c) != nil }
	if err == nil && slices.ContainsFunc(e.Renderings, has) {
		return
	}
	if mayBeWord {
		e.Printer.Parents = load.Parents(r.plan)
		e.Searches = e.Printer.Search(r.workspace, e.Renderings, e.Path.Value)
		if e.Searches != nil {
			return
		}
	}
	if bad, ok := errors.AsType[*yamltree.PathError](err); ok {
		help := strings.Replace(bad.Help, "[*] for every item, ", "", 1) // explain takes no wildcards
		r.usageError(e.Path.Part(bad.Start, bad.End), bad.Message, help)
		return
	}
	message := "no selected config has a value at `" + append(yamltree.Path{}.Key("config"), e.Steps...).String() + "`"
	switch first := steps[0].Key; {
	case first == "params":
		message = "no selected cell has `" + steps.String() + "`"
	case mayBeWord && first != "config" && !ic.IsSection(first):
		message = "`" + e.Path.Value + "` is neither a path nor a value in the selected configs"
	}
	r.report.Add(diag.New(codeNoPath, e.Path.Span, message, explain.Near(e.Renderings, e.Steps)))
}
