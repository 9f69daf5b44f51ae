// Package calls makes the call of Image Customizer that builds each cell, and prints the calls for a shell, make
// or ninja. It runs nothing. The directory build-image has the script that builds one image: the files for make and
// ninja carry it, and package build runs it.
//
//	b, err := bundle.Collect(w, plan, report, bundle.Options{Trees: true, Conversions: true, ForBuild: true})
//	list := calls.New(w, plan, calls.Options{Configs: "out"}).List(b, report) // nil after an error
//	err = list.Print(os.Stdout)
//
// docs/reference/commands.md describes the calls.
package calls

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
	"tailor/internal/records"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/inputs"
)

// Options say what the calls look like. [tailor/render/engine.CommandOptions] describes the fields.
type Options struct {
	Format, Configs, Images, Program string
	Extra                            []render.Arg
	Arch                             string
}

func (o Options) images() records.Dir { return records.Dir(o.Images) }

// Call is the invocation of Image Customizer that builds one output of a cell. Its paths are relative to the current
// directory.
type Call struct {
	Slug   string `json:"slug"`
	Arch   string `json:"arch"`
	Digest string `json:"digest"`
	// Output is the path of the image.
	Output string `json:"output"`
	// Args are the arguments of Image Customizer, the subcommand first.
	Args []string `json:"args"`
	// Parents are the slugs of the images that this image is built from, or that it waits for.
	Parents []string `json:"parents,omitempty"`
	// Program is the text for a shell that precedes Args, if tailor has completed the command of a container engine.
	Program string `json:"program,omitempty"`

	files

	container container // zero unless Program is set
	// installed is the call that an installed Image Customizer would get, if the engine only stands in for that.
	installed   *Call
	isInstalled bool // this is such a call

	config        *bundle.Config // what the digest was computed from
	cell          records.Cell
	configPath    string        // the rendered config, or "" for a conversion
	userFlags     []inputs.Flag // those after `--`, and those of the cell
	clone         string        // see [CloneOf]
	orderOnly     []string      // those of Parents that it only waits for
	pullsHostArch bool          // a registry picks the base image by the architecture of the machine that pulls
	isDir         bool          // Output is a directory
	hash          string        // of the program and the user's flags, without those that do not change the image
	oldHash       string        // of all of them, as old records have it
	// isVersioned is true if the image, or one that is built from it, has an `imageName` or a param from `--set`. Such
	// an image must not be built from a config that was rendered with other values.
	isVersioned bool
}

// List has the calls for a plan.
type List struct {
	// Calls are in the order of the plan, except that an image comes before those that are made from it.
	Calls []Call

	options   Options
	program   program
	finder    *inputs.Finder
	workspace string // see WorkspacePath; relative to the directory of the images
}

// Planner makes the calls for a plan.
type Planner struct {
	w          *render.Workspace
	plan       *render.Plan
	options    Options
	program    program // Options.Program, parsed
	finder     *inputs.Finder
	extra      []inputs.Flag // the flags after `--`, with `${name}`s not yet expanded
	bases      baseArchChecker
	hasProgram bool // Options.Program was set, so the default is not used
	// RefuseUnsigned makes `signing` an error. Otherwise it is a warning.
	RefuseUnsigned bool
	// IsFallback says that Options.Program is a container engine which tailor has chosen, because Image Customizer is not
	// installed.
	IsFallback bool
	// Clones, if over 1, is the number of images to build from each cell of the plan.
	Clones int
	// BuildDirBase, if set, has the build directory of each slug.
	BuildDirBase string
	regularCache sync.Map // caches the results of isRegular, by path
	// checkOnly is set by [Check]. No calls are built, errors become warnings, and whatever a command line could still
	// supply is not reported as missing.
	checkOnly bool

	selected map[string]bool // the slugs that get a call

	mu       sync.Mutex
	drafts   map[string]*draft           // by slug
	deferred map[string]render.Rendering // by slug; checked once the bundle has their base configs and parents
}

