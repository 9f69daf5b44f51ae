package cli

import (
	"context"
	"slices"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (inv *invocation) explain(ctx context.Context) error {
	if inv.asksForCode(ctx) {
		return inv.explainCode(inv.posArgs[0])
	}
	inv.checkExclusive("path", "blame", "with-config")
	o := engine.ExplainOptions{Path: inv.flagArg("path"), Configs: inv.isOn("blame") || inv.isOn("with-config")}
	e, ok := callEngine(ctx, inv, engine.Explain, o)
	if !ok || !inv.checkExplainFlags(e.Path.Value != "") {
		return nil
	}
	p := e.Printer
	p.Color = inv.useColor(inv.streams.Out)
	p.JSON = inv.flagValue("format") == "json"
	switch {
	case inv.isOn("with-config"):
		return p.Configs(inv.colorOut(), e.Cells, e.Renderings)
	case inv.isOn("blame"):
		return p.Blame(inv.colorOut(), e.Renderings)
	case e.Searches != nil:
		return p.Searches(inv.screenOut(), e.Searches)
	case e.Path.Value != "":
		_, err := p.Paths(inv.screenOut(), e.Renderings, e.Steps)
		return err
	case inv.flagValue("format") == "mermaid":
		return p.Mermaid(inv.out, e.Cells)
	}
	return p.Order(inv.screenOut(), e.Cells)
}

// checkExplainFlags reports flags of `tailor explain` that conflict, and returns whether the run is still free of
// errors. It runs after the workspace is loaded, because only that tells whether the last argument is a path.
func (inv *invocation) checkExplainFlags(hasPath bool) bool {
	for _, flag := range []flagName{"blame", "with-config"} {
		if hasPath && inv.isOn(flag) {
			inv.usageError(inv.flagArg(flag).Span, "`"+flag.dashed()+"` cannot be combined with a path", "remove one of the two")
		}
	}
	switch {
	case inv.isOn("with-config"):
		inv.checkFormatWith("`--with-config`", "text")
	case inv.isOn("blame"):
		inv.checkFormatWith("`--blame`", "text", "json")
	case hasPath:
		inv.checkFormatWith("a path", "text", "json")
	}
	return inv.ok()
}

// checkFormatWith reports a usage error unless `--format` is one of the formats that are allowed with what.
func (inv *invocation) checkFormatWith(what string, allowed ...string) {
	if format := inv.flagArg("format"); !slices.Contains(allowed, format.Value) {
		inv.usageError(format.Span, "`--format "+format.Value+"` cannot be combined with "+what,
			"write "+diag.Either(allowed))
	}
}
