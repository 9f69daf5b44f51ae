package checks

import (
	"tailor/internal/configschema"
	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// Fits reports the values that violate r.Schema. If that is nil, it reports nothing, because the failure to load the
// schema was already reported.
func Fits(c Config, r *Rule) []diag.Diagnostic {
	r.matched.Store(true)
	if r.Schema == nil {
		return nil
	}
	violations := r.Schema.Check(c.Tree, maxFaults+1)
	out := make([]diag.Diagnostic, len(violations))
	for i, v := range violations {
		out[i] = c.violationFault(r, v)
	}
	return out
}

// violationFault converts v, a violation of r's schema, to a fault that points at the wrong key or value.
func (c Config) violationFault(r *Rule, v configschema.Violation) diag.Diagnostic {
	root := yamltree.Path{}.Key("config")
	n := c.Tree.At(v.Path)
	at := c.label(v.Path, n, "")
	if key := c.keyAt(v.Path); v.AtKey && key != nil && !key.Span.IsZero() {
		if key.Span.File != at.Span.File { // the value comes from another file
			at = diag.Label{}
		}
		at.Span = key.Span
	}
	labels := []diag.Label{at, {Span: r.Span, Text: "checked with this schema"}}
	if !v.Rule.IsZero() {
		labels = append(labels, diag.Label{Span: v.Rule, Text: "the rule"})
	}
	return diag.Diagnostic{
		Code: v.Code, Path: v.Subject(root), Message: v.Message(root), Labels: labels, Notes: v.Notes, Help: v.Help,
	}
}
