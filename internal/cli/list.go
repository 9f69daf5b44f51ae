package cli

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/jsonout"
	"tailor/render/engine"
)

func (inv *invocation) list(ctx context.Context) error {
	var images []engine.ImageInfo
	images, inv.diags = engine.List(ctx, inv.options())
	if !inv.ok() {
		return nil
	}
	if inv.flagValue("format") == "json" {
		return jsonout.Print(inv.out, images)
	}
	t := diag.Table{{"IMAGE", "CELLS", "AXES", "NOTES", "PATH"}}
	for _, img := range images {
		var notes []string
		if img.Skip {
			notes = append(notes, "skip")
		}
		if img.Operation == "convert" {
			notes = append(notes, img.Operation)
		}
		t.Add(img.Image, strconv.Itoa(img.Cells), joinOrDash(img.Axes.AxisNames(), ","), joinOrDash(notes, ","), img.Path)
	}
	inv.printText(t.String())
	return nil
}

// joinOrDash joins words with sep, and returns `-` if there are none.
func joinOrDash(words []string, sep string) string { return cmp.Or(strings.Join(words, sep), "-") }
