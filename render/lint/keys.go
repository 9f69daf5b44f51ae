package lint

import (
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/keycheck"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// keyChecker checks the configs of one image. The linter pools them, one for each processor, because a checker skips
// what a config shares with the previous one and so is fastest on neighboring cells.
type keyChecker struct {
	keycheck.Checker

	image *render.Image
}

// checkKeys compares a config with the keys and values of Image Customizer.
func (l *Linter) checkKeys(r render.Rendering) {
	img := r.Cell.Image
	c, _ := l.checkers.Get().(*keyChecker)
	if c == nil || c.image != img {
		c = &keyChecker{keycheck.Checker{Strict: img.ChecksAllKeys()}, img}
	}
	defer l.checkers.Put(c)
	for _, m := range c.Check(r.Config) {
		// Warnings are reported only if all configs pass their schemas, so a schema that defines this path has accepted
		// the key or value.
		hasKey, hasValues := img.SchemaDefines(m.At)
		if hasValues && !m.IsFileMode() || hasKey && m.Code != keycheck.CodeValue {
			continue
		}
		if m.Code != keycheck.CodeKey {
			m.Labels = append(m.Labels, paramLabel(r, m.Value)...)
		}
		l.addConfigWarning(m.Diagnostic, m.Value)
	}
}

// paramLabel returns a label at the value of the param if the scalar n is written as exactly one `${param}`, and
// otherwise nil.
func paramLabel(r render.Rendering, n *yamltree.Node) []diag.Label {
	written := strings.Trim(n.Span.Text(), `"'`)
	names := template.Names(written)
	if n.Kind == yamltree.Scalar && len(names) == 1 && template.Ref(names[0]) == written {
		if param := r.Names().Params.Get(names[0]); param != nil && !param.Span.IsZero() {
			return []diag.Label{directives.Visible(param).Label("the value comes from here")}
		}
	}
	return nil
}
