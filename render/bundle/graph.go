package bundle

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/matrix"
	"tailor/render"
)

// Parent is a cell that is built before another one. Unless it is OrderOnly, its digest is part of the child's digest.
type Parent struct {
	*Config

	// IsBase is true for the child's base image, and false for an image that the child packs, as an installer does, or
	// only depends on.
	IsBase bool
	// OrderOnly is true for an item of `dependsOn`. The child is not made from that image.
	OrderOnly bool
	// Packed is the bundle path at which the child reads a packed image. It is "" for a base image and for a mere
	// dependency.
	Packed string
	// At is the value that names the image.
	At diag.Label
}

// Ancestors returns the direct and indirect parents of c, each once, in an order in which they can be built.
func (c *Config) Ancestors() (all []*Config) {
	var add func(*Config)
	add = func(c *Config) {
		for _, p := range c.Parents {
			if !slices.Contains(all, p.Config) {
				add(p.Config)
				all = append(all, p.Config)
			}
		}
	}
	add(c)
	return all
}

// MadeFrom returns the Parents without those that only come first.
func (c *Config) MadeFrom() []Parent {
	isOrderOnly := func(p Parent) bool { return p.OrderOnly }
	if !slices.ContainsFunc(c.Parents, isOrderOnly) {
		return c.Parents
	}
	return slices.DeleteFunc(slices.Clone(c.Parents), isOrderOnly)
}

// parentRef is a value that may name the image of another cell. The graph resolves it to a [Parent].
type parentRef struct {
	Parent // without a Config

	producers []*render.Rendering // the cells that write the named image
	bySlug    bool                // it cannot mean a plain file
	isLenient bool                // only a build fails if it has no parent
}

// graph links configs to their parents.
type graph struct {
	*finder

	bySlug map[string]*Config // built lazily, when the first parent is found
	// parentFinder finds the inputs of unselected parents. It has a bundle of its own, so those files affect only
	// digests and are not copied. With [Options.WithParents] it is the main finder.
	parentFinder *finder
	unselected   []*Config        // the parents outside the selection
	stack        []string         // the slugs from a config up to the parent being linked, to detect cycles
	linked       map[*Config]bool // the configs that linkParents need not visit again
}

// findParents sets the Parents of the selected configs and of rendered base configs, and returns the graph.
func (f *finder) findParents(plan *render.Plan) *graph {
	g := &graph{finder: f, linked: map[*Config]bool{}}
	if f.o.WithParents {
		g.parentFinder = f
	}
	for i := range f.b.Configs {
		g.linkParents(&f.b.Configs[i], f, plan)
	}
	for i := 0; i < len(f.baseAssets); i++ { //nolint:intrange // the list may grow
		f.fillInputs(f.baseAssets[i].Config) // a rendered base config is written even if it is not selected
		g.linkParents(f.baseAssets[i].Config, f, plan)
	}
	return g
}

// linkParents sets c.Parents, and recursively those of the parents. f is the finder that created c. A parent that would
// close a cycle is reported and left out.
func (g *graph) linkParents(c *Config, f *finder, plan *render.Plan) {
	if g.linked[c] {
		return
	}
	g.stack = append(g.stack, c.Output.Slug)
	for _, ref := range slices.Concat(g.baseRef(c, f.images[c.Cell.Image]), c.inputs.imageRefs, g.declaredRefs(c)) {
		g.linked[c] = true
		r := g.chooseProducer(c, ref)
		if r == nil || ref.bySlug && c.hasParent(r.Output.Slug) {
			continue
		}
		if at := slices.Index(g.stack, r.Output.Slug); at >= 0 {
			g.reportCycle(c, ref, append(slices.Clone(g.stack[at:]), r.Output.Slug))
			continue
		}
		ref.Config = g.parentConfig(r, plan)
		c.Parents = append(c.Parents, ref.Parent)
	}
	g.stack = g.stack[:len(g.stack)-1]
}

func (c *Config) hasParent(slug string) bool {
	return slices.ContainsFunc(c.Parents, func(p Parent) bool { return p.Output.Slug == slug })
}

