package render

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/shell"
)

// warnOfOverrides warns of the values of `--set` that are probably not meant.
func (plan *Plan) warnOfOverrides() {
	for _, o := range plan.w.overrides {
		switch _, value, _ := strings.Cut(o.arg.Value, "="); {
		case value == "":
			plan.warnOfEmptyOverride(o)
		case strings.Contains(value, ",") && strings.Contains(value, "="):
			plan.w.warnOfJoinedOverrides(o)
		}
	}
}

// warnOfEmptyOverride warns if o, whose value is empty, overrides a value that is not empty in a selected cell.
func (plan *Plan) warnOfEmptyOverride(o *override) {
	merger := directives.New(nil)
	for _, c := range plan.Cells {
		if !slices.Contains(c.overrides, o.asString) {
			continue
		}
		layers := c.phaseLayers(setupPhase)
		setup, _ := merger.Merge(layers[:len(layers)-len(c.overrides)]) // planning has merged these without faults
		declared := setup.Get("params").Get(o.name.Value)
		if declared.IsNull() || declared.Value == "" {
			continue
		}
		d := diag.Warn(CodeEmptyOverride, o.arg.Span, "`--set` makes the param `"+o.name.Value+"` empty",
			"if the value comes from a variable, check that the variable is set")
		d.Labels = append(d.Labels, declared.Label("the declared value"))
		plan.w.report.Add(d)
		return
	}
}

// warnOfJoinedOverrides warns if the value of o has a comma that is followed by the name of a param and `=`.
func (w *Workspace) warnOfJoinedOverrides(o *override) {
	params := w.ParamNames()
	var words []string
	for piece := range strings.SplitSeq(o.arg.Value, ",") {
		name, _, hasValue := strings.Cut(piece, "=")
		if words == nil || hasValue && slices.Contains(params, strings.TrimSpace(name)) {
			words = append(words, "--set", strings.TrimLeft(piece, " "))
		} else {
			words[len(words)-1] += "," + piece
		}
	}
	if len(words) > 2 {
		w.report.Add(diag.Warn(CodeJoinedOverrides, o.arg.Part(len(words[1]), len(o.arg.Value)),
			"this is part of the value of `"+o.name.Value+"`, because `--set` does not split at commas",
			"to set several params, write `"+shell.Join(words)+"`"))
	}
}
