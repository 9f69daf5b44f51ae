package render

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/layout"
)

// ConfigAt returns a function that renders the config at name, a path from the root, whether its cell is selected or
// not. The function returns nil if no cell produces that file, and adds faults to the report of the workspace. It is
// not safe for concurrent use.
func (w *Workspace) ConfigAt() func(name string) *Rendering {
	cells := map[string]*Cell{}
	evaluated := map[*Image]bool{}
	return func(name string) *Rendering {
		for _, img := range w.Images {
			if evaluated[img] || !img.mayHaveConfigAt(name) {
				continue
			}
			evaluated[img] = true
			w.loadSchemas([]*Image{img}, w.report)
			for _, c := range w.Evaluate(img) {
				for _, o := range c.Outputs {
					cells[c.Path(o)] = c
				}
			}
		}
		if c := cells[name]; c != nil {
			all := c.render(c.Image.newRenderer())
			c.addTo(w.report, c.diags...)
			if i := slices.IndexFunc(all, func(r Rendering) bool { return r.Path() == name }); i >= 0 {
				return &all[i]
			}
		}
		return nil
	}
}

// mayHaveConfigAt reports whether name, a path from the root, can be a config of the image. It evaluates no cells.
func (i *Image) mayHaveConfigAt(name string) bool {
	return i.Dir == path.Dir(name) && !i.Converts() && !i.broken && layout.IsYAML(name) &&
		(i.fileName() != nil || strings.HasPrefix(path.Base(name), i.Name+"_"))
}

// RenderAll renders all cells of img, whether they are selected or not, and reports nothing. It omits cells with
// errors; complete is false if it omitted any.
func (w *Workspace) RenderAll(img *Image) (all []Rendering, complete bool) {
	cells, complete := w.evaluateSilently(img)
	if !complete {
		return nil, false
	}
	m := img.newRenderer()
	for _, c := range cells {
		more := c.render(m)
		if hasError(c.diags) {
			complete = false
		} else {
			all = append(all, more...)
		}
	}
	return all, complete
}