// reportCycle reports that ref closes a cycle of slugs.
func (g *graph) reportCycle(c *Config, ref parentRef, cycle []string) {
	verb := "be built from"
	help := "name another image, or a copy in another directory"
	if ref.OrderOnly {
		verb = "wait for"
		help = "remove this item of `dependsOn`"
	}
	g.reportNoParent(c, ref, "`"+cycle[0]+"` would "+verb+" itself: "+strings.Join(cycle, " ← "), help)
}

// declaredRefs returns a reference for each cell that `inputs` and `dependsOn` name, and reports a `base.image` that
// has no cell.
func (g *graph) declaredRefs(c *Config) (refs []parentRef) {
	for _, declared := range c.Cell.References() {
		if declared.Fault != nil {
			g.reportBaseFault(c, *declared.Fault)
		}
		if declared.Key == render.KeyBase {
			continue
		}
		for _, slug := range declared.Slugs {
			ref := parentRef{bySlug: true}
			ref.At = declared.Image.Label("")
			ref.OrderOnly = declared.Key == render.KeyDependsOn
			ref.producers = g.lookupSlug(c, ref, slug)
			if ref.producers != nil {
				refs = append(refs, ref)
			}
		}
	}
	return refs
}

// reportBaseFault reports the fault of a `base.image`. It is an error only for a build, and only if the key can be
// meant for tailor: beside another base, a value that names no image may be a note for some other program.
func (g *graph) reportBaseFault(c *Config, d diag.Diagnostic) {
	isNote := d.Code == render.CodeTwoBases && g.w.Image(c.Base.Get("image").Value) == nil && !g.w.IsForOriginal()
	if d.Code != render.CodeTwoBases {
		d.Code = render.CodeNoParent // the others cannot be warnings
	}
	if !g.o.ForBuild || isNote {
		d.Severity = diag.Warning
	}
	g.report.AddIn(c.Output.Slug, d)
}

// parentConfig returns the config for the parent r, with its own parents linked. It creates the config if r is not
// selected.
func (g *graph) parentConfig(r *render.Rendering, plan *render.Plan) *Config {
	if g.bySlug == nil {
		g.bySlug = map[string]*Config{}
		for i := range g.b.Configs {
			g.bySlug[g.b.Configs[i].Output.Slug] = &g.b.Configs[i]
		}
	}
	if c := g.bySlug[r.Output.Slug]; c != nil {
		g.linkParents(c, g.finder, plan)
		return c
	}
	if g.parentFinder == nil {
		separate := &Bundle{Dir: g.b.Dir, FS: g.b.FS, Sources: g.b.Sources, root: g.b.root}
		g.parentFinder = newFinder(g.w, separate, g.prefix, g.o, plan)
		g.parentFinder.producers = g.producers
	}
	c := g.parentFinder.extraConfig(*r)
	g.parentFinder.fillInputs(c)
	g.parentFinder.report.AddIn(r.Output.Slug, c.inputs.problems...)
	c.Config = r.Config
	g.bySlug[r.Output.Slug] = c
	g.unselected = append(g.unselected, c)
	g.linkParents(c, g.parentFinder, plan)
	g.linked[c] = true
	return c
}

// baseRef returns one reference to the base image of c if a cell builds that image, and nil otherwise. `base` takes
// precedence over `input.image`.
func (g *graph) baseRef(c *Config, img *image) []parentRef {
	ref := parentRef{Parent: Parent{IsBase: true}}
	base := c.Cell.ResolvedBase()
	switch {
	case c.Cell.Image.Operation == ic.Create || base.Image != "":
	case base.Cell != "":
		name := c.Base.Get("cell")
		if paired := pairedBase(c.Rendering); paired != nil {
			name = paired.Image
			ref.isLenient = paired.Pins == nil
		}
		ref.At = name.Label("")
		ref.bySlug = true
		ref.producers = g.lookupSlug(c, ref, base.Cell)
	case base.Path != "":
		ref.At = cmp.Or(g.w.Slot(c.Cell.BaseImage), c.Base).Get("path").Label("")
		ref.producers = g.producers.forPath(img, g.absPath(g.prefix, base.Path))
	case c.inputs.inputImage.value != "":
		ref.At = c.inputs.inputImage.label()
		ref.producers = g.producers.forPath(img, c.inputs.inputImage.value)
	}
	if ref.producers == nil {
		return nil
	}
	return []parentRef{ref}
}

