package cli

import (
	"context"
	"slices"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) explain(ctx context.Context) error {
	if s.asksForCode(ctx) {
		return s.explainCode(s.posArgs[0])
	}
	s.checkExclusive("path", "blame", "with-config")
	o := engine.ExplainOptions{Path: s.flagArg("path"), Configs: s.isOn("blame") || s.isOn("with-config")}
	e, ok := callEngine(ctx, s, engine.Explain, o)
	if !ok || !s.checkExplainFlags(e.Path.Value != "") {
		return nil
	}
	p := e.Printer
	p.Color = s.useColor(s.streams.Out)
	p.JSON = s.flagValue("format") == "json"
	switch {
	case s.isOn("with-config"):
		return p.Configs(s.colorOut(), e.Cells, e.Renderings)
	case s.isOn("blame"):
		return p.Blame(s.colorOut(), e.Renderings)
	case e.Searches != nil:
		return p.Searches(s.screenOut(), e.Searches)
	case e.Path.Value != "":
		_, err := p.Paths(s.screenOut(), e.Renderings, e.Steps)
		return err
	case s.flagValue("format") == "mermaid":
		return p.Mermaid(s.out, e.Cells)
	}
	return p.Order(s.screenOut(), e.Cells)
}

// checkExplainFlags reports flags of `tailor explain` that conflict, and returns whether the run is still free of
// errors. It runs after the workspace is loaded, because only that tells whether the last argument is a path.
func (s *run) checkExplainFlags(hasPath bool) bool {
	for _, flag := range []string{"blame", "with-config"} {
		if hasPath && s.isOn(flag) {
			s.usageError(s.flagArg(flag).Span, "`--"+flag+"` cannot be combined with a path", "remove one of the two")
		}
	}
	switch {
	case s.isOn("with-config"):
		s.checkFormatWith("`--with-config`", "text")
	case s.isOn("blame"):
		s.checkFormatWith("`--blame`", "text", "json")
	case hasPath:
		s.checkFormatWith("a path", "text", "json")
	}
	return s.ok()
}

// checkFormatWith reports a usage error unless `--format` is one of the formats that are allowed with what.
func (s *run) checkFormatWith(what string, allowed ...string) {
	if format := s.flagArg("format"); !slices.Contains(allowed, format.Value) {
		s.usageError(format.Span, "`--format "+format.Value+"` cannot be combined with "+what, "write "+diag.Either(allowed))
	}
}
