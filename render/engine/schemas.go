package engine

import (
	"context"
	"fmt"
	"strings"

	"tailor/docs/schema"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/output"
)

// WriteSchemas brings the schemas for editors in the workspace up to date. See [render.Workspace.EditorSchemas].
func WriteSchemas(ctx context.Context, o Options) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.writeSchemas())
}

// writeSchemas has the steps of [WriteSchemas].
func (r *run) writeSchemas() error {
	if err := r.beginEdit(false); err != nil {
		return err
	}
	var faults diag.Report // they do not stop the command: an editor helps to fix them
	w, err := r.sources.Open(r.ctx, &faults)
	if err != nil {
		return err
	}
	defer w.Close()
	texts, found := w.EditorSchemas()
	r.report.Add(found...)
	if r.failed() {
		return nil
	}
	if faults.HasErrors() {
		r.summary.Hint = "The workspace has errors; see `tailor validate`. If you use `checks.schema`, run this again " +
			"once they are fixed."
	}
	if render.InGit(r.sources.Absolute(schema.Path("image"))) {
		return new(diag.New(output.CodeInTheWay, source.NewPath(schema.Dir).Whole(),
			"cannot write to `"+r.sources.Shown(schema.Dir)+"`: git keeps its own files there", "remove the link"))
	}
	var text strings.Builder
	for _, name := range schema.Names {
		if err := r.sources.Write(schema.Path(name), texts[name]); err != nil {
			return err
		}
		fmt.Fprintln(&text, "wrote "+r.sources.Shown(schema.Path(name)))
	}
	return r.commit(false, text.String())
}
