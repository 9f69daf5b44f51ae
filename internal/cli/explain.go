package cli

import (
	"context"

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
	p.Color, p.JSON = s.useColor(s.streams.Out), s.flagValue("format") == "json"
	switch {
	case s.isOn("with-config"):
		return p.Configs(s.colorOut(), e.Cells, e.Renderings)
	case s.isOn("blame"):
		return p.Blame(s.colorOut(), e.Renderings)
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
			s.reportConflict(flag, "path")
		}
	}
	switch {
	case s.isOn("with-config"):
		s.checkOneOf("--format", s.flagArg("format"), []string{"text"})
	case hasPath || s.isOn("blame"):
		s.checkOneOf("--format", s.flagArg("format"), []string{"text", "json"})
	}
	return s.ok()
}
