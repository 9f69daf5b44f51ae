package explain

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
)

// order is the merge order of a cell.
type order struct {
	Image   string      `json:"image"`
	Slugs   []string    `json:"slugs"`
	Axes    matrix.Cell `json:"axes"`
	Layers  []layer     `json:"layers"`
	Parents []parent    `json:"parents,omitempty"`
	// Set has the arguments of `--set` that apply to the cell.
	Set []string `json:"set,omitempty"`
}

type parent struct {
	Slug string `json:"slug"`
	// Role is `base` or `packed`.
	Role string `json:"role"`
	Site place  `json:"site"`
}

type layer struct {
	Path     string    `json:"path"`
	Reason   string    `json:"reason"`
	Includes []include `json:"includes"`
}

type include struct {
	Path     string    `json:"path"`
	Site     place     `json:"site"`
	Includes []include `json:"includes"`

	directive string
}

// Order prints the merge order of each cell. A cell with several outputs has one entry with all slugs.
func (p Printer) Order(w io.Writer, cells []*render.Cell) error {
	return printAll(p, w, p.orders(cells), order.text)
}

// Mermaid prints the merge order of each cell as a Mermaid chart in Markdown.
func (p Printer) Mermaid(w io.Writer, cells []*render.Cell) error {
	return printAll(p, w, p.orders(cells), order.chart)
}

// Configs prints the merge order of each cell and its configs. The renderings must be in the order of the cells. Images
// with `operation: convert` have none.
func (p Printer) Configs(w io.Writer, cells []*render.Cell, renderings []render.Rendering) error {
	return printAll(p, w, cells, func(c *render.Cell) string {
		parts := []string{p.order(c).text()}
		for ; len(renderings) > 0 && renderings[0].Cell == c; renderings = renderings[1:] {
			parts = append(parts, "\nmerged config of "+renderings[0].Output.Slug+":\n")
			for line := range strings.Lines(string(renderings[0].Text())) {
				if line != "\n" {
					line = "  " + line
				}
				parts = append(parts, line)
			}
		}
		return strings.Join(parts, "")
	})
}

func (p Printer) orders(cells []*render.Cell) []order {
	out := make([]order, len(cells))
	for i, c := range cells {
		out[i] = p.order(c)
	}
	return out
}

func (p Printer) order(c *render.Cell) order {
	out := order{
		Image: c.Image.Name, Slugs: make([]string, len(c.Outputs)), Axes: c.Values, Layers: make([]layer, len(c.Layers)),
	}
	for i, o := range c.Outputs {
		out.Slugs[i] = o.Slug
		for _, from := range p.Parents[o.Slug] {
			one := parent{from.Output.Slug, "packed", p.place(from.At.Span)}
			if from.IsBase {
				one.Role = "base"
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

func (p Printer) includes(list []directives.Include) []include {
	out := make([]include, len(list))
	for i, in := range list {
		out[i] = include{in.Path, p.place(in.Site), p.includes(in.Includes), in.Directive}
	}
	return out
}

func (o order) text() string {
	head := "cell  " + strings.Join(o.Slugs, ", ")
	if axes := o.Axes.String(); axes != "" {
		head += "   (" + axes + ")"
	}
	parents := make([]string, len(o.Parents))
	for i, from := range o.Parents {
		parents[i] = fmt.Sprintf("\nfrom  %s   (%s, %s)", from.Slug, from.Role, from.Site)
	}
	head += strings.Join(parents, "")
	var rows [][]string
	for i, l := range o.Layers {
		rows = append(rows, []string{fmt.Sprintf("%2d", i+1), l.Path, l.Reason})
		rows = addIncludes(rows, l.Includes, "  ")
	}
	for i, arg := range o.Set {
		number := fmt.Sprintf("%2d", len(o.Layers)+i+1)
		rows = append(rows, []string{number, source.CommandLinePath, "--set " + diag.Clean(arg)})
	}
	head += "\n\nmerge order (top = base, bottom wins):"
	return strings.Join(append([]string{head}, diag.Columns(rows, "  ")...), "\n  ") + "\n"
}

func addIncludes(rows [][]string, list []include, indent string) [][]string {
	for _, in := range list {
		rows = append(rows, []string{"", indent + "└─ " + in.directive + " " + in.Path})
		rows = addIncludes(rows, in.Includes, indent+"   ")
	}
	return rows
}

func (o order) chart() string {
	var b strings.Builder
	fmt.Fprintf(&b, "**`%s`**\n\n```mermaid\nflowchart TD\n", strings.Join(o.Slugs, "`, `"))
	for i, l := range o.Layers {
		id := fmt.Sprintf("f%d", i+1)
		fmt.Fprintf(&b, "    %s[\"%s<br/>%s\"]\n", id, escape(l.Path), escape(l.Reason))
		if i > 0 {
			fmt.Fprintf(&b, "    f%d --> %s\n", i, id)
		}
		chartIncludes(&b, id, l.Includes)
	}
	fmt.Fprintf(&b, "    f%d --> result([\"%s\"])\n```\n", len(o.Layers), escape(o.Slugs[0]))
	return b.String()
}

// chartIncludes draws the includes of a document with dotted lines.
func chartIncludes(b *strings.Builder, id string, includes []include) {
	for i, in := range includes {
		below := fmt.Sprintf("%si%d", id, i+1)
		fmt.Fprintf(b, "    %s[/\"%s\"/] -.-> %s\n", below, escape(in.Path), id)
		chartIncludes(b, below, in.Includes)
	}
}

// escape escapes a text between the quotes of a chart.
func escape(text string) string {
	r := strings.NewReplacer("&", "&amp;", `"`, "&quot;", "<", "&lt;", ">", "&gt;", "#", "&num;", "\n", " ")
	return r.Replace(text)
}
