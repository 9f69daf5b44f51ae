package render

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// producer is an image that other images refer to. The slugs of its cells do not depend on its own references, so
// those are not resolved, and a cycle of images does no harm here.
type producer struct {
	name      string
	hasErrors bool
	outputs   []candidate
	formats   []string      // of all outputs, each once
	axes      matrix.Matrix // with the values that its cells have; `arch` is always among them

	// index groups the outputs by their format and their values for some axes. The first key names those axes.
	index map[string]map[string][]candidate
	// byArch caches the results of slugsFor.
	byArch map[string][]string
}

// candidate is an output of a producer.
type candidate struct {
	Output

	cell *Cell
}

// newProducer evaluates all cells of img, also the skipped ones. It leaves their faults to the plan that selects them.
func (w *Workspace) newProducer(img *Image) *producer {
	p := &producer{name: img.Name, index: map[string]map[string][]candidate{}, byArch: map[string][]string{}}
	if img.broken {
		p.hasErrors = true
		return p
	}
	var cells []*Cell
	w.withoutReporting(func() {
		cells = w.evaluateUnpaired(img, img.expandCells())
		img.withheld = w.report.All()
	})
	p.hasErrors = img.badLayers || cells == nil
	for _, name := range img.Matrix.AxisNames() {
		p.axes = append(p.axes, matrix.Axis{Name: name})
	}
	if _, isAxis := img.Matrix.Axis(matrix.ArchAxis); !isAxis {
		p.axes = append(p.axes, matrix.Axis{Name: matrix.ArchAxis})
	}
	for _, c := range cells {
		p.hasErrors = p.hasErrors || len(c.Outputs) == 0
		p.add(c)
	}
	return p
}

// add adds the outputs, the formats and the axis values of c.
func (p *producer) add(c *Cell) {
	for _, o := range c.Outputs {
		p.outputs = append(p.outputs, candidate{o, c})
		if !slices.Contains(p.formats, o.Format) {
			p.formats = append(p.formats, o.Format)
		}
	}
	for i, axis := range p.axes {
		if value := c.valueOf(axis.Name); !slices.Contains(axis.Values, value) {
			p.axes[i].Values = append(p.axes[i].Values, value)
		}
	}
}

// valueOf returns the value of an axis, or "" if the cell has no such axis. Every cell has an `arch`.
func (c *Cell) valueOf(axis string) string {
	if axis == matrix.ArchAxis {
		return c.Arch
	}
	value, _ := c.Values.Value(axis)
	return value
}

// slugsFor returns the outputs that a cell for arch waits for if it depends on the image. Those are the ones that no
// fragment skips. If some are for arch, the others are left out, because one machine builds only one architecture.
func (p *producer) slugsFor(arch string) []string {
	if slugs, isKnown := p.byArch[arch]; isKnown {
		return slugs
	}
	var same, others []string
	for _, o := range p.outputs {
		switch {
		case new(picker).skips(o.cell):
		case o.cell.Arch == arch:
			same = append(same, o.Slug)
		default:
			others = append(others, o.Slug)
		}
	}
	if same == nil {
		same = others
	}
	p.byArch[arch] = same
	return same
}

// pair returns the output that n, a base or an input, means for the cell. Each axis of the other image has its value
// from `cell`, or else from the axis of the same name in c, or else is free. Unless exactly one output fits, pair adds
// an error to f and returns nil.
func (c *Cell) pair(n *yamltree.Node, f *faults) *Output {
	before := len(f.diags)
	p := c.findProducer(n.Get("image"), f)
	if p == nil {
		return nil
	}
	format := p.chooseFormat(n, f)
	pins := p.checkedPins(n, f)
	if len(f.diags) > before {
		return nil
	}
	var wanted matrix.Cell
	for _, axis := range p.axes {
		if value := cmp.Or(scalarText(pins.Get(axis.Name)), c.valueOf(axis.Name)); value != "" {
			wanted = append(wanted, matrix.Pair{Axis: axis.Name, Value: value})
		}
	}
	switch found := p.find(format, wanted); len(found) {
	case 1:
		return &found[0].Output
	case 0:
		p.failNoCell(c, n, format, wanted, f)
	default:
		p.failSeveralCells(n, found, f)
	}
	return nil
}

