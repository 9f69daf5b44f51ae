package render

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/matrix"
)

// Arg is a string from the command line or from a file, with its source position.
type Arg = source.Word

// Selection says which cells a command works on. The zero Selection has all cells.
type Selection struct {
	// Names are images, slugs or file names of configs, see [Workspace.Slug]. Without any, all images are selected.
	Names []Arg
	// Slugs are the slugs of `--cell`. If there are any, only these outputs are selected.
	Slugs []Arg
	// Select has the arguments of --select.
	Select []Arg
	// Partial is true if the caller will remove cells with [Plan.Keep].
	Partial bool
	// Faults, if not nil, receives the errors of the selection itself in place of the workspace's report. Use it to
	// apply one selection to several workspaces, where a name need not exist in each of them.
	Faults *diag.Report
}

// IsEmpty reports whether all cells are selected.
func (s Selection) IsEmpty() bool { return len(s.args()) == 0 }

// args returns all arguments that restrict the selection: Names, Slugs and Select.
func (s Selection) args() []Arg { return slices.Concat(s.Names, s.Slugs, s.Select) }

// picker applies a Selection to the images of a workspace.
type picker struct {
	names     map[string]bool // the images and slugs of Selection.Names; nil for all
	slugs     map[string]bool // the slugs of --cell; nil for all
	selector  matrix.Selector // the axis values of --select
	slugArgs  []Arg           // the arguments that name an output, resolved to slugs
	unmatched map[string]bool // the slugs of slugArgs that no cell has matched so far
	report    *diag.Report    // for the errors of the selection itself

	byStem                 map[string][]string // the slugs of slugArgs, by their [matrix.Stem]
	nameImages, slugImages map[string]bool     // the images that names and slugs mention
}

// newPicker returns the picker for s, and reports unknown names and invalid `--select` arguments. Slugs are checked
// later, when the cells are known.
func (w *Workspace) newPicker(s Selection) *picker {
	p := &picker{unmatched: map[string]bool{}, report: cmp.Or(s.Faults, w.report)}
	p.names = w.resolveNames(s.Names, true, p)
	p.slugs = w.resolveNames(s.Slugs, false, p)
	p.nameImages = imagesOf(p.names)
	p.slugImages = imagesOf(p.slugs)
	p.byStem = map[string][]string{}
	for _, arg := range p.slugArgs {
		stem := matrix.Stem(matrix.Image(arg.Value), w.Image(matrix.Image(arg.Value)).valuesOf(arg.Value))
		p.byStem[stem] = append(p.byStem[stem], arg.Value)
	}
	w.parseSelect(s.Select, p)
	return p
}

// imagesOf returns the names of the images that a set of image names and slugs refers to.
func imagesOf(names map[string]bool) map[string]bool {
	images := map[string]bool{}
	for name := range names {
		images[matrix.Image(name)] = true
	}
	return images
}

// resolveNames returns the set of slugs, and of image names if allowImages is true, that args refer to, or nil if args
// is empty. It records the slugs in p, and reports the other arguments to p.report.
func (w *Workspace) resolveNames(args []Arg, allowImages bool, p *picker) map[string]bool {
	if len(args) == 0 {
		return nil
	}
	found := map[string]bool{}
	for _, arg := range args {
		switch {
		case allowImages && w.Image(arg.Value) != nil:
			found[arg.Value] = true
		case strings.ContainsAny(arg.Value, "*?"):
			p.report.Add(diag.New(CodeUnknownName, arg.Span, "unknown image or cell `"+arg.Value+"`",
				"names cannot have wildcards; select cells with `--select AXIS=VALUE`, and see `tailor matrix` for the values"))
		case w.Slug(arg.Value) != "":
			arg.Value = w.Slug(arg.Value)
			found[arg.Value] = true
			p.unmatched[arg.Value] = true
			p.slugArgs = append(p.slugArgs, arg)
		case !w.unreadable: // else it may be the name of an image that could not be read
			p.report.Add(w.unknownName(arg))
		}
	}
	return found
}

