package explain

import (
	"encoding/json"
	"io"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/jsonout"
	"tailor/internal/screen"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// Line is a line of a config and its origin.
type Line struct {
	yamltree.Line

	// Text is the line without its line break.
	Text string
	// Span is where the value on the line was written. For a map or a list it is the key, for a value that several
	// files set the first of them, and for an interpolated value the template. It is zero for the `{}` of an empty
	// config.
	Span source.Span
}

// Path returns the path of the value, such as `config.os.hostname`.
func (l Line) Path() string { return pathOf(l.Steps) }

// Blame returns the lines of a config with their places.
func Blame(config *yamltree.Node) []Line {
	texts := strings.Split(string(yamltree.Append(nil, config)), "\n")
	lines := yamltree.Lines(config)
	out := make([]Line, len(lines))
	var block []source.Span
	for i, l := range lines {
		out[i] = Line{Line: l, Text: texts[i]}
		switch n := l.Node; {
		case len(l.Steps) == 0:
		case l.Part > 0:
			if l.Part == 1 {
				block = blockLineSpans(n)
			}
			out[i].Span = block[min(l.Part, len(block))-1]
		case n.Kind != yamltree.Scalar && n.Size() > 1 && l.Key != nil:
			out[i].Span = l.Key.Span
		default:
			out[i].Span = n.Span
		}
	}
	return out
}

// blockLineSpans returns the source span of each line of the block scalar n. If the lines of the value do not
// correspond to those of the source, as when a `${name}` expands to several lines, it returns only n.Span.
func blockLineSpans(n *yamltree.Node) []source.Span {
	lines := strings.SplitAfter(strings.TrimSuffix(n.Span.Text(), "\n"), "\n")
	if n.Style == yamltree.Whole {
		lines = slices.Insert(lines, 0, "") // it has no header
	}
	isBlock := n.Style == yamltree.Literal || n.Style == yamltree.Whole
	if !isBlock || len(lines) != 2+strings.Count(strings.TrimSuffix(n.Value, "\n"), "\n") {
		return []source.Span{n.Span}
	}
	out := make([]source.Span, len(lines))
	at := n.Span.Start
	for i, line := range lines {
		text := strings.TrimSpace(line)
		start := at + strings.Index(line, text)
		out[i] = n.Span.File.Span(start, start+len(text))
		at += len(line)
	}
	return out[1:]
}

// Cites returns where the scalar at steps was written. own has the places that set the value itself. params has one
// list of places for each param in the value, including params inside other params. Both are nil if there is no scalar
// at steps.
func Cites(r render.Rendering, steps yamltree.Path) (own []source.Span, params [][]source.Span) {
	value := r.Config.At(steps)
	events := r.Cell.History(configSection, steps)
	if value == nil || value.Kind != yamltree.Scalar || len(events) == 0 {
		return nil, nil
	}
	return effectiveSpans(events), paramSpans(r.Cell, r.Names().Uses(events[len(events)-1].After))
}

// paramSpans returns one list for each param in uses, and in their values recursively, with the spans that set that
// param.
func paramSpans(c *render.Cell, uses []directives.Use) [][]source.Span {
	var out [][]source.Span
	for _, u := range uses {
		if u.Kind == directives.PartParam {
			out = append(append(out, []source.Span{u.Param.Span}), paramSpans(c, u.Uses)...)
		} else if u.Param != nil {
			out = append(out, effectiveSpans(c.History("params", yamltree.Path{}.Key(u.Name))))
			out = append(out, paramSpans(c, u.Uses)...)
		}
	}
	return out
}

// effectiveSpans returns the spans of the contributions that are part of the final value, the last one first. It skips
// directives on enclosing maps.
func effectiveSpans(events []directives.Event) []source.Span {
	var out []source.Span
	for _, e := range slices.Backward(events) {
		if e.Holds && e.Above == "" {
			out = append(out, directives.Visible(e.Node).Span)
		}
	}
	return out
}

// Params returns the places that set the params which the value on l uses.
func (l Line) Params(r render.Rendering) []source.Span {
	if !template.Is(l.Node.Span.Text()) {
		return nil
	}
	_, params := Cites(r, l.Steps)
	return slices.Concat(params...)
}

// blameJSON is the output of [Printer.Blame] for one config.
type blameJSON struct {
	Cell   string      `json:"cell"`
	Values []valueJSON `json:"values"`
}

// valueJSON describes a scalar, an empty map or an empty list in a blameJSON. Displaced has the values that it
// overrode.
type valueJSON struct {
	place

	Path      string          `json:"path"`
	Value     json.RawMessage `json:"value"`
	Reason    string          `json:"reason"`
	Cites     []place         `json:"cites"`
	Displaced []item          `json:"displaced"`
}

// Blame prints configs with the place of each line before it. If there are several, their slugs separate them. The JSON
// has each scalar with its place and the values that it replaced.
func (p Printer) Blame(w io.Writer, renderings []render.Rendering) error {
	if !p.JSON {
		return printAll(p, w, renderings, func(r render.Rendering) string {
			if len(renderings) == 1 {
				return p.blameText(r, screen.Of(w))
			}
			return "# " + r.Output.Slug + "\n" + p.blameText(r, screen.Of(w))
		})
	}
	out := make([]blameJSON, len(renderings))
	for i, r := range renderings {
		out[i] = blameJSON{r.Output.Slug, []valueJSON{}}
		for _, l := range Blame(r.Config) {
			if l.Part == 0 && len(l.Steps) > 0 && (l.Node.Kind == yamltree.Scalar || l.Node.Size() == 1) {
				out[i].Values = append(out[i].Values, p.blameValue(r, l))
			}
		}
	}
	return jsonout.Print(w, out)
}

// blameValue returns the JSON entry for the value on line l of r.
func (p Printer) blameValue(r render.Rendering, l Line) valueJSON {
	own, params := Cites(r, l.Steps)
	v := valueJSON{
		p.placeOf(l.Node.Span), l.Path(), yamltree.AppendJSON(nil, l.Node), r.Cell.Reason(l.Node),
		p.placesOf(slices.Concat(own, slices.Concat(params...))), []item{},
	}
	for _, e := range r.Cell.History(configSection, l.Steps) {
		if e.Before != nil && !e.Outranked && !yamltree.Equal(e.Before, e.After) {
			v.Displaced = append(v.Displaced, p.itemOf(r.Cell, e.Before))
		}
	}
	return v
}

// Near returns the help for a path that none of the configs has: a similar path that exists, or else a pointer to
// `--blame`.
func Near(renderings []render.Rendering, steps yamltree.Path) string {
	if len(renderings) == 0 {
		return "select a cell that has a config"
	}
	if isParamPath(steps) {
		return diag.SuggestOrList(steps[1:].String(), "param", renderings[0].Names().Params.Keys())
	}
	for _, r := range renderings {
		if near := similarPath(r.Config, steps); near != nil {
			return "did you mean `" + near.String() + "`?"
		}
		if r.Names().Params.At(steps) != nil {
			return "did you mean `" + paramsSection + "." + steps.String() + "`?"
		}
	}
	return "`tailor explain " + renderings[0].Output.Slug + " --blame` prints the config with the source of every line"
}

// similarPath returns steps with its misspelled key corrected, or else the first path in config that ends in the same
// key, or nil.
func similarPath(config *yamltree.Node, steps yamltree.Path) yamltree.Path {
	for i, s := range steps {
		key := diag.Nearest(s.Key, config.At(steps[:i]).Keys())
		if key == "" || key == s.Key {
			continue
		}
		corrected := slices.Concat(steps[:i].Key(key), steps[i+1:])
		if config.At(corrected) == nil {
			return corrected[:i+1]
		}
		return corrected
	}
	for _, l := range yamltree.Lines(config) {
		last := l.Steps[max(0, len(l.Steps)-1):]
		if len(last) == 1 && last[0].Index < 0 && slices.Equal(last, steps[max(0, len(steps)-1):]) {
			return l.Steps
		}
	}
	return nil
}
