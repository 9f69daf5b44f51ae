package calls

import (
	"path"
	"sync"

	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render"
)

// baseArchChecker finds base image files that cells of both architectures use. A disk image has one architecture, so
// one of the two cells would be wrong.
type baseArchChecker struct {
	mu     sync.Mutex
	byPath map[string]*baseUse // by the path from the root of the workspace
}

// baseUse records the architectures of the cells that use one base image file.
type baseUse struct {
	arches map[string]bool
	at     diag.Label // the first place in the sources where a selected cell names the file
}

// add records that a cell for arch uses the base image file name. at is the value that names the file, or zero for a
// cell that is not selected. It is safe for concurrent use.
func (b *baseArchChecker) add(name, arch string, at diag.Label) {
	b.mu.Lock()
	defer b.mu.Unlock()
	name = path.Clean(name)
	use := b.byPath[name]
	if use == nil {
		use = &baseUse{arches: map[string]bool{}}
		b.byPath[name] = use
	}
	use.arches[arch] = true
	if !at.Span.IsZero() && (use.at.Span.IsZero() || at.Span.Compare(use.at.Span) < 0) {
		use.at = at
	}
}

// check warns of each file that is the base image for more than one architecture. It also considers the `base` of cells
// that are not selected, because most builds select one architecture.
func (b *baseArchChecker) check(plan *render.Plan, report *diag.Report) {
	for _, img := range plan.Images() {
		if axis, _ := img.Matrix.Axis(matrix.ArchAxis); len(axis.Values) < 2 || !plan.Partial || len(b.byPath) == 0 {
			continue
		}
		for _, c := range plan.AllCells(img) {
			if name := c.ResolvedBase().Path; name != "" && c.Arch != "" {
				b.add(name, c.Arch, diag.Label{})
			}
		}
	}
	for name, use := range b.byPath {
		if len(use.arches) > 1 && !use.at.Span.IsZero() {
			report.Add(newWarning(render.CodeBaseArch, use.at, "`"+name+"` is the base of both amd64 and arm64 cells",
				"a base has only one architecture, so put `${arch}` in its name, or give each architecture its own `base`"))
		}
	}
}