// unknownName returns the error for an argument that resolves to no selectable image or slug, with a guess at what was
// meant.
func (w *Workspace) unknownName(arg Arg) diag.Diagnostic {
	names := w.imageNames()
	if slices.Contains(names, arg.Value) {
		return diag.New(CodeUnknownName, arg.Span, "`"+arg.Value+"` is an image, not a cell",
			"write `"+arg.Value+"` without `--cell` to select all its cells")
	}
	if layout.Stem(arg.Value) != arg.Value || len(w.slugsOf(arg.Value)) > 1 {
		return w.unknownFile(arg)
	}
	for _, img := range w.Images {
		for _, axis := range img.Matrix {
			if slices.Contains(axis.Values, arg.Value) {
				return diag.New(CodeUnknownName, arg.Span, "`"+arg.Value+"` is a value of the axis `"+axis.Name+"`",
					"write `--select "+axis.Name+"="+arg.Value+"`")
			}
		}
	}
	help := "`tailor list` lists the images"
	switch near := diag.Nearest(matrix.Image(arg.Value), names); {
	case strings.Contains(arg.Value, "="):
		help = w.assignmentHelp(arg.Value)
	case slices.Contains([]string{".", "./", "./...", "all", "images", "axes"}, arg.Value):
		help = "omit it; without a name, tailor selects all images"
	case slices.Contains([]string{"cells", "variants", "configs", "slugs"}, arg.Value):
		help = "omit it to select all cells; `tailor matrix` lists them"
	case near != "" && strings.Contains(arg.Value, "_"):
		help = "did you mean the image `" + near + "`, whose slugs start with `" + near + "_`?"
	case near != "":
		help = "did you mean `" + near + "`?"
	case len(names) == 1:
		help = "the only image is `" + names[0] + "`; `tailor slugs` lists its cells"
	case len(names) > 0:
		help = "the images are " + diag.List(names) + "; `tailor slugs` lists the cells"
	}
	return diag.New(CodeUnknownName, arg.Span, "unknown image or cell `"+arg.Value+"`", help)
}

// assignmentHelp returns the help for an argument `NAME=VALUE` that lacks its flag.
func (w *Workspace) assignmentHelp(arg string) string {
	if name, _, _ := strings.Cut(arg, "="); slices.Contains(w.ParamNames(), name) {
		return "to override the param, write `--set " + shell.Quote(arg) + "`"
	}
	return "to select cells by value, write `--select " + arg + "`"
}

// parseSelect parses args, the arguments of `--select`, into p.selector, and checks them against the images that may
// have selected cells.
func (w *Workspace) parseSelect(args []Arg, p *picker) {
	pins, faults := matrix.ParseSelect(args)
	p.selector = pins
	var matrices []matrix.Matrix
	isEmpty := func(given map[string]bool) bool { return given != nil && len(given) == 0 }
	for _, img := range w.Images {
		if p.mayPickFrom(img) || isEmpty(p.names) || isEmpty(p.slugs) { // an unknown name is an error already
			matrices = append(matrices, img.Matrix)
		}
	}
	for k, f := range append(faults, matrix.Selectable(matrices).Check(pins)...) {
		axis := f.Primary().Span.Text()
		hasAxis := func(img *Image) bool { return slices.Contains(img.Matrix.AxisNames(), axis) }
		if k < len(faults) && (axis == matrix.ArchAxis || slices.ContainsFunc(w.Images, hasAxis)) {
			f.Message = "the axis `" + axis + "` needs a value"
		}
		if i := slices.IndexFunc(w.Images, hasAxis); i >= 0 && f.Code == matrix.CodeSelectAxis {
			f.Message = "no selected image has the axis `" + axis + "`"
			f.Help = "`" + w.Images[i].Name + "` has this axis; select that image, or omit the axis"
		}
		p.report.Add(f)
	}
}

// mayPickFrom reports whether an image may have selected cells.
func (p *picker) mayPickFrom(img *Image) bool {
	byName, bySlug := p.nameImages[img.Name], p.slugImages[img.Name]
	return (byName || bySlug || !img.Skip) && (byName || p.names == nil) && (bySlug || p.slugs == nil)
}

