package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// mergeOrder lists the layers of a cell in the order in which they are merged, and the cell's parents.
type mergeOrder struct {
	Image   string      `json:"image"`
	Slugs   []string    `json:"slugs"`
	Axes    matrix.Cell `json:"axes"`
	Layers  []layer     `json:"layers"`
	Parents []parent    `json:"parents,omitempty"`
	// Set has the arguments of `--set` that apply to the cell.
	Set []string `json:"set,omitempty"`
}

// parent is a cell whose image the explained cell is built from. Site is the value that names it.
type parent struct {
	Slug string `json:"slug"`
	// Role is `base`, `packed` or `dependsOn`.
	Role string `json:"role"`
	Site place  `json:"site"`
}

// layer is the base or a fragment in a mergeOrder. Reason says why it applies to the cell.
type layer struct {
	Path     string    `json:"path"`
	Reason   string    `json:"reason"`
	Includes []include `json:"includes"`
}

// include is a file that a layer or another included file pulls in. Site is the place of the directive.
type include struct {
	Path     string    `json:"path"`
	Site     place     `json:"site"`
	Includes []include `json:"includes"`

	directive string // such as `$include`
}

// Order prints the merge order of each cell. A cell with several outputs has one entry with all slugs.
func (p Printer) Order(w io.Writer, cells []*render.Cell) error {
	return printAll(p, w, p.mergeOrders(cells), func(o mergeOrder) string { return screen.Of(w).Fit(o.text()) })
}

// Mermaid prints the merge order of each cell as a Mermaid chart in Markdown.
func (p Printer) Mermaid(w io.Writer, cells []*render.Cell) error {
	return printAll(p, w, p.mergeOrders(cells), mergeOrder.mermaid)
}

// Configs prints the merge order of each cell and its configs. The renderings must be in the order of the cells. Images
// with `operation: convert` have none.
func (p Printer) Configs(w io.Writer, cells []*render.Cell, renderings []render.Rendering) error {
	t := screen.Of(w)
	return printAll(p, w, cells, func(c *render.Cell) string {
		parts := []string{t.Fit(diag.EscapeControls(p.mergeOrderOf(c).text()))}
		for ; len(renderings) > 0 && renderings[0].Cell == c; renderings = renderings[1:] {
			parts = append(parts, t.Fit("\nmerged config of "+renderings[0].Output.Slug+":\n"))
			text := diag.EscapeControls(string(renderings[0].Text()))
			if t.Color {
				text = yamltree.Highlight(text)
			}
			for line := range strings.Lines(text) {
				if line != "\n" {
					line = "  " + line
				}
				parts = append(parts, line)
			}
		}
		return strings.Join(parts, "")
	})
}

func (p Printer) mergeOrders(cells []*render.Cell) []mergeOrder {
	out := make([]mergeOrder, len(cells))
	for i, c := range cells {
		out[i] = p.mergeOrderOf(c)
	}
	return out
}

func (p Printer) mergeOrderOf(c *render.Cell) mergeOrder {
	out := mergeOrder{
		Image: c.Image.Name, Slugs: make([]string, len(c.Outputs)), Axes: c.Values, Layers: make([]layer, len(c.Layers)),
	}
	for i, o := range c.Outputs {
		out.Slugs[i] = o.Slug
		for _, from := range p.Parents[o.Slug] {
			one := parent{from.Output.Slug, "packed", p.placeOf(from.At.Span)}
			if from.IsBase {
				one.Role = "base"
			} else if from.OrderOnly {
				one.Role = render.KeyDependsOn
			}
			if !slices.ContainsFunc(out.Parents, func(known parent) bool { return known.Slug == one.Slug }) {
				out.Parents = append(out.Parents, one)
			}
		}
	}
	for i, l := range c.Layers {
		out.Layers[i] = layer{l.Path, l.Reason, p.includes(l.Includes)}
	}
	for _, arg := range c.Overrides() {
		out.Set = append(out.Set, arg.Value)
	}
	return out
}

// includes converts list, with its nested includes, to the form that is printed.
func (p Printer) includes(list []directives.Include) []include {
	out := make([]include, len(list))
	for i, in := range list {
		out[i] = include{in.Path, p.placeOf(in.Site), p.includes(in.Includes), in.Directive}
	}
	return out
}

// text formats o for the text output: the cell, its parents, and a numbered table of its layers and `--set` arguments.
func (o mergeOrder) text() string {
	head := "cell  " + strings.Join(o.Slugs, ", ")
	if axes := o.Axes.String(); axes != "" {
		head += "   (" + axes + ")"
	}
	parents := make([]string, len(o.Parents))
	for i, from := range o.Parents {
		word := "from"
		if from.Role == render.KeyDependsOn {
			word = "after"
		}
		parents[i] = fmt.Sprintf("\n%-5s %s   (%s, %s)", word, from.Slug, from.Role, from.Site)
	}
	head += strings.Join(parents, "")
	var rows [][]string
	for i, l := range o.Layers {
		rows = append(rows, []string{fmt.Sprintf("%2d", i+1), l.Path, l.Reason})
		rows = appendIncludeRows(rows, l.Includes, "  ")
	}
	for i, arg := range o.Set {
		number := fmt.Sprintf("%2d", len(o.Layers)+i+1)
		rows = append(rows, []string{number, source.CommandLinePath, "--set " + diag.Clean(arg)})
	}
	head += "\n\nmerge order (top = base, bottom wins):"
	return strings.Join(append([]string{head}, diag.Columns(rows, "  ")...), "\n  ") + "\n"
}

// appendIncludeRows appends a row for each include in list, and indented rows for its own includes.
func appendIncludeRows(rows [][]string, list []include, indent string) [][]string {
	for _, in := range list {
		rows = append(rows, []string{"", indent + "└─ " + in.directive + " " + diag.Clean(in.Path)})
		rows = appendIncludeRows(rows, in.Includes, indent+"   ")
	}
	return rows
}

// mermaid returns o as a Mermaid flowchart in a Markdown code block, below its slugs.
func (o mergeOrder) mermaid() string {
	var b strings.Builder
	fmt.Fprintf(&b, "**`%s`**\n\n```mermaid\nflowchart TD\n", strings.Join(o.Slugs, "`, `"))
	for i, l := range o.Layers {
		id := fmt.Sprintf("f%d", i+1)
		fmt.Fprintf(&b, "    %s[\"%s<br/>%s\"]\n", id, escapeMermaid(l.Path), escapeMermaid(l.Reason))
		if i > 0 {
			fmt.Fprintf(&b, "    f%d --> %s\n", i, id)
		}
		chartIncludes(&b, id, l.Includes)
	}
	fmt.Fprintf(&b, "    f%d --> result([\"%s\"])\n```\n", len(o.Layers), escapeMermaid(o.Slugs[0]))
	return b.String()
}

// chartIncludes writes a Mermaid node for each of includes, recursively, with a dotted arrow to the node id.
func chartIncludes(b *strings.Builder, id string, includes []include) {
	for i, in := range includes {
		below := fmt.Sprintf("%si%d", id, i+1)
		fmt.Fprintf(b, "    %s[/\"%s\"/] -.-> %s\n", below, escapeMermaid(in.Path), id)
		chartIncludes(b, below, in.Includes)
	}
}

// escapeMermaid escapes text for a quoted label in a Mermaid chart.
func escapeMermaid(text string) string {
	r := strings.NewReplacer("&", "&amp;", `"`, "&quot;", "<", "&lt;", ">", "&gt;", "#", "&num;", "\n", " ")
	return r.Replace(text)
}
