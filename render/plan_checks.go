package render

import (
	"slices"

	"tailor/directives"
	"tailor/internal/checks"
	"tailor/internal/contents"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// runChecks runs the checks of the workspace and of the image on a rendered config.
func (c *Cell) runChecks(r Rendering) {
	w := c.Image.w
	rules := slices.DeleteFunc(slices.Concat(w.checks, c.Image.checks), func(rule *checks.Rule) bool {
		return !rule.Where.Match(c.Values, c.Arch)
	})
	if len(rules) == 0 {
		return
	}
	config := checks.Config{Tree: r.Config, Home: c.configSpan(), Reason: c.Reason, Unset: c.lastUnsetAt}
	config.Pieces = func(isWanted func(yamltree.Path) bool) []contents.Piece {
		return w.contents().Pieces(config.Tree, c.Image.Dir, isWanted)
	}
	config.Uses = func(n *yamltree.Node) []directives.Use { return r.Names().Uses(n) }
	c.add(config.Check(w.Context(), rules...)...)
}

// newContentsReader returns the reader for the files that prohibitions look into. It is used while the cells of w are
// rendered in parallel, so it renders base configs in a second copy of the workspace, which has no checks.
func (w *Workspace) newContentsReader() *contents.Reader {
	var configAt func(name string) *Rendering
	return contents.NewReader(w, func(name string) *yamltree.Node {
		if !slices.ContainsFunc(w.Images, func(img *Image) bool { return img.mayHaveConfigAt(name) }) {
			return nil
		}
		if configAt == nil {
			second, err := w.reopen(nil)
			if err != nil { // the root has gone, which the search for assets reports
				return nil
			}
			second.checks = nil
			for _, img := range second.Images {
				img.checks = nil
			}
			w.unchecked = second
			configAt = second.ConfigAt()
		}
		if r := configAt(name); r != nil {
			return r.Config
		}
		return nil
	})
}

// configSpan returns the span that errors about the whole config point to: the first `config:` key in the layers, else
// the start of the image definition.
func (c *Cell) configSpan() source.Span {
	for _, l := range c.Layers {
		if l.parts[configPhase].Root != nil {
			return l.parts[configPhase].Root.Entries[0].Key.Span
		}
	}
	image := c.Image.node
	if at := image.Index("config"); at >= 0 {
		return image.Entries[at].Key.Span
	}
	return headSpan(image)
}

// lastUnsetAt returns the `$unset` at the config path steps in the last layer that has one, or nil.
func (c *Cell) lastUnsetAt(steps yamltree.Path) *yamltree.Node {
	for _, l := range slices.Backward(c.Layers) {
		n := l.parts[configPhase].Root.Get("config").At(steps)
		if n != nil && directives.IsUnset(n) {
			return n
		}
	}
	return nil
}

// IdleChecks returns warnings for rules of `checks:` that matched nothing. It considers the pattern of a rule only if
// all configs that the rule applies to were rendered.
func (plan *Plan) IdleChecks() []diag.Diagnostic {
	out := plan.idleWheres(plan.w.checks, plan.w.Images)
	for _, img := range plan.Images() {
		out = append(out, plan.idleWheres(img.checks, []*Image{img})...)
	}
	if plan.Partial {
		return out
	}
	all := true
	for _, img := range plan.w.Images {
		whole := plan.evaluated[img] != nil && len(plan.skipped[img]) == 0
		all = all && whole
		if whole && !img.Converts() {
			out = append(out, checks.Idle(img.checks)...)
		}
	}
	if all {
		out = append(out, checks.Idle(plan.w.checks)...)
	}
	return out
}

// idleWheres warns of each `where` of rules that names an axis or a value that none of images has, or that matches none
// of their cells.
func (plan *Plan) idleWheres(rules []*checks.Rule, images []*Image) (out []diag.Diagnostic) {
	matrices := make([]matrix.Matrix, len(images))
	for i, img := range images {
		matrices[i] = img.Matrix
	}
	for _, rule := range rules {
		if rule.Where == nil {
			continue
		}
		var found []diag.Diagnostic
		for _, selector := range slices.Concat(rule.Where.Include, rule.Where.Exclude) {
			found = append(found, matrix.Selectable(matrices).Check(selector)...)
		}
		prefix := "a part of this `where` has no effect: "
		if !slices.ContainsFunc(images, func(img *Image) bool { return plan.mayMatch(rule.Where, img) }) {
			prefix = "this `where` matches no cell: "
			if found == nil {
				found = append(found, diag.New("", rule.Where.Span, "the rule checks nothing", "correct it, or remove the rule"))
			}
		}
		for _, d := range found {
			out = append(out, diag.Warn(checks.CodeIdleWhere, d.Primary().Span, prefix+d.Message, d.Help))
		}
	}
	return out
}

// mayMatch reports whether where matches a cell of img. A cell that was not evaluated may have any architecture.
func (plan *Plan) mayMatch(where *checks.Where, img *Image) bool {
	if cells := plan.evaluated[img]; len(cells) == img.cellCount {
		return slices.ContainsFunc(cells, func(c *Cell) bool { return where.Match(c.Values, c.Arch) })
	}
	return slices.ContainsFunc(img.expandCells(), func(c matrix.Cell) bool {
		return slices.ContainsFunc(matrix.Arches, func(arch string) bool { return where.Match(c, arch) })
	})
}
