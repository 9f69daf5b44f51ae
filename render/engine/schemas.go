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
	return edit(ctx, o, func(ctx context.Context, s *editing) error {
		return s.inSources(ctx, false, func() error { return s.writeSchemas(ctx) })
	})
}

func (s *editing) writeSchemas(ctx context.Context) error {
	var faults diag.Report // they do not count: an editor helps to fix them
	w, err := s.set.Open(ctx, &faults)
	if err != nil {
		return err
	}
	defer w.Close()
	texts, found := w.EditorSchemas()
	if !s.OK(found...) {
		return nil
	}
	if faults.HasErrors() {
		s.summary.Hint = "`tailor validate` reports errors. If they hide a `checks.schema`, run this again after the fix."
	}
	if render.InGit(s.set.Absolute(schema.Path("image"))) {
		return new(diag.New(output.CodeInTheWay, source.NewPath(schema.Dir).Whole(),
			"cannot write to `"+s.Shown(schema.Dir)+"`: git keeps its own files there", "remove the link"))
	}
	var text strings.Builder
	for _, name := range schema.Names {
		if err := s.set.Write(schema.Path(name), texts[name]); err != nil {
			return err
		}
		fmt.Fprintln(&text, "wrote "+s.Shown(schema.Path(name)))
	}
	return s.commit(ctx, false, text.String())
}