// New prepares the calls for a plan.
func New(w *render.Workspace, plan *render.Plan, o Options) *Planner {
	o.Images = filepath.Clean(cmp.Or(o.Images, layout.DefaultImages))
	given := strings.TrimSpace(o.Program)
	o.Program = cmp.Or(given, ic.Program)
	return &Planner{
		w: w, plan: plan, options: o, finder: inputs.NewFinder(w, o.Configs, o.Images),
		extra: parseExtraFlags(o.Extra), selected: map[string]bool{}, hasProgram: given != "",
		program: parseProgram(o.Program),
		bases:   baseArchChecker{byPath: map[string]*baseUse{}},
		drafts:  map[string]*draft{}, deferred: map[string]render.Rendering{},
	}
}

// Check looks for what Image Customizer is certain to reject, however it is called. Call it before the plan is
// rendered, and call warn afterwards to report the warnings. Most configs are checked as soon as they are rendered, so
// that they need not stay in memory.
func Check(w *render.Workspace, plan *render.Plan) (warn func(*bundle.Bundle, *diag.Report)) {
	p := New(w, plan, Options{})
	p.checkOnly = true
	plan.Inspect = p.checkOrDefer
	return func(b *bundle.Bundle, report *diag.Report) {
		for _, r := range plan.Conversions() {
			p.addDraft(&bundle.Config{Rendering: r})
		}
		for _, c := range b.Configs {
			if r, ok := p.deferred[c.Output.Slug]; ok {
				c.Rendering = r
				p.addDraft(&c)
			}
		}
		p.reportDrafts(b, report)
	}
}

// checkOrDefer checks r immediately, unless r has base configs or another cell as its base, which only the bundle
// resolves. It is safe for concurrent use.
func (p *Planner) checkOrDefer(r render.Rendering) {
	if ic.FieldBaseConfigs.In(r.Config) == nil && r.Cell.ResolvedBase().Cell == "" {
		p.addDraft(&bundle.Config{Rendering: r})
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.deferred[r.Output.Slug] = r
}

// addDraft builds the draft for config and stores it in p.drafts. For [Check], it discards a draft that has no problems
// and no side outputs. It is safe for concurrent use.
func (p *Planner) addDraft(config *bundle.Config) {
	c := p.newCallBuilder(config)
	c.addAndCheckFlags()
	if !p.checkOnly {
		c.completeCall()
	} else if len(c.problems)+len(c.sideOutputs) == 0 {
		return
	}
	if p.checkOnly {
		c.call.config = nil // frees its tree
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.drafts[config.Output.Slug] = new(c.draft)
}

func (p *Planner) newCallBuilder(config *bundle.Config) callBuilder {
	r := config.Rendering
	c := callBuilder{Planner: p, Rendering: r, op: ic.OperationNamed(r.Cell.Image.Operation)}
	c.chain = inputs.NewChain(p.w, config)
	c.call.config = config
	c.call.cell = p.options.images().Cell(r.Output.Slug)
	if len(config.Parents) > 0 && config.Parents[0].IsBase {
		c.parent = &config.Parents[0]
	}
	return c
}

// reportDrafts reports the problems of each draft and those that involve several cells. It returns the drafts in the
// order of the plan, preceded by those of parents that the plan does not have.
func (p *Planner) reportDrafts(b *bundle.Bundle, report *diag.Report) []*draft {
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
	drafts := p.sortParentsFirst(p.reportDrafts(b, report), report)
	drafts = p.withClones(drafts, report)
	report.Add(p.checkReservedFlags()...)
	report.Add(p.checkLockFile()...)
	report.Add(p.checkUnusedContainer()...)
	report.Add(p.checkUsersMounts(drafts)...)
	report.Add(p.checkSubstitutions()...)
	report.Add(p.checkUnsupportedKeys()...)
	p.checkDirectoryOutputs(drafts, b, report)
	list := &List{Calls: make([]Call, len(drafts)), options: p.options, program: p.program, finder: p.finder}
	list.workspace, _ = filepath.Rel(p.finder.RealPath(p.options.Images), WorkspacePath(p.w)) // both are absolute
	read := make([]inputs.List, len(drafts))
	for i, d := range drafts {
		list.Calls[i] = d.call
		read[i] = d.call.inputs
	}
	p.finder.IgnoreWrittenRepoData(read)
	p.addStrayFiles(list.Calls, b, report)
	propagateVersioned(list.Calls)
	if p.options.Format == "json" {
		list.checkRenderedDigests(report)
	}
	if report.HasErrors() {
		return nil
	}
	assignLocks(list.Calls, p.finder.Root)
	return list
}
