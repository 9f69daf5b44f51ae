package calls

import (
	"cmp"
	"slices"
	"strconv"

	"tailor/internal/diag"
	"tailor/internal/records"
	"tailor/render"
)

// withClones returns drafts, in which each cell of the plan is replaced by p.Clones calls for other file names. A cell
// that is the parent of another one keeps its own call too.
func (p *Planner) withClones(drafts []*draft, report *diag.Report) []*draft {
	if p.Clones <= 1 {
		return drafts
	}
	isCloned := map[string]bool{}
	isParent := map[string]bool{}
	for _, c := range p.plan.Cells {
		for _, o := range c.Outputs {
			isCloned[o.Slug] = true
		}
	}
	for _, d := range drafts {
		for _, slug := range MadeFrom(d.call) {
			isParent[slug] = true
		}
	}
	var all []*draft
	for _, d := range drafts {
		if isParent[d.call.Slug] || !isCloned[d.call.Slug] {
			all = append(all, d)
		}
		if isCloned[d.call.Slug] {
			all = append(all, p.clonesOf(d, report)...)
		}
	}
	return all
}

// clonesOf returns the clones of d, and warns of the files that they would overwrite.
func (p *Planner) clonesOf(d *draft, report *diag.Report) []*draft {
	clones := make([]*draft, p.Clones)
	for i := range clones {
		c := p.newCallBuilder(d.call.config)
		c.call.clone = records.CloneMark + strconv.Itoa(i)
		c.addAndCheckFlags()
		c.completeCall()
		c.call.Parents = slices.Clone(d.call.Parents) // with an implicit one
		clones[i] = &c.draft
	}
	for _, s := range d.sideOutputs {
		report.AddIn(d.call.Slug, newWarning(render.CodeSharedOutput, s.at,
			"all clones write into this directory, and the last build wins",
			"to keep the files of each, add an axis with a value for each clone instead"))
	}
	return clones
}

// ownOutput returns the output that the call builds, which for a clone has another name.
func (c *callBuilder) ownOutput() render.Output {
	o := c.Output
	o.ImageName = cmp.Or(o.ImageName, o.Slug) + c.call.clone
	return o
}

// CloneOf returns the end of the name of the clone that c builds, such as `_clone0`, or "" if it builds no clone.
func CloneOf(c Call) string { return c.clone }