// chooseFormat returns the `output` of n, or else the only format of the image.
func (p *producer) chooseFormat(n *yamltree.Node, f *faults) string {
	output := f.get(n, "output", yamltree.Scalar)
	switch {
	case output != nil && !slices.Contains(p.formats, output.Value):
		f.fail(CodeNoParent, output, "`"+p.name+"` has no output in the format `"+output.Value+"`",
			"write "+diag.Either(p.formats)+", or add that format to the `outputs` of `"+p.name+"`")
	case output != nil:
		return output.Value
	case len(p.formats) > 1 && n.Get("output").IsNull():
		canBeBase := func(format string) bool { return slices.Contains(ic.InputFormats, format) }
		example := p.formats[max(0, slices.IndexFunc(p.formats, canBeBase))]
		f.fail(CodeNoParent, n.Get("image"), "`"+p.name+"` has several formats: "+diag.List(p.formats),
			"choose one beside `image`, as in `output: "+example+"`")
	}
	return p.formats[0]
}

// checkedPins returns the `cell` of n, or nil. It adds an error for each axis and value that the image does not have.
func (p *producer) checkedPins(n *yamltree.Node, f *faults) *yamltree.Node {
	pins := pinsOf(n)
	if pins == nil {
		if other := n.Get("cell"); !other.IsNull() {
			f.fail(CodeWrongShape, other, "`cell` must be a map, not "+describeNode(other),
				"write the values of axes, as in `cell: { "+p.axes[0].Name+": "+p.axes[0].Values[0]+" }`")
		}
		return nil
	}
	for _, e := range pins.Entries {
		switch axis, isAxis := p.axes.Axis(e.Key.Name); {
		case !isAxis:
			f.failAt(CodeNoParent, e.Key.Span, "`"+p.name+"` has no axis `"+e.Key.Name+"`",
				diag.SuggestOrList(e.Key.Name, "axis", p.axes.AxisNames()))
		case f.expectKind(yamltree.Scalar, e.Value, axis.Name) && !slices.Contains(axis.Values, e.Value.Value):
			f.fail(CodeNoParent, e.Value, "`"+p.name+"` has no cell with `"+axis.Name+"="+e.Value.Value+"`",
				diag.SuggestOrList(e.Value.Value, "value", axis.Values))
		}
	}
	return pins
}

// find returns the outputs in format whose cells have the wanted values.
func (p *producer) find(format string, wanted matrix.Cell) []candidate {
	var axes, values strings.Builder
	for _, pair := range wanted {
		axes.WriteString(pair.Axis + " ")
		values.WriteString(pair.Value + " ")
	}
	groups := p.index[axes.String()]
	if groups == nil {
		groups = map[string][]candidate{}
		for _, o := range p.outputs {
			var key strings.Builder
			for _, pair := range wanted {
				key.WriteString(o.cell.valueOf(pair.Axis) + " ")
			}
			key.WriteString(o.Format)
			groups[key.String()] = append(groups[key.String()], o)
		}
		p.index[axes.String()] = groups
	}
	return groups[values.String()+format]
}

// failNoCell adds the error that no output in format has the values that c wants. n is the base or the input.
func (p *producer) failNoCell(c *Cell, n *yamltree.Node, format string, wanted matrix.Cell, f *faults) {
	message := "`" + p.name + "` has no `" + format + "` output for `" + wanted.String() + "`"
	help := "add that cell to `" + p.name + "`, choose another one with `cell`, or exclude this cell with `selectors`"
	for _, pair := range wanted {
		axis, _ := p.axes.Axis(pair.Axis)
		if slices.Contains(axis.Values, pair.Value) {
			continue
		}
		message = "`" + p.name + "` has no cell with `" + pair.String() + "`"
		help = "add that value to `" + p.name + "`, or choose another one, as in `cell: { " + axis.Name + ": " +
			axis.Values[0] + " }`"
		if _, isAxis := c.Values.Value(pair.Axis); !isAxis {
			help = "an image does not inherit its architecture, so give `" + c.Image.Name + "` the axis `arch: [" +
				axis.Values[0] + "]`"
		}
	}
	f.fail(CodeNoParent, n.Get("image"), message, help)
}

// failSeveralCells adds the error that all of found fit n, a base or an input. Its help shows the `cell` for the first.
func (p *producer) failSeveralCells(n *yamltree.Node, found []candidate, f *faults) {
	var free, pins []string
	for _, axis := range p.axes {
		value := found[0].cell.valueOf(axis.Name)
		isFree := slices.ContainsFunc(found, func(o candidate) bool { return o.cell.valueOf(axis.Name) != value })
		if isFree {
			free = append(free, axis.Name)
		}
		if isFree || pinsOf(n).Get(axis.Name) != nil {
			pins = append(pins, axis.Name+": "+value)
		}
	}
	f.fail(CodeNoParent, n.Get("image"), "several cells of `"+p.name+"` fit, which differ in "+diag.List(free),
		"choose one beside `image`, as in `cell: { "+strings.Join(pins, ", ")+" }`")
}
