package render

import (
	"tailor/directives"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// Rendering is one rendered config.
type Rendering struct {
	Cell   *Cell
	Output Output
	// Config is the merged config with names filled in. It is not nil.
	Config *yamltree.Node
	// Base, RPMSources and ExtraDependencies are the sections with these names, with names filled in. They may be nil.
	Base, RPMSources, ExtraDependencies *yamltree.Node
	// ExtraParams is the section with that name, in which no names are filled in. It may be nil.
	ExtraParams *yamltree.Node
}

// Path returns the path of the config, relative to an output directory that mirrors the workspace.
func (r Rendering) Path() string { return r.Cell.Path(r.Output) }

// Text returns the config as YAML. docs/reference/yaml.md says how it is written.
func (r Rendering) Text() []byte { return yamltree.Append(nil, r.Config) }

// Names returns the values of `${name}` in the config.
func (r Rendering) Names() *directives.Names { return r.Cell.names(r.Output.Slug, nil) }

// Render renders the configs of the plan, in order. Faults go to the report of the workspace; after an error, do not
// use the result. Render keeps the trees of all cells in memory, and [Plan.Stream] does not.
func (plan *Plan) Render() []Rendering {
	out := make([]Rendering, plan.Count())
	plan.Stream(func(_, at int, r Rendering) { out[at] = r })
	return out
}

// Conversions returns the outputs of images with `operation: convert` from the last [Plan.Render] or [Plan.Stream].
// They have a base and no config.
func (plan *Plan) Conversions() []Rendering { return plan.conversions }

// Count returns the number of configs in the plan.
func (plan *Plan) Count() int {
	return plan.configOffsets()[len(plan.Cells)]
}

// configOffsets returns the index of the first config of each cell, followed by the total number of configs.
func (plan *Plan) configOffsets() []int {
	out := make([]int, 1+len(plan.Cells))
	for i, c := range plan.Cells {
		out[i+1] = out[i]
		if c.mergeable && !c.Image.Converts() {
			out[i+1] += len(c.Outputs)
		}
	}
	return out
}

// Merger makes a Merger for the configs of the image.
func (i *Image) Merger() *directives.Merger { return directives.New(i.policies) }

// renderer holds the caches that consecutive cells of one image share. It is not safe for concurrent use.
type renderer struct {
	*directives.Merger

	image     *Image
	prevNames *directives.Names // of the previous output, whose filled values the next one reuses
}

func (i *Image) newRenderer() *renderer { return &renderer{Merger: i.Merger(), image: i} }

// render merges and checks the config of the cell, and returns a rendering for each output. It adds new faults to the
// cell. It returns nil if the cell is not mergeable or the config is too large.
func (c *Cell) render(m *renderer) []Rendering {
	if !c.mergeable {
		return nil
	}
	merged := c.merge(m.Merger, configPhase)
	c.checkKind(merged, "config")
	if merged.Bytes() > yamltree.MaxBytes {
		c.add(yamltree.TooLong(c.configSpan(), ""))
		return nil
	}
	canCheck := !hasError(c.diags) && !c.Image.Converts()
	out := make([]Rendering, len(c.Outputs))
	for i, o := range c.Outputs {
		before := len(c.diags)
		out[i] = c.renderOutput(o, merged.Get("config"), m)
		isNew := i == 0 || out[i-1].Config != out[i].Config
		if canCheck && !hasError(c.diags[before:]) && isNew {
			c.runChecks(out[i])
		}
	}
	return out
}

// renderOutput returns the rendering of o: the merged config and the other sections, with their names filled in.
func (c *Cell) renderOutput(o Output, config *yamltree.Node, m *renderer) Rendering {
	names := c.names(o.Slug, nil)
	names.Follow(m.prevNames)
	m.prevNames = names
	sections := c.mergedSetup()
	fill := func(name string) *yamltree.Node { return c.fill(sections.Get(name), name, c.withoutInputs(names)) }
	c.add(names.CheckParams()...)
	config = c.fill(config, "config", names)
	c.add(names.Warnings()...)
	if config == nil || config.Kind != yamltree.Map {
		config = yamltree.NewMap(nil, source.Span{})
	}
	return Rendering{
		Cell: c, Output: o, Config: config,
		Base: c.base, RPMSources: fill("rpmSources"), ExtraDependencies: fill("extraDependencies"),
		ExtraParams: sections.Get(extraParamsKey),
	}
}
