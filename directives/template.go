package directives

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// nthNameSpan returns the span of the nth `${name}` in the template n, counting from 0, or of its `${` if the `}` is
// missing. It returns the span of n if the source text has a different number of `${` than the value, as it may with
// YAML escapes.
func nthNameSpan(n *yamltree.Node, nth int) source.Span {
	text := n.Span.Text()
	start := 0
	if n.Style == yamltree.Literal || n.Style == yamltree.Folded {
		start = strings.IndexByte(text, '\n') + 1 // the header may hold a comment
	}
	if strings.Count(text[start:], "${") != strings.Count(n.Value, "${") {
		return n.Span
	}
	for range nth {
		start += strings.Index(text[start:], "${") + len("${")
	}
	start += strings.Index(text[start:], "${")
	end := start + len("${")
	if name, _, ok := strings.Cut(text[end:], "}"); ok && !strings.Contains(name, "{") {
		end += len(name) + len("}")
	}
	return n.Span.File.Span(n.Span.Start+start, n.Span.Start+end)
}

// faultAtName returns an error that points at the name p in the template n.
func faultAtName(code diag.Code, n *yamltree.Node, p template.Part, message, help string) diag.Diagnostic {
	d := faultAt(code, n, message, help)
	if d.Labels[0].Span = nthNameSpan(n, p.Nth); d.Labels[0].Span == n.Span { // a part filled in other names
		d.Labels[0].Span = nameSpan(p.Text, scalarAsWritten(n))
	}
	return d
}

// templateFault returns the error for a syntax error in the template n: an empty `${}` or an unclosed `${`.
func templateFault(n *yamltree.Node, bad template.Malformed) diag.Diagnostic {
	p := template.Part{Nth: bad.Nth}
	if bad.Empty {
		return faultAtName(CodeEmptyName, n, p, "`${}` is empty",
			"write a name between the braces, or `$${` for a literal `${`")
	}
	d := faultAtName(CodeUnterminated, n, p, "`${` is not closed", "add the `}`, or write `$${` for a literal `${`")
	if at := &d.Labels[0].Span; *at != n.Span {
		if line, _, _ := strings.Cut(at.File.Text[at.Start:n.Span.End], "\n"); strings.Contains(line, "}") {
			d.Message = "a name in `${...}` cannot contain `{`"
			d.Help = "write a single name between the braces, or `$${` to keep the text as it is"
		}
		at.End = at.Start + len("${")
	}
	return d
}