// pairedBase returns the reference of `base.image` if that has a cell, and otherwise nil.
func pairedBase(r render.Rendering) *render.Reference {
	if refs := r.Cell.References(); len(refs) > 0 && refs[0].Key == render.KeyBase && refs[0].Fault == nil {
		return &refs[0]
	}
	return nil
}

// lookupSlug returns the one cell that has slug. If there is none, it reports an error at ref and returns nil.
func (g *graph) lookupSlug(c *Config, ref parentRef, slug string) []*render.Rendering {
	switch img := g.producers.renderImage(g.w.Image(matrix.Image(slug))); {
	case img.bySlug[slug] != nil:
		return []*render.Rendering{img.bySlug[slug]}
	case img.complete:
		g.reportNoParent(c, ref, "the base `"+slug+"` is not a cell",
			diag.Suggest(slug, slices.Sorted(maps.Keys(img.bySlug)), "write the full slug of a cell; `tailor "+
				"slugs` lists them"))
	case ref.IsBase:
		g.reportNoParent(c, ref, "the image of the base `"+slug+"` has errors",
			"`tailor validate "+matrix.Image(slug)+"` shows them")
	default:
		g.reportNoParent(c, ref, "the image of `"+slug+"` has errors", "`tailor validate "+matrix.Image(slug)+"` shows them")
	}
	return nil
}

// chooseProducer returns the producer that ref means for the child c. If several cells write the path, it prefers the
// architecture of c, then the most axis values in common with c; on a tie it warns and returns nil. It also returns nil
// if c overwrites its own input.
func (g *graph) chooseProducer(c *Config, ref parentRef) *render.Rendering {
	var best []*render.Rendering
	bestScore := -1
	for _, r := range ref.producers {
		if r.Output.Slug == c.Output.Slug && !ref.bySlug && ic.FieldOutputFile.In(r.Config) != nil {
			return nil
		}
		score := len(slices.DeleteFunc(slices.Clone(r.Cell.Values), func(p matrix.Pair) bool {
			return !slices.Contains(c.Cell.Values, p)
		}))
		if r.Cell.Arch == c.Cell.Arch {
			score += len(c.Cell.Values) + 1
		}
		if score > bestScore {
			best = nil
			bestScore = score
		}
		if score == bestScore {
			best = append(best, r)
		}
	}
	if len(best) == 1 {
		return best[0]
	}
	d := diag.Warn(render.CodeNoParent, ref.At.Span,
		"both `"+best[0].Output.Slug+"` and `"+best[1].Output.Slug+"` write this image, so neither is built first",
		"give each its own `"+string(ic.FieldOutputFile)+"`, or write `base: { cell: SLUG }`")
	g.report.AddIn(c.Output.Slug, d)
	return nil
}

// reportNoParent reports a reference that resolves to no parent. A path may also mean a plain file, so it gets only a
// warning, unless it names an image other than the base and [Options.ForBuild] is set.
func (g *graph) reportNoParent(c *Config, ref parentRef, message, help string) {
	d := diag.Diagnostic{Code: render.CodeNoParent, Message: message, Help: help, Labels: []diag.Label{ref.At}}
	if !ref.bySlug && (ref.IsBase || !g.o.ForBuild) || ref.isLenient && !g.o.ForBuild {
		d.Severity = diag.Warning
	}
	g.report.AddIn(c.Output.Slug, d)
}

// finish hashes the files, computes the digests, adds unselected parents if the options ask for them, and completes the
// bundle.
func (g *graph) finish() {
	g.hashFiles()
	if g.parentFinder != nil && g.parentFinder != g.finder {
		g.parentFinder.hashFiles()
		g.parentFinder.finish()
		g.b.Files = g.parentFinder.b.Files
		maps.Copy(g.searchedDirs, g.parentFinder.searchedDirs)
	}
	g.computeDigests()
	if g.o.WithParents && !g.o.Conversions { // conversions were collected only to find their parents
		g.b.Configs = slices.DeleteFunc(slices.Clone(g.b.Configs), func(c Config) bool { return c.Cell.Image.Converts() })
	}
	for _, c := range g.unselected {
		if g.o.WithParents && (g.o.Conversions || !c.Cell.Image.Converts()) {
			g.b.Configs = append(g.b.Configs, *c)
		}
	}
	g.finder.finish()
}
