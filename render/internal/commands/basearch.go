package commands

import (
	"path"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// baseUsers finds base files that cells of both architectures start from. A disk image has one architecture, so one of
// the two cells would be wrong.
type baseUsers struct {
	mu     sync.Mutex
	byPath map[string]*baseUse // by the path from the root of the workspace
}

type baseUse struct {
	arches map[string]bool
	at     diag.Label // of a selected cell; the first place in the sources
}

// add notes that a cell starts from a file. n names the file, and is nil for a cell that is not selected. Several
// goroutines may call add.
func (b *baseUsers) add(name, arch string, n *yamltree.Node) {
	b.mu.Lock()
	defer b.mu.Unlock()
	name = path.Clean(name)
	use := b.byPath[name]
	if use == nil {
		use = &baseUse{arches: map[string]bool{}}
		b.byPath[name] = use
	}
	use.arches[arch] = true
	if n != nil && (use.at.Span.IsZero() || place(n).Span.Compare(use.at.Span) < 0) {
		use.at = place(n)
	}
}

// check reports these files. It also looks at the `base` of cells that are not selected, because most builds select one
// architecture.
func (b *baseUsers) check(plan *render.Plan, report *diag.Report) {
	for _, img := range plan.Images() {
		if axis, _ := img.Matrix.Axis(matrix.ArchAxis); len(axis.Values) < 2 || !plan.Partial || len(b.byPath) == 0 {
			continue
		}
		for _, c := range plan.AllCells(img) {
			if name := c.ResolvedBase().Path; name != "" && c.Arch != "" {
				b.add(name, c.Arch, nil)
			}
		}
	}
	for name, use := range b.byPath {
		if len(use.arches) > 1 && !use.at.Span.IsZero() {
			report.Add(warning(render.CodeBaseArch, use.at, "`"+name+"` is the base of both amd64 and arm64 cells",
				"a base has one architecture: write `${arch}` into its name, or give each architecture its own `base`"))
		}
	}
}
