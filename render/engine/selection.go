package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
)

// Selection returns the selection of the options, for [render.Workspace.Plan].
func (o Options) Selection() render.Selection {
	return render.Selection{
		Names: o.Names, Slugs: o.Cells, Select: o.Select, Partial: o.ChangedSince.Value+o.Shard.Value != "",
	}
}

// parseShard returns the two numbers of `--shard K/N`, or 0, 0 if it is missing or wrong.
func parseShard(text string) (k, n int) {
	first, second, _ := strings.Cut(text, "/")
	part, errK := strconv.ParseUint(first, 10, 31)
	parts, errN := strconv.ParseUint(second, 10, 31)
	if errK != nil || errN != nil || part < 1 || part > parts {
		return 0, 0
	}
	return int(part), int(parts)
}

// checkShard reports a wrong --shard.
func (r *run) checkShard() {
	if _, n := parseShard(r.Shard.Value); n == 0 && r.Shard.Value != "" {
		r.usageError(r.Shard.Span, "`--shard` cannot be `"+r.Shard.Value+"`",
			"write `--shard K/N`, such as `--shard 1/4` for the first of four shards")
	}
}

// keepShard removes the cells of other shards from the plan.
func (r *run) keepShard() {
	r.checkShard()
	k, n := parseShard(r.Shard.Value)
	if n == 0 {
		return
	}
	all := r.plan.Shard(k, n)
	if len(r.plan.Cells) == 0 && !r.failed() { // not an error: there may be more shards than cells
		r.Notify(fmt.Sprintf("shard %d/%d is empty: the selection has %s", k, n, diag.Count(all, "cell")))
	}
}

// parseArches splits the values of `--arch` at commas, and reports unknown ones.
func (r *run) parseArches(args []render.Arg) (arches []render.Arg) {
	for _, arg := range args {
		for name := range strings.SplitSeq(arg.Value, ",") {
			if !matrix.ValidArch(name) {
				r.usageError(arg.Span, "`--arch` cannot be `"+name+"`", "write "+diag.Either(matrix.Arches))
			}
			arches = append(arches, render.Arg{Value: name, Span: arg.Span})
		}
	}
	return arches
}

// keepNamedArches removes the cells from the plan that are for none of r.arches.
func (r *run) keepNamedArches() {
	if r.failed() {
		return
	}
	names := source.Values(r.arches)
	isWanted := map[string]bool{}
	for _, c := range r.plan.Cells {
		for _, o := range c.Outputs {
			isWanted[o.Slug] = slices.Contains(names, c.Arch)
		}
	}
	r.plan.Keep(func(slug string) bool { return isWanted[slug] })
	r.plan.Partial = true
	if len(r.plan.Cells) == 0 && r.ChangedSince.Value == "" {
		r.report.Add(diag.New(render.CodeEmptySelection, r.arches[0].Span, "no selected cell is for "+diag.Either(names),
			"remove `--arch`, or select other cells"))
	}
}

// keepArch removes the cells of other architectures than r.onlyArch from the plan, unless the selection names them or
// has a condition on `arch`.
func (r *run) keepArch() {
	if r.onlyArch == "" {
		return
	}
	w := r.workspace
	plan := r.plan
	conditions, _ := matrix.ParseSelect(r.Select) // the plan has reported the faults
	isArch := func(a matrix.Axis) bool { return a.Name == matrix.ArchAxis }
	if len(r.Cells) > 0 || slices.ContainsFunc(conditions, isArch) || r.failed() {
		return
	}
	named := map[string]bool{}
	others := map[string]bool{}
	otherArch := ""
	for _, name := range r.Names {
		named[w.Slug(name.Value)] = true
	}
	for _, c := range plan.Cells {
		for _, o := range c.Outputs {
			if c.Arch != r.onlyArch && !named[o.Slug] {
				others[o.Slug] = true
				otherArch = c.Arch
			}
		}
	}
	if len(others) == 0 {
		return
	}
	plan.Keep(func(slug string) bool { return !others[slug] })
	plan.Partial = true
	selectThem := "`--select " + matrix.ArchAxis + "=" + otherArch + "`"
	if len(plan.Cells) == 0 && r.ChangedSince.Value == "" {
		r.report.Add(diag.New(render.CodeEmptySelection, r.Origin,
			"no selected cell is for "+r.onlyArch+", the architecture that Image Customizer runs on",
			"build them on an "+otherArch+" machine, or add "+selectThem+" if Image Customizer runs under emulation"))
		return
	}
	them := "them"
	if len(others) == 1 {
		them = "it"
	}
	r.Notify("skipping " + diag.Count(len(others), otherArch+" cell") + "; select " + them + " with " + selectThem)
}