// candidates returns the cells of img that may be selected, judging by their axis values alone.
func (p *picker) candidates(img *Image) []matrix.Cell {
	bySlug := p.slugs != nil || p.names != nil && !p.names[img.Name]
	if !bySlug && len(p.selector) == 0 {
		return img.expandCells()
	}
	pins := p.selector
	if _, ok := img.Matrix.Axis(matrix.ArchAxis); !ok { // the architecture is unknown until the base is merged
		pins = slices.DeleteFunc(slices.Clone(pins), func(a matrix.Axis) bool { return a.Name == matrix.ArchAxis })
	}
	var out []matrix.Cell
	for _, c := range img.expandCells() {
		if !bySlug && pins.Match(c, "") || len(p.byStem) > 0 && p.byStem[matrix.Stem(img.Name, c)] != nil {
			out = append(out, c)
		}
	}
	return out
}

// pick removes the outputs of a cell that are not selected, and reports whether any is left. The outputs of a cell with
// faults are not known: it is picked if a named slug starts like its slugs.
func (p *picker) pick(c *Cell) bool {
	outputs := c.Outputs
	if len(c.Outputs) == 0 {
		outputs = []Output{{}}
		for _, slug := range p.byStem[c.stem()] {
			if c.mayHaveSlug(slug) {
				outputs = append(outputs, Output{Slug: slug})
			}
		}
	}
	named := false
	outputs = slices.DeleteFunc(outputs, func(o Output) bool {
		byName, bySlug := p.names[o.Slug], p.slugs[o.Slug]
		named = named || byName || bySlug
		delete(p.unmatched, o.Slug)
		return p.names != nil && !p.names[c.Image.Name] && !byName || p.slugs != nil && !bySlug
	})
	if len(c.Outputs) > 0 {
		c.Outputs = outputs
	}
	return len(outputs) > 0 && p.selector.Match(c.Values, c.Arch) && (named || !p.skips(c))
}

// skips reports whether `skip` drops c. The last fragment with a `skip` decides, but it drops nothing if `--select`
// names one of the axis values in that fragment's path.
func (p *picker) skips(c *Cell) bool {
	for _, l := range slices.Backward(c.Layers) {
		if l.skip.IsNull() {
			continue
		}
		for _, axis := range l.Fragment.When {
			if slices.ContainsFunc(axis.Values, func(v string) bool { return p.selector.Has(axis.Name, v) }) {
				return false
			}
		}
		return isTrue(l.skip)
	}
	return false
}

// reportUnknownSlugs reports slugs that no cell has. It does not report slugs that the rest of the selection excludes.
func (w *Workspace) reportUnknownSlugs(p *picker) {
	slugs := map[*Image][]string{}
	known := map[string]bool{}
	for _, arg := range p.slugArgs {
		img := w.ImageOf(arg.Value)
		if !p.unmatched[arg.Value] || img.broken {
			continue
		}
		if slugs[img] == nil {
			for _, c := range w.Evaluate(img) {
				for _, o := range c.Outputs {
					slugs[img] = append(slugs[img], o.Slug)
					known[o.Slug] = true
				}
			}
		}
		if !known[arg.Value] {
			p.report.Add(diag.New(CodeUnknownName, arg.Span, "unknown cell `"+arg.Value+"`",
				diag.Suggest(arg.Value, slugs[img], "`tailor slugs` lists the cells")))
		}
	}
}

// emptySelection makes the error about a selection without cells.
func (w *Workspace) emptySelection(s Selection) diag.Diagnostic {
	args := s.args()
	if len(args) == 0 {
		return diag.New(CodeEmptySelection, source.NewPath(w.marker).Whole(), "every cell is skipped",
			"name an image or a cell that has `skip: true`, or remove its `skip`")
	}
	at := args[0].Span
	for _, arg := range args {
		if arg.Span.File == at.File {
			at.Start = min(at.Start, arg.Span.Start)
			at.End = max(at.End, arg.Span.End)
		}
	}
	help := "a cell must match all names and flags at once; `tailor matrix` lists the cells with their values"
	hasSkip := func(img *Image) bool {
		return img.Skip || slices.ContainsFunc(img.layers, func(l *Layer) bool { return isTrue(l.skip) })
	}
	d := diag.New(CodeEmptySelection, at, "no cell matches the selection", help)
	if slices.ContainsFunc(w.Images, hasSkip) {
		d.Notes = []string{"a cell with `skip: true` is selected only if you name it"}
	}
	return d
}
