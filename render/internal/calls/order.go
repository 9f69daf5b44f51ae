package calls

import (
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/inputs"
)

// checkParents warns of each parent of c that has the wrong format or architecture for a base image, or that is not
// selected, so that no call builds it.
func (p *Planner) checkParents(c *bundle.Config, report *diag.Report) {
	for _, parent := range c.MadeFrom() {
		slug := parent.Output.Slug
		format := parent.Output.Format
		report.AddIn(c.Output.Slug, p.checkCompressedParent(parent)...)
		if parent.IsBase && !slices.Contains(ic.InputFormats, format) {
			report.AddIn(c.Output.Slug,
				newWarning(ic.CodeFormat, parent.At, "an image in the format `"+format+"` cannot be a base",
					"give `"+parent.Cell.Image.Name+"` an output in "+diag.Either(ic.InputFormats)+", and build on that one"))
		}
		if parent.Cell.Arch != c.Cell.Arch && parent.IsBase {
			help := "write `base: { cell: " + slug + " }`"
			if c.Base.Get("image") != nil {
				help = "remove `arch` from `cell`, and give `" + c.Cell.Image.Name + "` the axis `arch: [" + parent.Cell.Arch + "]`"
			}
			report.AddIn(c.Output.Slug, newWarning(ic.CodeArgument, parent.At,
				"the base is for `"+parent.Cell.Arch+"`, but the cell is for `"+c.Cell.Arch+"`", help))
		}
		isReplaced := parent.IsBase && slices.ContainsFunc(p.extra, inputs.Flag.SetsBaseImage)
		if !p.checkOnly && !p.selected[slug] && !isReplaced {
			report.AddIn(c.Output.Slug, newWarning(render.CodeParentLeftOut, parent.At,
				"`"+slug+"` is not selected, so `"+p.finder.ImagePath(parent.Output)+"` must already exist and be up to date",
				"select it too, both when you render and when you build"))
		}
	}
}

// MadeFrom returns the Parents of c without those that it only waits for.
func MadeFrom(c Call) []string {
	return slices.DeleteFunc(slices.Clone(c.Parents), func(slug string) bool { return slices.Contains(c.orderOnly, slug) })
}

// sortParentsFirst sorts drafts topologically, so that an image comes before those that are built from it, and reports
// cycles.
func (p *Planner) sortParentsFirst(drafts []*draft, report *diag.Report) []*draft {
	byName := make(map[string]*draft, len(drafts))
	for _, d := range drafts {
		byName[filepath.Base(d.call.Output)] = d
	}
	sorted := make([]*draft, 0, len(drafts))
	done := make(map[*draft]bool, len(drafts)) // false while its parents are visited
	var visit func(*draft)
	visit = func(d *draft) {
		if isDone, seen := done[d]; seen || d == nil {
			if seen && !isDone {
				report.AddIn(d.call.Slug, newError(ic.CodeArgument, d.baseAt, "`"+d.call.Output+"` would be built from itself",
					"name another base, or another directory with `--images-dir`"))
			}
			return
		}
		done[d] = false
		d.addImplicitParent(byName[filepath.Base(d.call.base.Path)], report)
		for _, slug := range d.call.Parents {
			visit(p.drafts[slug])
		}
		done[d] = true
		sorted = append(sorted, d)
	}
	for _, d := range drafts {
		visit(d)
	}
	return sorted
}

// addImplicitParent makes producer a parent of d, with a warning, if its output is the base image file of d only
// because of this `--images-dir`. Other commands do not have that flag, so the graph of parents lacks this edge.
// producer may be nil.
func (d *draft) addImplicitParent(producer *draft, report *diag.Report) {
	if producer == nil || d.call.base.Path == "" || slices.Contains(d.call.Parents, producer.call.Slug) ||
		!samePath(producer.call.Output, d.call.base.Path) {
		return
	}
	d.call.base.Path = producer.call.Output // make matches paths by their text
	d.call.inputs.Files[0] = d.call.base
	d.call.Parents = append(d.call.Parents, producer.call.Slug)
	if producer != d {
		report.AddIn(d.call.Slug, newWarning(render.CodeParentLeftOut, d.baseAt,
			"`tailor affected` and CI jobs cannot tell that this file is built by `"+producer.call.Slug+"`",
			"write `base: { cell: "+producer.call.Slug+" }`"))
	}
}
