// Package commands makes the call of Image Customizer that builds each cell, and prints the calls for a shell, make
// or ninja. It runs nothing. build-image.sh is the script that builds one image: the files for make and ninja carry it,
// and package build runs it.
//
//	b, err := bundle.Collect(w, plan, report, bundle.Options{Trees: true, Conversions: true, ForBuild: true})
//	list := commands.New(w, plan, commands.Options{Configs: "out"}).List(b, report) // nil after an error
//	err = list.Print(os.Stdout)
//
// docs/reference/commands.md describes the calls.
package commands

import (
	"cmp"
	"maps"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
)

// Options say what the calls look like. [tailor/render/engine.CommandOptions] describes the fields.
type Options struct {
	Format, Configs, Images, Program string
	Extra                            []render.Arg
	Arch                             string
}

// Call builds one output of a cell. Its paths start at the current directory.
type Call struct {
	Slug   string `json:"slug"`
	Arch   string `json:"arch"`
	Digest string `json:"digest"`
	// Output is the image.
	Output string `json:"output"`
	// Args are the arguments of Image Customizer, the subcommand first.
	Args []string `json:"args"`
	// Parents are the slugs of the images that it is made from.
	Parents []string `json:"parents,omitempty"`

	files

	fetchesOwnArch bool     // the base comes from a registry, which gives the one for the machine that asks
	base           string   // the file of the base, or ""
	isDir          bool     // Output is a directory
	extra          []string // the arguments after `--` that are among Args
	// isVersioned is true if the image, or one that is made from it, has an `imageName` or a param from `--set`. It must
	// not be built from a config that was rendered with other values.
	isVersioned bool
}

// List has the calls for a plan.
type List struct {
	// Calls are in the order of the plan, except that an image comes before those that are made from it.
	Calls []Call

	options Options
}

// Planner makes the calls for a plan.
type Planner struct {
	w          *render.Workspace
	plan       *render.Plan
	options    Options
	root       string // of the workspace, absolute and without links
	here       string // the current directory, likewise
	extra      []flag // before their names are filled in
	bases      baseUsers
	hasProgram bool // the user has named one
	// RefuseUnsigned makes `signing` an error. Otherwise it is a warning.
	RefuseUnsigned bool
	regular        sync.Map // the answers of isRegular
	// checkOnly makes no calls. Errors become warnings, and nothing is missed that a command line could add.
	checkOnly bool

	selected map[string]bool // the slugs that get a call

	mu      sync.Mutex
	drafts  map[string]*draft           // by slug
	waiting map[string]render.Rendering // for the bundle to read their base configs, by slug
}

// New prepares the calls for a plan.
func New(w *render.Workspace, plan *render.Plan, o Options) *Planner {
	o.Images = filepath.Clean(cmp.Or(o.Images, layout.DefaultImages))
	program := strings.TrimSpace(o.Program)
	o.Program = cmp.Or(program, ic.Program)
	return &Planner{
		w: w, plan: plan, options: o, root: render.WithoutLinks(w.Dir()), here: render.WithoutLinks("."),
		extra: parseFlags(o.Extra), selected: map[string]bool{}, hasProgram: program != "",
		bases:  baseUsers{byPath: map[string]*baseUse{}},
		drafts: map[string]*draft{}, waiting: map[string]render.Rendering{},
	}
}

// Check looks for what Image Customizer is sure to refuse, however it is called. Call it before the plan is rendered,
// and the result afterwards to get the warnings. It looks at most configs at once, so that they need not stay in
// memory.
func Check(w *render.Workspace, plan *render.Plan) (warn func(*bundle.Bundle, *diag.Report)) {
	p := New(w, plan, Options{})
	p.checkOnly, plan.Inspect = true, p.inspect
	return func(b *bundle.Bundle, report *diag.Report) {
		for _, r := range plan.Conversions() {
			p.addDraft(&bundle.Config{Rendering: r})
		}
		for _, c := range b.Configs {
			if r, ok := p.waiting[c.Output.Slug]; ok {
				c.Rendering = r
				p.addDraft(&c)
			}
		}
		p.report(b, report)
	}
}

// inspect checks a rendering, unless it must wait for the bundle. Several goroutines call it.
func (p *Planner) inspect(r render.Rendering) {
	if ic.FieldBaseConfigs.In(r.Config) == nil && r.Base.Get("cell") == nil {
		p.addDraft(&bundle.Config{Rendering: r})
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting[r.Output.Slug] = r
}

func (p *Planner) addDraft(config *bundle.Config) {
	r := config.Rendering
	c := cell{Planner: p, Rendering: r, op: ic.OperationNamed(r.Cell.Image.Operation), chain: ownChain(r)}
	c.chain.add(config.BaseConfigs(), p.w.Settings.BundleRoot)
	if len(config.Parents) > 0 && config.Parents[0].IsBase {
		c.parent = &config.Parents[0]
	}
	c.fill()
	if !p.checkOnly {
		c.finish(config)
	} else if len(c.problems)+len(c.side) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.drafts[r.Output.Slug] = new(c.draft)
}

// report reports the problems of the drafts, and returns them in the order of the plan, with added parents first.
func (p *Planner) report(b *bundle.Bundle, report *diag.Report) []*draft {
	position := map[string]int{}
	for _, c := range p.plan.Cells {
		for _, o := range c.Outputs {
			if p.drafts[o.Slug] != nil {
				position[o.Slug] = len(position) + 1
			}
		}
	}
	drafts := slices.SortedFunc(maps.Values(p.drafts), func(a, b *draft) int {
		return cmp.Or(position[a.call.Slug]-position[b.call.Slug], strings.Compare(a.call.Slug, b.call.Slug))
	})
	for _, d := range drafts {
		report.AddIn(d.call.Slug, d.problems...)
	}
	for i := range b.Configs {
		p.checkParents(&b.Configs[i], report)
	}
	checkSideOutputs(drafts, report)
	p.bases.check(p.plan, report)
	return drafts
}

// List returns the calls. b must be the bundle of the plan, with trees and conversions. If a cell cannot be built, List
// reports why and returns nil.
func (p *Planner) List(b *bundle.Bundle, report *diag.Report) *List {
	for i := range b.Configs {
		p.selected[b.Configs[i].Output.Slug] = true
	}
	work.Parallel(len(b.Configs), runtime.GOMAXPROCS(0), func(_, i int) { p.addDraft(&b.Configs[i]) })
	drafts := p.parentsFirst(p.report(b, report), report)
	report.Add(p.checkExtra()...)
	report.Add(p.checkToolchain()...)
	report.Add(p.ignoredSettings()...)
	p.checkDirectories(drafts, b, report)
	list := &List{Calls: make([]Call, len(drafts)), options: p.options}
	for i, d := range drafts {
		list.Calls[i] = d.call
	}
	markVersioned(list.Calls)
	if p.options.Format == "json" {
		list.checkRendered(report)
	}
	if report.HasErrors() {
		return nil
	}
	assignLocks(list.Calls)
	return list
}
