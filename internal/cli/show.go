package cli

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/jsonout"
	"tailor/render/engine"
)

// show runs `tailor show`. It prints the details of an image or a cell, or the one field of the image that the second
// argument names.
func (inv *invocation) show(ctx context.Context) error {
	d, _ := callEngine(ctx, inv, engine.Show, inv.posArgs[0])
	switch isJSON := inv.flagValue("format") == "json"; {
	case d == nil:
	case len(inv.posArgs) == 1 && d.Image != inv.posArgs[0].Value:
		return inv.showCell(ctx, isJSON)
	case len(inv.posArgs) > 1:
		value := map[string]string{
			"name": d.Image, "dir": d.Dir,
			"outputs": strings.Join(d.Outputs, ", "), "features": strings.Join(d.Features, ", "),
		}[inv.posArgs[1].Value]
		if isJSON {
			return jsonout.Print(inv.out, value)
		}
		fmt.Fprintln(inv.out, value)
	case isJSON:
		return jsonout.Print(inv.out, d)
	default:
		inv.printDetails(d)
	}
	return nil
}

func (inv *invocation) printDetails(d *engine.ImageDetails) {
	t := diag.Table{
		{"image", d.Image},
		{"path", d.Path},
		{"operation", d.Operation},
		{"skip", strconv.FormatBool(d.Skip)},
		{"cells", strconv.Itoa(d.Cells)},
		{"features", joinOrDash(d.Features, " ")},
		{"outputs", joinOrDash(d.Outputs, " ")},
	}
	for _, base := range d.Bases {
		t.Add("base", string(base))
	}
	for _, axis := range d.Axes {
		t.Add("axis", axis.Name+" "+strings.Join(axis.Values, " "))
	}
	inv.printText(t.String())
	if len(d.Fragments) > 0 {
		fmt.Fprint(inv.out, "\nfragments, in merge order:\n")
	}
	t = nil
	for i, f := range d.Fragments {
		if !f.Enabled {
			f.Reason += " (not enabled)"
		}
		t.Add("  "+strconv.Itoa(i+1), f.Path, f.Reason)
	}
	inv.printText(t.String())
}

// showCell prints the merge order of a cell and, unless isJSON is true, its config.
func (inv *invocation) showCell(ctx context.Context, isJSON bool) error {
	e, ok := callEngine(context.WithoutCancel(ctx), inv, engine.Explain, engine.ExplainOptions{Configs: true})
	if !ok {
		return nil
	}
	e.Printer.JSON = isJSON
	if isJSON {
		return e.Printer.Order(inv.out, e.Cells)
	}
	return e.Printer.Configs(inv.colorOut(), e.Cells, e.Renderings)
}
